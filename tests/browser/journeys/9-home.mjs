// Home on a phone: several days of desks in a few taps.
import assert from "node:assert/strict";
import { ADMIN, api, clean, day, looked, person, register, token } from "../lib.mjs";

const PHONE = { width: 390, height: 844 };
const WEEK = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
const DAYS = [day(2), day(3), day(5)];

/** Somebody new on Home, in a space of their own. `booked` lists the dates of their bookings. */
async function newcomer(slug, how = {}) {
  const hours = Object.fromEntries(WEEK.map((name) => [name, [["08:00", "20:00"]]]));
  const desks = [{ label: "H-1", x: 150, y: 100 }, { label: "H-2", x: 400, y: 100 }];
  const halls = [{ name: "Hall", plan: { width: 600, height: 300 }, desks }];
  const body = { slug, name: `Space ${slug}`, time_zone: "Europe/Moscow", opening_hours: hours, halls };
  await api("PUT", `/admin/spaces/${slug}`, { token: await token(ADMIN), body });

  const page = await person({ phone: true, ...how });
  await page.setViewportSize(PHONE);
  const bearer = await token(await register(page));
  await page.goto(`/?space=${slug}`);

  const booked = async () => {
    const { items } = await api("GET", "/bookings?status=active", { token: bearer });
    return items.map((booking) => booking.starts_at.slice(0, 10)).sort();
  };
  return { page, booked };
}

const box = (page, date) => page.locator(`#day-${date} input`);
const button = (page) => page.locator("#planner button.main");

/** Taps the middle of an element without scrolling, and fails if something else is there. */
async function tap(page, locator) {
  const { x, y, width, height } = await locator.boundingBox();
  const at = [x + width / 2, y + height / 2];
  const isOnTop = await locator.evaluate((element, point) => element.contains(document.elementFromPoint(...point)), at);
  assert.ok(isOnTop, `${locator} is in view`);
  await page.touchscreen.tap(...at);
}

async function namedDays(page) {
  await page.locator("#planner.answered").waitFor();
  return (await button(page).innerText()).match(/\d+/g)?.map(Number) ?? [];
}

const numbers = (dates) => dates.map((date) => Number(date.slice(8)));

export const journeys = {
  "Home books three days in four taps, and undoes them in one": async () => {
    const { page, booked } = await newcomer("home-taps");
    for (const date of DAYS) await tap(page, box(page, date));
    assert.deepEqual(await namedDays(page), numbers(DAYS));
    assert.match(await page.innerText("#planner-notes"), /H-1 is free on all 3 days/);
    await looked(page, { language: "en", phone: true }, "home-planner");

    await tap(page, button(page));
    await page.waitForURL(/done=booked/);
    assert.deepEqual(await booked(), DAYS);
    assert.equal(await page.locator(".planner-days a.mine").count(), 3);

    await page.locator(".toast button").click();
    await page.locator(".toast", { hasText: "undone" }).waitFor();
    assert.deepEqual(await booked(), []);
    clean(page);
  },

  "Home keeps its ticks through Back and a reload, and books those of a quick press": async () => {
    const { page, booked } = await newcomer("home-quick");
    for (const date of DAYS.slice(0, 2)) await tap(page, box(page, date));
    await namedDays(page);
    await page.goto("/bookings");
    await page.goBack();
    assert.deepEqual(await namedDays(page), numbers(DAYS.slice(0, 2)));
    await page.reload();
    assert.deepEqual(await namedDays(page), numbers(DAYS.slice(0, 2)));

    // No refresh is answered until the button has been pressed.
    const refreshes = [];
    await page.route("/", (route) => (route.request().postData()?.includes("apply=") ? refreshes.push(route) : route.continue()));
    await tap(page, box(page, DAYS[0]));
    await tap(page, box(page, DAYS[2]));
    assert.equal(await button(page).innerText(), "Book the selected days");
    await tap(page, button(page));
    await page.waitForURL(/done=booked/);
    assert.deepEqual(await booked(), DAYS.slice(1));
  },

  "Home books three days without scripts": async () => {
    const { page, booked } = await newcomer("home-plain", { scripts: false });
    for (const date of DAYS) await box(page, date).check();
    assert.equal(await button(page).innerText(), "Book the selected days");
    await button(page).click();
    await page.waitForURL(/done=booked/);
    assert.deepEqual(await booked(), DAYS);
  },
};
