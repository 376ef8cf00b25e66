// Every language that has a folder: the main pages fit a small phone, and no text runs out of its control.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { ADMIN, clean, day, person, pictured, plan, signIn } from "../lib.mjs";

const entries = readdirSync(new URL("../../../src/pages/shared/i18n/", import.meta.url), { withFileTypes: true });
// Other journeys look at all pages in these two.
const tags = entries.filter((entry) => entry.isDirectory() && !["en", "ru"].includes(entry.name)).map((entry) => entry.name);

const pages = {
  start: "/",
  plan: plan(day(3)),
  table: `${plan(day(3))}&view=table`,
  calendar: `/spaces/nevsky/calendar?date=${day(3)}`,
  sheet: `/spaces/nevsky/again?date=${day(3)}`,
  bookings: "/bookings",
  profile: "/profile",
  security: "/profile/security",
  today: "/admin/today",
  spaces: "/admin/spaces",
  space: "/admin/spaces/nevsky",
  editor: "/admin/spaces/nevsky/new-hall",
  statistics: "/admin/spaces/nevsky/statistics",
  users: "/admin/users",
  member: "/admin/users/member@example.com",
  pause: "/admin/users/member@example.com/membership/pause",
  settings: "/admin/settings",
  mail: "/admin/mail?provider=microsoft",
  cluster: "/admin/cluster",
};

/** Runs in the page. @returns {string[]} what is wider than its place */
function overflowing() {
  const found = [...document.querySelectorAll("button, .button, nav a, h1, h2, dt")]
    .filter((element) => element.clientWidth > 1 && element.scrollWidth > element.clientWidth + 1)
    .map((element) => `"${element.textContent}"`);
  const { scrollWidth, clientWidth } = document.documentElement;
  return scrollWidth > clientWidth ? [...found, `the page, at ${scrollWidth} px`] : found;
}

/** @param {string} tag */
async function fits(tag) {
  const page = await person({ phone: true });
  /** @type {string[]} */
  const faults = [];
  /** @param {string} name */
  const look = async (name) => {
    await page.locator(`html[lang="${tag}"] footer`).waitFor();
    await page.evaluate(() => document.fonts.ready);
    await pictured(page, `phone-${tag}-${name}`);
    for (const what of await page.evaluate(overflowing)) faults.push(`${name}: ${what}`);
  };
  await page.goto("/");
  await page.click(`footer button[name=language][value="${tag}"]`);
  await look("stranger");
  await signIn(page, ADMIN);
  for (const [name, path] of Object.entries(pages)) {
    assert.equal((await page.goto(path)).status(), 200, path);
    await look(name);
  }
  assert.deepEqual(faults, []);
  clean(page);
}

export const journeys = Object.fromEntries(tags.map((tag) => [`${tag} fits a phone`, () => fits(tag)]));
