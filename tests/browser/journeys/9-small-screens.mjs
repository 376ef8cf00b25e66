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
};
