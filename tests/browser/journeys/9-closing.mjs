// Two months for an owner: the first is closed, a mistake is found in it, and the second corrects it. The test does its own sums.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { ADMIN, api, clean, cluster, kill, leader, looked, person, register, signIn, token } from "../lib.mjs";

const [PLAN, INCLUDED] = ["Four room hours", 4];
const [desktop, phone] = [{ language: "en" }, { language: "en", phone: true }];

/** Months that have ended in every time zone. The one after them is left for 9-invoicing.mjs to close. */
const now = new Date(Date.now() - 2 * 86400000);
const monthAgo = (/** @type {number} */ ago) => new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() - ago, 1)).toISOString().slice(0, 7);
const [FIRST, SECOND] = [monthAgo(3), monthAgo(2)];
const toast = (page, text) => page.locator(".toast", { hasText: text }).waitFor();

async function addSpace(admin) {
  const hours = Object.fromEntries(["mon", "tue", "wed", "thu", "fri", "sat", "sun"].map((day) => [day, [["08:00", "20:00"]]]));
  const halls = [{ name: "Annex", plan: { width: 600, height: 600 }, desks: [{ label: "Study", kind: "room", x: 300, y: 300 }] }];
  const body = { slug: "annex", name: "The Annex", time_zone: "UTC", slot_minutes: 60, opening_hours: hours, halls };
  return (await api("PUT", "/admin/spaces/annex", { token: admin, body })).halls[0].desks[0];
}

/** The text of a month's file, as the page offers it. */
async function download(owner, month) {
  await owner.goto(`/admin/statement?month=${month}`);
  await owner.click("#export summary");
  const [file] = await Promise.all([owner.waitForEvent("download"), owner.getByRole("link", { name: "CSV: Statement" }).click()]);
  return readFileSync(await file.path(), "utf8");
}

/** What a file says of one payer: the used hours and the overage of one item. */
function invoiced(file, payer, item) {
  const [header, ...rows] = file.trim().split("\r\n").map((line) => line.split(","));
  const lines = rows.map((cells) => Object.fromEntries(header.map((name, column) => [name, cells[column]])));
  const own = lines.filter((line) => line.payer === payer && line.item === item);
  return ["used", "overage"].map((column) => own.reduce((sum, line) => sum + Number(line[column]), 0));
}

const divided = (hours) => [Math.min(hours, INCLUDED), Math.max(hours - INCLUDED, 0)];

async function close(owner, month) {
  await owner.goto(`/admin/statement?month=${month}`);
  await owner.click("#close summary");
  await looked(owner, desktop, "statement-to-close");
  await owner.click("#close button");
  await toast(owner, "is closed");
  await owner.locator("#closed").waitFor();
}

export const alone = {
  async "two months, with a mistake found after closing"() {
    const admin = await token(ADMIN);
    const room = await addSpace(admin);
    const [owner, member] = [await person(), await person({ phone: true })];
    await signIn(owner, ADMIN);
    const [email] = await register(member);
    const allowances = [{ unit: "hours", amount: INCLUDED, kinds: ["room"], overage: true }];
    await api("POST", "/admin/plans", { token: admin, body: { name: PLAN, allowances } });
    const { id } = await api("PATCH", `/admin/users/${email}`, { token: admin, body: { plan: PLAN } });
    const used = { [FIRST]: [3, 2, 2], [SECOND]: [1, 2] };
    const bookings = Object.entries(used).flatMap(([month, lengths]) =>
      lengths.map((hours, day) => ({ user: email, desk: room.id, starts_at: `${month}-1${day}T10:00:00Z`, ends_at: `${month}-1${day}T${10 + hours}:00:00Z` })),
    );
    await api("POST", "/admin/bookings/import", { token: admin, body: { space: "annex", bookings } });
    const total = (month) => used[month].reduce((sum, hours) => sum + hours, 0);

    await owner.goto("/admin");
    // A problem of the cluster would come first, and move this link into the fold.
    await owner.locator("#attention a", { hasText: "review and close it" }).waitFor({ state: "attached" });
    await close(owner, FIRST);
    const [closed, sent] = [await download(owner, FIRST), divided(total(FIRST))];
    assert.deepEqual(invoiced(closed, id, "plan_allowance"), sent);

    // The heating failed on the first day, and one hour on another was never booked.
    await owner.goto(`/admin/statement/${id}?month=${FIRST}`);
    await looked(owner, desktop, "statement-of-closed-month");
    await owner.getByRole("link", { name: "Waive" }).first().click();
    await owner.fill("[name=reason]", "The heating failed");
    await looked(owner, desktop, "waive");
    const first = await leader();
    if (first !== 1) kill(first);
    await owner.click("main form button.main");
    await toast(owner, "Waived");
    used[FIRST].shift();
    await owner.setViewportSize({ width: 390, height: 844 });
    await owner.goto(`/admin/spaces/annex/visit?user=${encodeURIComponent(email)}`);
    for (const [name, value] of [["date", `${FIRST}-20`], ["starts_at", "09:00"], ["ends_at", "10:00"]]) await owner.fill(`main [name=${name}]`, value);
    await looked(owner, phone, "visit");
    await owner.getByRole("button", { name: "Record visit" }).click();
    await owner.getByRole("button", { name: "Book anyway" }).click();
    await toast(owner, "Study");
    used[FIRST].push(1);

    await owner.goto(`/admin/statement?month=${SECOND}`);
    assert.match(await owner.innerText("#corrections"), /−2\sh/);
    await looked(owner, phone, "corrections");
    await owner.setViewportSize({ width: 1366, height: 800 });
    await close(owner, SECOND);
    await looked(owner, desktop, "corrections");
    const second = await download(owner, SECOND);
    assert.deepEqual(invoiced(second, id, "plan_allowance"), divided(total(SECOND)));
    assert.deepEqual(invoiced(second, id, "correction"), divided(total(FIRST)).map((due, at) => due - sent[at]));
    assert.equal(await download(owner, FIRST), closed);
    await member.goto(`/membership?month=${SECOND}`);
    assert.match(await member.innerText("#corrections"), /−2\sh/);
    await looked(member, phone, "own-statement");

    await owner.goto(`/admin/users/${id}`);
    await looked(owner, desktop, "member-terms");
    await owner.getByRole("link", { name: "Change plan" }).click();
    await owner.selectOption("main select[name=plan]", "");
    // The suggested day depends on whether it is already tomorrow in another space.
    await owner.fill("main [name=plan_from]", `${monthAgo(-2)}-01`);
    await owner.getByRole("button", { name: "Review the change" }).click();
    await owner.locator("#review").waitFor();
    await looked(owner, desktop, "new-terms");
    await owner.click("#review button.main");
    await toast(owner, "is saved");
    assert.equal((await api("GET", `/admin/users/${id}`, { token: admin })).next_plan.plan, null);
    for (const page of [owner, member]) clean(page);
    if (first !== 1) await cluster("start", first);
    await api("DELETE", "/admin/spaces/annex", { token: admin, body: { cancel_bookings: true } });
  },
};
