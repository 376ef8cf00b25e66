// The owner's settings: each page is short when it opens, and common changes take few clicks from Today.
import assert from "node:assert/strict";
import { ADMIN, api, clean, day, looked, person, report, signIn, somebody, token } from "../lib.mjs";

const SCREEN = { width: 1366, height: 800 };
const MAX_CLICKS = 6;
const SHORT_PAGES = ["space", "settings", "identity-providers", "branding", "letters", "mail", "devices", "imports", "invites", "webhooks"];

async function owner() {
  const page = await person();
  await page.setViewportSize(SCREEN);
  await signIn(page, ADMIN);
  return page;
}

async function fromToday(page, what, steps) {
  let clicks = 0;
  await page.goto("/admin/today");
  await steps((locator) => (clicks++, locator.click()));
  report(`${what}: ${clicks} clicks`);
  assert.ok(clicks <= MAX_CLICKS, `${what} takes ${clicks} clicks`);
}

const entry = (page, name) => page.locator("nav.sections").getByRole("link", { name, exact: true });

export const journeys = {
  async "three people are invited in a few clicks"() {
    const page = await owner();
    const stem = `trio-${Date.now()}`;
    await fromToday(page, "inviting three people", async (click) => {
      await click(entry(page, "People"));
      await click(page.getByRole("link", { name: "Invite someone" }));
      await click(page.getByLabel("Email addresses"));
      await page.keyboard.type(`${stem}-a@example.com, ${stem}-b@example.com\n${stem}-c@example.com`);
      await click(page.getByRole("button", { name: "Create invitation" }));
    });

    await page.locator("#invited").waitFor();
    assert.equal(await page.locator("#invited [name=token]").count(), 3);
    await looked(page, { language: "en" }, "three-invited");
    clean(page);
  },

  async "a holiday is added in a few clicks"() {
    const page = await owner();
    await fromToday(page, "adding a holiday", async (click) => {
      await click(entry(page, "Space"));
      await click(page.locator("#add-holiday > summary"));
      await click(page.locator("#add-holiday").getByLabel("First day"));
      await page.locator("#add-holiday").getByLabel("First day").fill("2098-05-01");
      await click(page.locator("#add-holiday button.main"));
    });

    await page.waitForURL(/done=saved/);
    const holiday = page.locator(".fold-row:has([name='old/date'][value='2098-05-01'])");
    await holiday.locator("[name=remove]").dispatchEvent("click");
    await holiday.waitFor({ state: "detached" });
    clean(page);
  },

  async "unsaved hours stay marked through the question about a booked holiday"() {
    const admin = await token(ADMIN);
    const hours = Object.fromEntries(["mon", "tue", "wed", "thu", "fri", "sat", "sun"].map((name) => [name, [["08:00", "18:00"]]]));
    const halls = [{ name: "Hall", plan: { width: 900, height: 600 }, desks: [{ label: "A", x: 200, y: 300 }] }];
    const body = { slug: "unsaved", name: "Zz unsaved", time_zone: "UTC", slot_minutes: 60, opening_hours: hours, halls };
    const [desk] = (await api("PUT", "/admin/spaces/unsaved", { token: admin, body })).halls[0].desks;
    const booking = { desk: desk.id, starts_at: `${day(3)}T09:00:00Z`, ends_at: `${day(3)}T10:00:00Z` };
    await api("POST", "/bookings", { token: await token(await somebody()), body: booking });

    const page = await owner();
    const closes = page.locator("[name='hours/sat/0/closes']");
    const mark = page.locator("#hours").getByText("Not saved yet");
    await page.goto("/admin/spaces/unsaved");
    await closes.selectOption("22:00");
    await page.click("#add-holiday > summary");
    await page.locator("#add-holiday").getByLabel("First day").fill(day(3));
    await page.click("#add-holiday button.main");
    await page.click("#affected a[data-back]");
    await mark.waitFor();

    await page.click("#add-holiday button.main");
    await page.getByRole("button", { name: "Save and cancel 1 booking" }).click();
    await page.waitForURL(/unsaved\?done=saved/);
    await mark.waitFor();
    assert.equal(await closes.inputValue(), "22:00");
    assert.doesNotMatch(await page.innerText("#holidays"), /still booked/);
  },

  async "no page is longer than a screen and a half when it opens"() {
    const admin = await token(ADMIN);
    const allowances = [{ kinds: ["desk"], unit: "days", amount: 5 }];
    const { id } = await api("POST", "/admin/plans", { token: admin, body: { name: `Short ${Date.now()}`, allowances } });

    const page = await owner();
    for (const path of [...SHORT_PAGES, "plans", `plans/${id}`]) {
      await page.goto(`/admin/${path}`);
      await page.evaluate(() => document.fonts.ready);
      const height = await page.evaluate(() => document.documentElement.scrollHeight);
      assert.ok(height <= 1.5 * SCREEN.height, `${path} is ${height} px long`);
    }

    await page.click("#plan-where > summary");
    await looked(page, { language: "en" }, "plan-editor");
    await page.goto("/admin/settings?open=joining");
    await looked(page, { language: "en" }, "settings-joining");
    await api("DELETE", `/admin/plans/${id}`, { token: admin });
    clean(page);
  },
};
