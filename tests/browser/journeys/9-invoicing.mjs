// An owner's month's end: fees in advance, a credit, a thing to check and its fix, closing, and the file for Xero.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { ADMIN, api, clean, looked, person, signIn, somebody, token } from "../lib.mjs";

const [PLAN, CODE, NAME] = ["Flex 10", "FLEX-IN-ADVANCE", "Ada Lindqvist"];

/** The last month that has ended in every time zone. Only the one after it gets a price, which can then be removed. */
const now = new Date(Date.now() - 2 * 86400000);
const firstDay = (/** @type {number} */ ago) => new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() - ago, 1));
const [MONTH, NEXT] = [1, 0].map((ago) => firstDay(ago).toISOString().slice(0, 7));
const NEXT_NAME = firstDay(0).toLocaleString("en", { month: "long", timeZone: "UTC" });
const toast = (page, text) => page.locator(".toast", { hasText: text }).waitFor();

async function lookedAtBothWidths(page, name, covered) {
  await page.setViewportSize({ width: 390, height: 844 });
  await looked(page, { language: "en", phone: true }, name, covered);
  await page.setViewportSize({ width: 1366, height: 800 });
  await looked(page, { language: "en" }, name, covered);
}

async function saveSetting(owner, id, fill) {
  await owner.goto("/admin/invoicing");
  await owner.click(`#${id} > summary`);
  await fill();
  await lookedAtBothWidths(owner, id);
  await owner.click(`#${id} button.main`);
}

async function chooseSettings(owner) {
  await saveSetting(owner, "invoicing-terms", async () => {
    await owner.fill("[name=currency]", "EUR");
    await owner.selectOption("[name=fees_in_advance]", "yes");
    await owner.fill("[name=from]", MONTH);
  });
  await owner.locator("#switching").waitFor();
  await lookedAtBothWidths(owner, "review-of-fees-in-advance");
  await owner.click("#review button.main");
  await toast(owner, "Saved");

  await saveSetting(owner, "invoicing-program", () => owner.selectOption("[name=program]", "xero"));
  await toast(owner, "Saved");
  await saveSetting(owner, "invoicing-numbers", () => owner.fill("[name=number_prefix]", "F-"));
  await toast(owner, "Saved");
}

/** With the keyboard alone, from the payer's row and back to it. */
async function addCredit(owner, row) {
  await row.locator("summary").press("Enter");
  await row.getByRole("link", { name: "Add a charge or credit" }).press("Enter");
  await owner.getByRole("radio", { name: "A credit" }).press("Space");
  await owner.keyboard.press("Tab");
  await owner.keyboard.type("Building noise");
  await owner.keyboard.press("Tab");
  await owner.keyboard.type("25");
  await lookedAtBothWidths(owner, "credit");

  await owner.press("[name=amount]", "Enter");
  await toast(owner, "Building noise");
  await row.getByText("−€25.00").waitFor();
}

export const alone = {
  async "from the settings to a closed month's file for Xero"() {
    const admin = await token(ADMIN);
    const call = (method, path, body) => api(method, `/admin/${path}`, { token: admin, body });
    const [email] = await somebody();
    await call("POST", "plans", { name: PLAN, code: CODE });
    await call("PUT", `prices/${CODE}`, { amount: "190", from: NEXT });
    const { id } = await call("PATCH", `users/${email}`, { display_name: NAME, plan: PLAN, plan_from: `${NEXT}-01` });
    await call("POST", "sales", { user: id, description: "Key deposit", unit_amount: "60", date: `${MONTH}-20` });

    const owner = await person();
    await signIn(owner, ADMIN);
    await chooseSettings(owner);

    await owner.goto(`/admin/statement?month=${MONTH}`);
    const row = owner.locator(`#${id}`);
    if ((await row.getAttribute("open")) !== null) await row.locator("summary").click();
    await addCredit(owner, row);
    assert.match(await row.innerText(), new RegExp(`€225\\.00.*${PLAN} for ${NEXT_NAME}\\s+Monthly fee, in advance`, "s"));
    await lookedAtBothWidths(owner, "month-end");

    await row.getByRole("link", { name: "Billing details" }).click();
    await owner.getByLabel("Postal address").fill("12 Canal Street\nDublin");
    await lookedAtBothWidths(owner, "billing-details");
    await owner.click("#billing button.main");
    await row.waitFor();

    // What other journeys have left to check may have moved this one into the fold.
    const fix = owner.locator("#checks li", { hasText: "no account" }).locator("a.button");
    if (!(await fix.isVisible())) await owner.click("#checks summary");
    await fix.click();
    await owner.getByLabel("Default account").fill("200");
    await owner.getByLabel("Default tax rate").fill("20% (VAT on Income)");
    await owner.click("#invoicing-program button.main");
    await owner.locator("#checks").waitFor();
    assert.doesNotMatch(await owner.textContent("#checks"), /no account|no tax rate/);

    await owner.getByRole("link", { name: "Export for Xero (preview)" }).waitFor();
    await owner.click("#close summary");
    await lookedAtBothWidths(owner, "month-to-close", "main > .manage .manage-page > :not(.page-head)");
    await owner.click("#close button");
    await toast(owner, "is closed");
    const number = await row.locator(".number").innerText();
    assert.match(number, /^F-\d{4}$/);

    const [download] = await Promise.all([owner.waitForEvent("download"), owner.getByRole("link", { name: "Export for Xero", exact: true }).click()]);
    const [header, ...rows] = readFileSync(await download.path(), "utf8").trim().split("\r\n").map((line) => line.split(","));
    const columns = ["*InvoiceNumber", "POAddressLine2", "*UnitAmount", "*AccountCode"].map((name) => header.indexOf(name));
    const own = rows.filter(([name]) => name === NAME).map((cells) => columns.map((column) => cells[column]).join(" "));
    assert.deepEqual(own, ["60.00", "-25.00", "190.00"].map((amount) => `${number} Dublin ${amount} 200`));
    await owner.click("#export summary");
    await lookedAtBothWidths(owner, "month-closed", "main > .manage .manage-page > :not(.page-head)");
    clean(owner);

    await call("PATCH", "invoicing", { program: null, account: null, tax: null, next_number: null });
    await call("PATCH", "invoicing", { fees_in_advance: false, from: NEXT });
    await call("PATCH", `users/${email}`, { plan: null, plan_from: `${NEXT}-01` });
    await call("DELETE", `prices/${CODE}/${NEXT}`);
  },
};
