// Pages that stay open: in twenty tabs, past midnight and after a sleep, and a calendar whose grid cannot be drawn.
import assert from "node:assert/strict";
import { ADMIN, api, clean, looked, person, register, report, signIn, somebody, token, until } from "../lib.mjs";

const HOUR_MS = 3600000;
const DAY_MS = 24 * HOUR_MS;
/** The spaces lie where it is about noon, so that no real midnight passes during a journey. */
const HOURS_AHEAD = 12 - new Date().getUTCHours();
const TIME_ZONE = `Etc/GMT${HOURS_AHEAD > 0 ? "-" : "+"}${Math.abs(HOURS_AHEAD)}`;

/** @param {number} ahead */
const day = (ahead) => new Date(Date.now() + HOURS_AHEAD * HOUR_MS + ahead * DAY_MS).toISOString().slice(0, 10);
const DATE = day(3);

/** @type {string[]} */
const madeSpaces = [];

/**
 * Makes a space of two desks that is always open. Returns their ids.
 * @param {string} slug
 */
async function makeSpace(slug) {
  const hours = Object.fromEntries(["mon", "tue", "wed", "thu", "fri", "sat", "sun"].map((name) => [name, [["00:00", "24:00"]]]));
  const desks = ["One", "Two"].map((label, number) => ({ label, x: 200 + 300 * number, y: 200 }));
  const halls = [{ name: "Hall", plan: { width: 800, height: 400 }, desks }];
  const body = { slug, name: slug, visibility: "public", time_zone: TIME_ZONE, slot_minutes: 60, opening_hours: hours, rules: { days_ahead: 30 }, halls };
  const space = await api("PUT", `/admin/spaces/${slug}`, { token: await token(ADMIN), body });
  madeSpaces.push(slug);
  return space.halls[0].desks.map(({ id }) => id);
}

/**
 * The journey, followed by the removal of its spaces, which later journeys would be offered.
 * @param {() => Promise<void>} walk
 */
const tidily = (walk) => async () => {
  try {
    await walk();
  } finally {
    const admin = await token(ADMIN);
    for (const slug of madeSpaces.splice(0)) await api("DELETE", `/admin/spaces/${slug}`, { token: admin, body: { cancel_bookings: true } });
  }
};

/** Books a desk from ten o'clock. */
function book(bearer, desk, date = DATE) {
  const starts_at = new Date(Date.parse(date) + (10 - HOURS_AHEAD) * HOUR_MS).toISOString();
  return api("POST", "/bookings", { token: bearer, body: { desk, starts_at } });
}

/** Opens a tab, and notes the requests of its streams that are open. */
async function openTab(context, path) {
  const tab = await context.newPage();
  tab.streams = new Set();
  tab.on("request", (request) => request.url().includes("/events") && tab.streams.add(request));
  for (const end of ["requestfinished", "requestfailed"]) tab.on(end, (request) => tab.streams.delete(request));
  await tab.goto(path);
  await tab.locator(".find[data-live=yes]").waitFor();
  return tab;
}

/** Opens a page as if the node had made it a day ago, and counts how often the tab loads a page. */
async function openYesterday(page, path) {
  const age = async (route) => {
    const response = await route.fetch();
    const body = (await response.text()).replace(/data-rendered-at="(\d+)"/, (_, at) => `data-rendered-at="${at - DAY_MS}"`);
    await route.fulfill({ response, body });
  };
  await page.route((url) => url.pathname === path.split("?")[0], age, { times: 1 });
  await page.goto(path);
  page.loads = 0;
}

/** Somebody with a clock that is a year slow, and which can jump. */
async function sleeper() {
  const page = await person();
  // Requests that pass through a service worker cannot be answered by a route.
  await page.addInitScript(() => (navigator.serviceWorker.register = async () => {}));
  await page.clock.install({ time: Date.now() - 365 * DAY_MS });
  page.on("load", () => (page.loads += 1));
  return page;
}

/** Sleeps for an hour, and leaves the page the time to reload, which it must not do. */
async function staysAfterSleep(page, why) {
  const loads = page.loads;
  await page.clock.fastForward("01:00:00");
  await page.waitForTimeout(1500);
  assert.equal(page.loads, loads, why);
}

const walks = {
  async "twenty tabs of two spaces stay live, also when the stream's holder freezes or closes"() {
    const desks = { north: await makeSpace("north"), south: await makeSpace("south") };
    const page = await person();
    await page.addInitScript(() => (navigator.serviceWorker.register = async () => {}));
    await signIn(page, ADMIN);
    // Plain HTTP at an address of the LAN has no locks, and some phones have no shared workers.
    await page.context().addInitScript(() => {
      for (const name of ["locks", "serviceWorker"]) delete Navigator.prototype[name];
      delete window.SharedWorker;
    });

    const kinds = [
      [(slug) => `/spaces/${slug}?date=${DATE}&from=10:00&to=11:00`, ".hall a.desk.taken"],
      [(slug) => `/spaces/${slug}/calendar?date=${DATE}`, "#grid .entry"],
      [(slug) => `/admin/today?space=${slug}&date=${DATE}`, "#today-live :text('somebody-')"],
    ];
    let tabs = [];
    for (let number = 0; number < 20; number += 1) {
      const [path, taken] = kinds[number % 3];
      const tab = await openTab(page.context(), path(number % 2 ? "north" : "south"));
      tabs.push(Object.assign(tab, { taken: tab.locator(taken) }));
    }
    const holders = () => tabs.filter((tab) => tab.streams.size > 0);
    await until(() => holders().length === 1, "one tab has a stream");

    const allShow = async (isTaken, what) => {
      const began = Date.now();
      const shows = async (tab) => (await tab.taken.count()) > 0 === isTaken;
      await until(async () => (await Promise.all(tabs.map(shows))).every(Boolean), what, 8000);
      report(`${what} after ${Date.now() - began} ms`);
    };
    const guests = [await token(await somebody()), await token(await somebody())];
    const bookBoth = () => Promise.all([book(guests[0], desks.north[0]), book(guests[1], desks.south[0])]);
    const bookings = await bookBoth();
    await allShow(true, "all show the bookings");

    // A paused tab keeps its connection and its lease, and is not told that it stops.
    const [frozen] = holders();
    tabs = tabs.filter((tab) => tab !== frozen);
    const session = await page.context().newCDPSession(frozen);
    await session.send("Debugger.enable");
    await session.send("Debugger.pause");
    await Promise.all(bookings.map(({ id }, number) => api("POST", `/bookings/${id}/cancel`, { token: guests[number] })));
    await allShow(false, "beside a frozen holder all show the cancellations");
    await until(() => holders().length === 1, "another tab takes the stream");
    await frozen.close();

    const [closed] = holders();
    tabs = tabs.filter((tab) => tab !== closed);
    await closed.close();
    await bookBoth();
    await allShow(true, "without the holder all show the bookings");
    await until(() => holders().length === 1, "a third tab takes the stream");
  },

  async "after midnight a page of today shows the new day, and any other keeps its date"() {
    await makeSpace("midnight");
    const page = await sleeper();
    await signIn(page, ADMIN);

    for (const path of ["/spaces/midnight?from=07:00&to=08:00&view=table", "/spaces/midnight/calendar?view=day", "/admin/today?space=midnight"]) {
      await openYesterday(page, `${path}&date=${day(-1)}`);
      await page.clock.fastForward("08:00:00");
      await page.waitForURL(({ searchParams }) => !searchParams.has("date") && !searchParams.has("from"));
      await staysAfterSleep(page, "a true page is left alone");
    }

    for (const date of [day(0), day(5), day(-3)]) {
      await openYesterday(page, `/spaces/midnight/calendar?date=${date}`);
      await page.clock.fastForward("08:00:00");
      await until(() => page.loads === 1, "the labels are renewed");
      assert.equal(new URL(page.url()).searchParams.get("date"), date);
    }
    clean(page);
  },

  async "a page is not reloaded over what was typed, under a dialog, or while the node is away"() {
    const [desk] = await makeSpace("typing");
    const page = await sleeper();
    await signIn(page, ADMIN);

    await openYesterday(page, "/spaces/typing/visitors");
    await page.locator("main form[method=post] input[type=text]").first().fill("Ann Lee");
    await staysAfterSleep(page, "what was typed stays");

    await openYesterday(page, "/spaces/typing/calendar");
    await page.evaluate(() => document.body.appendChild(document.createElement("dialog")).showModal());
    await staysAfterSleep(page, "a dialog stays");

    await page.context().setOffline(true);
    await page.evaluate(() => document.querySelector("dialog[open]").close());
    await staysAfterSleep(page, "there is no network");

    await page.route(/\/calendar$/, (route) => route.fulfill({ status: 503, body: "" }));
    await page.context().setOffline(false);
    await staysAfterSleep(page, "the node cannot answer");

    await page.unroute(/\/calendar$/);
    await until(() => page.loads === 1, "the page is renewed once it can be");

    await openYesterday(page, `/spaces/typing/book?desk=${desk}&date=${DATE}`);
    await staysAfterSleep(page, "the sheet stays");
    clean(page);
  },

  async "Check in appears and goes on pages that are left open"() {
    const [desk] = await makeSpace("arrival");
    const page = await sleeper();
    const bearer = await token(await register(page));
    const rules = { check_in: { opens_minutes_before: 120, release_minutes_after: 15 } };
    await api("PATCH", "/admin/spaces/arrival", { token: await token(ADMIN), body: { rules } });
    const { id, starts_at: later } = await book(bearer, desk);
    const soon = new Date(Math.ceil((Date.now() + 600000) / HOUR_MS) * HOUR_MS).toISOString();

    // The node's clock cannot be moved, so the booking is.
    const moveTo = (start) => {
      const body = { starts_at: start, ends_at: new Date(Date.parse(start) + HOUR_MS).toISOString() };
      return api("PATCH", `/bookings/${id}`, { token: bearer, body });
    };
    const button = page.locator('form[action$="/check-in"] button').first();

    for (const path of ["/", "/bookings", `/bookings/${id}`]) {
      await page.goto(path);
      await staysAfterSleep(page, `${path} has not changed`);
      assert.equal(await button.count(), 0);
      await moveTo(soon);
      await page.clock.fastForward("10:00");
      await button.waitFor();
      await page.waitForLoadState();
      await moveTo(later);
      // Without a sleep, the next minute does it.
      await page.clock.runFor("01:10");
      await button.waitFor({ state: "detached" });
    }
    clean(page);
  },

  async "days that are past or beyond the window are hatched in the calendar"() {
    await makeSpace("hatched");
    for (const how of [{ language: "de" }, { language: "ru", phone: true }]) {
      const page = await person(how);
      await signIn(page);
      for (const ahead of [-7, 37]) {
        await page.goto(`/spaces/hatched/calendar?view=week&date=${day(ahead)}`);
        await until(async () => (await page.locator("#grid .unbookable:visible").count()) === 2 * 7, "every day of both desks is hatched");
      }
      for (const view of ["week", "day", "month"]) {
        await page.goto(`/spaces/hatched/calendar?view=${view}&date=${day(31)}`);
        await page.locator(view === "month" ? "td.unbookable" : "#grid .ec-day").first().waitFor();
        await looked(page, how, `calendar-window-${view}`);
      }
      clean(page);
    }
  },

  async "the calendar is a table where its grid cannot be drawn"() {
    const [desk] = await makeSpace("gridless");
    const bearer = await token(await somebody());
    const failures = [
      [/event-calendar-.*\.js/, (route) => route.abort()],
      [/event-calendar-.*\.js/, (route) => route.fulfill({ contentType: "text/javascript", body: "var EventCalendar = { create(root) { root.append('half'); throw new Error(); } };" })],
      [/\/calendar-.*\.js/, (route) => route.abort()],
    ];

    for (const [number, [address, fail]] of failures.entries()) {
      const page = await person();
      await page.addInitScript(() => (navigator.serviceWorker.register = async () => {}));
      await page.route(address, fail);
      await page.goto(`/spaces/gridless/calendar?date=${day(4 + number)}`);
      await page.locator("#agenda a.add").first().waitFor();
      assert.equal(await page.locator("#grid").isVisible(), false);

      // Without the library, the table is still live.
      if (number < 2) {
        await book(bearer, desk, day(4 + number));
        await page.locator("#agenda .entry").waitFor();
      }
      clean(page);
    }
  },
};

// Alone, because their spaces would change what the other journeys are offered.
export const alone = Object.fromEntries(Object.entries(walks).map(([name, walk]) => [name, tidily(walk)]));
