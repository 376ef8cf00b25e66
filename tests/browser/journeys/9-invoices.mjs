// An owner enters prices, sells a locker, and exports a month's draft invoices. The test does its own sums.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { ADMIN, api, clean, cluster, kill, leader, looked, person, signIn, somebody, token } from "../lib.mjs";

const [PLAN, TEAM] = ["Resident 24", "Sample Studio"];
const desktop = { language: "en" };
const phone = { language: "en", phone: true };

/** Next month, which no other journey closes. */
const tomorrow = new Date(Date.now() + 86400000);
const MONTH = new Date(Date.UTC(tomorrow.getUTCFullYear(), tomorrow.getUTCMonth() + 1, 1)).toISOString().slice(0, 7);
const toast = (page, text) => page.locator(".toast", { hasText: text }).waitFor();

async function confirm(page) {
  await page.click("#review button.main");
  await toast(page, "Saved");
}

export const alone = {
  async "from a price to a company's draft invoice"() {
    const admin = await token(ADMIN);
    const call = (method, path, body) => api(method, `/admin/${path}`, { token: admin, body });
    const plan = await call("POST", "plans", { name: PLAN });
    const team = await call("POST", "teams", { name: TEAM, from: `${MONTH}-01` });
    const members = [];
    while (members.length < 2) {
      const [email] = await somebody();
      const terms = { plan: PLAN, plan_from: `${MONTH}-01`, team: TEAM, team_from: `${MONTH}-01` };
      members.push(await call("PATCH", `users/${email}`, terms));
    }

    const owner = await person();
    await signIn(owner, ADMIN);
    await owner.goto("/admin/invoicing");
    await owner.click("#invoicing-terms > summary");
    await owner.fill("[name=currency]", "eur");
    await owner.click("#invoicing-terms button.main");
    await toast(owner, "Saved");
    await owner.goto("/admin/prices");
    await looked(owner, desktop, "prices-empty");
    await owner.fill("#new [name=description]", "Locker");
    await owner.fill("#new [name=amount]", "€ 10");
    await owner.click("#new button.main");
    await owner.locator("#price-list", { hasText: "€10.00" }).waitFor();

    await owner.goto(`/admin/plans/${plan.id}`);
    await owner.click("#plan-price > summary");
    await owner.fill("[name=price]", "1.234");
    await owner.click("#plan-price button.main");
    await owner.getByText("thousands or decimals").waitFor();
    await owner.fill("[name=price]", "1.234,50");
    await looked(owner, desktop, "plan-with-price");
    await owner.click("#plan-price button.main");
    await owner.locator("#review .sum", { hasText: "+€1,234.50" }).first().waitFor();
    await looked(owner, desktop, "review-with-amounts");
    await confirm(owner);

    await owner.goto(`/admin/teams/${team.id}?tab=details`);
    await owner.fill("[name=price]", "0");
    await owner.fill("[name=billing_email]", "accounts@example.org");
    await owner.check("[name=pays_for_members]");
    await looked(owner, desktop, "team-that-pays");
    await owner.click("main form.stack button.main");
    await confirm(owner);

    // The leader dies while the locker is sold, which must be sold once.
    await owner.setViewportSize({ width: 390, height: 844 });
    await owner.goto(`/admin/users/${members[0].id}`);
    await owner.getByRole("link", { name: "Add an extra" }).click();
    await owner.selectOption("[name=code]", "LOCKER");
    await owner.fill("[name=quantity]", "2");
    await owner.fill("main [name=date]", `${MONTH}-01`);
    await owner.check("[name=monthly]");
    const first = await leader();
    if (first !== 1) kill(first);
    await owner.getByRole("button", { name: "Add an extra" }).click();
    await toast(owner, "Added: 2 × Locker");
    await looked(owner, phone, "extras");

    await owner.goto(`/admin/statement?month=${MONTH}`);
    await owner.click(`#${team.id} > summary`);
    assert.match(await owner.innerText(`#${team.id} > summary`), /2 × Resident 24.*€2,489\.00/s);
    await looked(owner, phone, "month-with-prices");
    await owner.setViewportSize({ width: 1366, height: 800 });
    await owner.click("#export summary");
    await looked(owner, desktop, "month-with-prices");

    const [download] = await Promise.all([owner.waitForEvent("download"), owner.getByRole("link", { name: "CSV: Invoices" }).click()]);
    const rows = readFileSync(await download.path(), "utf8").split("\r\n").map((line) => line.split(","));
    const own = rows.filter(([name]) => name === TEAM).map((cells) => [cells[1], ...cells.slice(7, 9)].join(" "));
    assert.deepEqual(own, ["accounts@example.org 1 1234.50", "accounts@example.org 2 10.00", "accounts@example.org 1 1234.50"]);

    await owner.goto("/admin/prices");
    await owner.click("#price-list summary >> nth=0");
    await looked(owner, desktop, "prices");
    clean(owner);

    if (first !== 1) await cluster("start", first);
    for (const { code, from } of (await call("GET", "prices")).items) await call("DELETE", `prices/${code}/${from}`);
  },
};
