// The members' pages on a small phone: nothing covers what is tapped, and no button is cut off.
import assert from "node:assert/strict";
import { ADMIN, api, clean, day, person, pictured, register, token } from "../lib.mjs";

const WEEK = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
/** What a browser's bars leave of a common phone. */
const SHORT = { width: 390, height: 664 };

/** Somebody new on a phone, and a space that is always open. */
async function newcomer(slug, language = "en") {
  const opening_hours = Object.fromEntries(WEEK.map((name) => [name, [["00:00", "24:00"]]]));
  const desks = [{ label: "S-1", x: 150, y: 100, features: ["monitor"] }, { label: "S-2", x: 400, y: 100 }];
  const halls = [{ name: "Hall", plan: { width: 600, height: 300 }, desks }];
  const body = { slug, name: `Space ${slug}`, time_zone: "Europe/Moscow", opening_hours, rules: { guests_per_member: 1 }, halls };
  await api("PUT", `/admin/spaces/${slug}`, { token: await token(ADMIN), body });

  const page = await person({ phone: true, language });
  await page.setViewportSize(SHORT);
  await register(page);
  return page;
}

const removeSpace = async (slug) => api("DELETE", `/admin/spaces/${slug}`, { token: await token(ADMIN), body: { cancel_bookings: true } });

/** Runs in the page. Returns the texts of buttons that are cut off, also by an ellipsis on a part of them. */
function cutButtons() {
  const buttons = ":is(button, .button, summary, nav a)";
  const shown = [...document.querySelectorAll(`${buttons}, ${buttons} span`)].filter((it) => it.clientWidth > 1 && it.checkVisibility());
  // The names of spaces and halls can have any length.
  const own = shown.filter((it) => !it.closest(".find-title, .space-name"));
  return own.filter((it) => it.scrollWidth > it.clientWidth + 1).map((it) => it.textContent);
}

export const journeys = {
  async "Home's button never covers the days"() {
    const page = await newcomer("short-home");
    await page.goto("/?space=short-home");
    await page.locator(`#day-${day(3)} input`).check();
    await page.locator("#planner.answered #planner-notes p").first().waitFor();

    const gap = await page.evaluate(() => {
      scrollTo(0, 0);
      const box = (selector) => document.querySelector(selector).getBoundingClientRect();
      return box(".planner-end").top - box(".planner-days").bottom;
    });
    await pictured(page, "short-home", false);
    assert.ok(gap >= 0, `it covers ${-gap} px of them`);

    await page.click("#planner button.main");
    await page.waitForURL(/done=booked/);
    clean(page);
    await removeSpace("short-home");
  },

  async "no Russian button is cut off"() {
    const page = await newcomer("russian", "ru");
    const find = `/spaces/russian?date=${day(2)}`;
    const sheets = ["book", "again", "guest"].map((name) => `/spaces/russian/${name}?date=${day(2)}`);

    const cut = [];
    for (const path of ["/?space=russian", find, `${find}&feature=monitor`, `${find}&view=table`, ...sheets]) {
      await page.goto(path);
      await page.evaluate(() => document.fonts.ready);
      for (const width of [360, 375, 390, 412, 430]) {
        await page.setViewportSize({ ...SHORT, width });
        for (const text of await page.evaluate(cutButtons)) cut.push(`${path} at ${width} px: ${text}`);
      }
    }
    assert.deepEqual(cut, []);
    clean(page);
    await removeSpace("russian");
  },
};
