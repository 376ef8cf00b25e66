// The core journeys. Each has a member and a space of its own, and asks the API what came of it.
import assert from "node:assert/strict";
import { Key } from "selenium-webdriver";
import { ADMIN, addMember, addSpace, api, book, bookingsOf, day, instant, newAccount } from "./api.mjs";
import { NARROW } from "./page.mjs";

/** @typedef {import("./page.mjs").Page} Page */
/** @typedef {import("./api.mjs").Account} Account */

const TABS = 8;
const LIVE = "[data-live=yes]";
const SETTLED = "#sheet[data-enhanced][data-current]:not([aria-busy], [inert])";

/**
 * @param {Page} page
 * @param {Account} account
 */
async function signIn(page, account) {
  await page.open("/sign-in");
  await page.type("[name=email]", account.email);
  await page.type("[name=password]", account.password, Key.ENTER);
  await page.lacks("[name=password]");
  await page.shows("a[href='/bookings']");
  return account;
}

/** @param {Page} page */
const signInAsMember = async (page) => signIn(page, await addMember("Maria Lind"));

/**
 * Compares the place, start and end of each active booking.
 * @param {Account} account
 * @param {string[][]} expected
 */
async function hasBooked(account, expected) {
  const found = (await bookingsOf(account)).map(({ desk, starts_at, ends_at }) => [desk, starts_at, ends_at]);
  const inUtc = (/** @type {string[]} */ [desk, ...times]) => [desk, ...times.map((time) => new Date(time))];
  assert.deepEqual(found.map(inUtc), expected.map(inUtc));
}

/** @type {Record<string, (page: Page) => Promise<void>>} */
export const journeys = {
  async "register, sign out and sign in"(page) {
    const account = newAccount();
    await page.open("/register");
    await page.type("[name=email]", account.email);
    await page.type("[name=display_name]", "Nora Quist");
    await page.type("[name=password]", account.password);
    await page.click("main button.main");
    await page.lacks("[name=password]");
    assert.equal((await api(account, "GET", "/me")).display_name, "Nora Quist");

    await page.open("/profile");
    await page.click("main form[action='/sign-out'] button");
    await page.shows("a[href^='/sign-in']");

    await signIn(page, account);
    await page.open("/profile");
    await page.holds("[name=display_name]", "Nora Quist");
  },

  async "pick a desk on the plan, book and undo"(page) {
    const { slug, places } = await addSpace("desk");
    const member = await signInAsMember(page);
    await page.open(`/spaces/${slug}?date=${day(3)}&from=10:00&to=12:00`);
    await page.shows(LIVE);
    await page.point(`#${places[6]}`);
    await page.shows("#desk-form button", /10:00–12:00/);
    await page.picture("plan-wide");

    await page.click("#desk-form button");
    await page.shows(`#${places[6]}.mine`);
    await hasBooked(member, [[places[6], instant(3, 10), instant(3, 12)]]);

    await page.click(".toast button");
    await page.shows(".toast", /undone/);
    await hasBooked(member, []);
  },

  async "tick three days on Home and book them"(page) {
    const { slug } = await addSpace("desk");
    const member = await signInAsMember(page);
    await page.open(`/?space=${slug}`);
    await page.picture("home-wide");
    await page.resize(NARROW);

    const days = [2, 3, 5];
    for (const ahead of days) await page.click(`#day-${day(ahead)} input`);
    await page.shows("#planner.answered #planner-notes", /is free on all 3 days/);
    await page.hasInView("#planner button.main");
    await page.picture("home-narrow");

    await page.click("#planner button.main");
    await page.shows(".toast", /Booked/);
    assert.deepEqual((await bookingsOf(member)).map(({ starts_at }) => starts_at.slice(0, 10)), days.map(day));
  },

  async "a weekly meeting from the calendar survives a reload and Back"(page) {
    const { slug, places } = await addSpace("room");
    const colleague = `Xenia of ${page.engine}`;
    await addMember(colleague);
    const member = await signInAsMember(page);
    await page.open(`/spaces/${slug}/calendar?date=${day(4)}`);

    // The second room, just after 11:00 of a day from 08:00 to 18:00.
    await page.shows(LIVE);
    await page.point("#grid .ec-body .ec-day:nth-child(2)", 0.32);
    await page.shows(`dialog[open] ${SETTLED}`);
    await page.driver.actions().sendKeys("Design sync").perform();
    await page.select("#sheet [name=every]", "week");
    await page.type("#sheet [name=attendees]", colleague.slice(0, -2));
    await page.click("#sheet [role=option]");
    await page.type("#sheet [name=attendees]", "kim@example.org", Key.ENTER);

    async function isAllThere() {
      await page.shows(`dialog[open] ${SETTLED} .people-chips`, new RegExp(`${colleague}[^]*kim@example.org`));
      await page.holds("#sheet [name=title]", "Design sync");
      await page.shows("#sheet-book", /Book 4 dates/);
      await page.hasInView("#sheet-book");
    }
    await isAllThere();
    await page.picture("sheet-wide");

    await page.driver.navigate().refresh();
    await isAllThere();

    await page.open("/bookings");
    await page.driver.navigate().back();
    await isAllThere();

    await page.click("#sheet-book");
    await page.shows(".toast", /Booked 4 dates/);
    await page.shows("#grid .entry.mine", /Design sync/);
    await page.picture("calendar-wide");
    await hasBooked(member, [4, 11, 18, 25].map((ahead) => [places[1], instant(ahead, 11), instant(ahead, 12)]));
    for (const { title, attendees } of await bookingsOf(member)) {
      assert.equal(title, "Design sync");
      assert.deepEqual(attendees.map(({ name, email }) => name ?? email).sort(), [colleague, "kim@example.org"]);
    }
  },

  async "a conflict leads to the waitlist, and the waitlist to the room"(page) {
    const { slug, places } = await addSpace("room");
    const member = await signInAsMember(page);
    await page.open(`/spaces/${slug}/book?desk=${places[0]}&local_start=${day(5)}T14:00`);
    await page.type("#sheet [name=title]", "Review", Key.TAB);
    await page.shows(SETTLED);

    const rival = await addMember("Olaf Berg");
    const taken = await book(rival, places[0], instant(5, 14));
    await page.click("#sheet-book");
    await page.shows(".sheet-refusal", /no longer available/);
    await page.click("#sheet-wait summary");
    await page.picture("conflict-wide");
    await page.click("#sheet [name=wait]");
    await page.shows(".toast", /waitlist/);
    await hasBooked(member, []);

    await api(rival, "POST", `/bookings/${taken.id}/cancel`);
    await hasBooked(member, [[places[0], instant(5, 14), instant(5, 15)]]);
    assert.equal((await bookingsOf(member))[0].title, "Review");
  },

  async "change a booking and cancel it"(page) {
    const { places } = await addSpace("room");
    const member = await signInAsMember(page);
    const { id } = await book(member, places[0], instant(6, 10));
    await page.open(`/bookings/${id}`);
    await page.click("#edit");
    await page.shows(SETTLED);
    await page.select("#sheet [name=starts_at]", "15:00");
    await page.select("#sheet [name=desk]", places[2]);
    await page.shows(`${SETTLED} #sheet-book`, /15:00–16:00/);

    await page.click("#sheet-book");
    await page.shows(".toast");
    await hasBooked(member, [[places[2], instant(6, 15), instant(6, 16)]]);

    await page.click(`form[action='/bookings/${id}/cancel'] button`);
    await page.shows(".toast", /cancelled/i);
    await hasBooked(member, []);
  },

  async "the front desk checks a member in on Today"(page) {
    const { slug, places } = await addSpace("desk", { check_in: { opens_minutes_before: 120, release_minutes_after: 15 } });
    await signIn(page, ADMIN);
    await page.open(`/admin/today?space=${slug}`);
    await page.shows(LIVE);

    const member = await addMember("Olaf Berg");
    const { id } = await book(member, places[0], instant(0, 14));
    await page.shows("#today-rows li", /Olaf Berg/);
    await page.picture("today-wide");
    await page.resize(NARROW);
    await page.hasInView("#today-rows li button");
    await page.picture("today-narrow");

    await page.click("#today-rows li button");
    await page.shows(".toast", /Olaf Berg checked in/);
    assert.ok((await api(member, "GET", `/bookings/${id}`)).checked_in_at);
  },

  async "in a narrow window Book is in view, on the plan and in the sheet"(page) {
    const desks = await addSpace("desk");
    const rooms = await addSpace("room");
    const member = await signInAsMember(page);
    await page.resize(NARROW);

    await page.open(`/spaces/${desks.slug}?date=${day(3)}&from=09:00&to=17:00`);
    await page.shows(LIVE);
    await page.point(`#${desks.places[6]}`);
    await page.shows("#desk-form button", /09:00–17:00/);
    await page.hasInView("#desk-form button");
    await page.picture("plan-narrow");
    await page.click("#desk-form button");
    await page.shows(".toast");

    await page.open(`/spaces/${rooms.slug}/book?desk=${rooms.places[0]}&local_start=${day(4)}T14:00`);
    await page.type("#sheet [name=title]", "Review");
    await page.type("#sheet [name=attendees]", "kim@example.org", Key.ENTER);
    await page.shows(`${SETTLED} #sheet-book`, /14:00–15:00/);
    await page.hasInView("#sheet-book");
    await page.picture("sheet-narrow");
    await page.click("#sheet-book");
    await page.shows(".toast");

    await hasBooked(member, [
      [desks.places[6], instant(3, 9), instant(3, 17)],
      [rooms.places[0], instant(4, 14), instant(4, 15)],
    ]);
  },

  // The last, because it leaves its tabs open.
  async "a booking in one of eight tabs appears in the others"(page) {
    const { slug, places } = await addSpace("desk");
    const member = await signInAsMember(page);
    const tabs = [];
    while (tabs.length < TABS) {
      if (tabs.length > 0) await page.addTab();
      await page.open(`/spaces/${slug}?date=${day(3)}&from=10:00&to=11:00`);
      await page.shows(LIVE);
      tabs.push(await page.driver.getWindowHandle());
    }

    await page.point(`#${places[0]}`);
    await page.click("#desk-form button");
    await page.shows(".toast");
    await hasBooked(member, [[places[0], instant(3, 10), instant(3, 11)]]);
    for (const tab of tabs) {
      await page.driver.switchTo().window(tab);
      await page.shows(`#${places[0]}.mine`);
    }

    // The tab in front learns of a change without being shown anew.
    await book(await addMember("Olaf Berg"), places[1], instant(3, 10));
    await page.shows(`#${places[1]}.taken`);
  },
};
