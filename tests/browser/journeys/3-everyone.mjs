// For everyone: axe, the keyboard, a small phone, and a picture of every page where they are asked for.
import assert from "node:assert/strict";
import { ADMIN, CLOSED, api, bookedOnPlan, called, clean, day, looked, person, plan, readers, register, sheetSettled, shown, signIn, somebody, taken, token } from "../lib.mjs";

/** Every page that a stranger sees, and every one that a member sees. */
const strangers = { hero: "/", "sign-in": "/sign-in", register: "/register", plan: plan(day(3)), nothing: "/nothing", offline: "/offline" };
const members = {
  start: "/",
  plan: plan(day(3)),
  table: `${plan(day(3))}&view=table`,
  timeline: `${plan(day(3))}&view=timeline`,
  rooms: `/spaces/nevsky?date=${day(3)}&kind=room`,
  parking: `/spaces/nevsky?date=${day(3)}&kind=parking`,
  closed: `/spaces/nevsky?date=${CLOSED}`,
  bookings: "/bookings",
  history: "/bookings?show=all",
  waiting: "/waitlist",
  profile: "/profile",
  security: "/profile/security",
};

/** Walks over all pages, and does something on each; each walk takes days of its own. */
async function walk(page, look, number) {
  for (const [name, path] of Object.entries(strangers)) {
    await page.goto(path);
    await look(`stranger-${name}`);
  }
  await register(page);
  await page.goto(plan(day(40 + number), "14:00", "17:00"));
  await page.locator("a.desk.free").nth(12).click();
  await page.locator("#desk-form button").click();
  await bookedOnPlan(page);
  await look("booked");
  await page.locator("#find-note .own a").click();
  await page.waitForURL(/\/bookings\/bkg_/);
  await look("booking");
  const booking = shown(page);
  await page.goto(`${booking}/move`);
  await look("moving");
  for (const [name, path] of Object.entries(members)) {
    await page.goto(path);
    await look(name);
  }

  await page.goto(plan(day(3)));
  for (const fold of ["time-fold", "filter-fold", "other-date"]) {
    await page.click(`#${fold} summary`);
    await look(fold);
    await page.keyboard.press("Escape");
  }
  await page.locator("a.desk.free").nth(4).click();
  await look("picked");
  await page.click("#desk-again");
  await sheetSettled(page);
  await look("dialog");
  await page.goto(await page.locator("a.desk.chosen").getAttribute("data-link"));
  await look("confirm");

  await page.goto(booking);
  await page.locator('.ticket form[action$="/cancel"] button').click();
  await page.waitForURL(/done=cancelled/);
  await look("cancelled");
}

/** And over those for more than one desk at one time. */
async function walkOn(page, look, number) {
  const press = (action) => page.locator(`main form[action$="${action}"] button`).last().click();
  const other = await somebody();
  const waited = await taken(other, `B-0${number + 1}`, day(24));
  const ends = (date) => ({ starts_at: `${date}T10:00:00+03:00`, ends_at: `${date}T12:00:00+03:00` });
  await page.goto(`/spaces/nevsky/wait?${new URLSearchParams({ desk: waited.desk, ...ends(day(24)) })}`);
  await look("wait");
  await page.check("[name=how][value=hold]");
  await press("/waitlist");
  await page.waitForURL(/done=joined/);
  await look("waiting-one");
  await api("POST", `/bookings/${waited.id}/cancel`, { token: await token(other) });
  await page.goto("/waitlist");
  await look("waiting-held");
  await page.goto("/bookings");
  await look("bookings-held");

  await page.goto(`/spaces/nevsky/together?date=${day(44 + number)}&from=10:00&to=12:00&seats=2`);
  await look("together");
  await page.locator('.booking button[name=desk]').first().click();
  await look("seats");
  await page.locator(".seat [name=email]").nth(1).fill("nobody-at-all@example.com");
  await press("/groups");
  await page.locator(".seat .wrong").waitFor();
  await look("seats-wrong");
  await page.locator(".seat [name=email]").nth(1).fill((await somebody())[0]);
  await press("/groups");
  await page.waitForURL(/done=booked/);
  await look("group");

  const again = await taken(await somebody(), `A-${String(number + 13)}`, day(12));
  await page.goto(`/spaces/nevsky/again?${new URLSearchParams({ desk: again.desk, ...ends(day(5)) })}`);
  await sheetSettled(page);
  await page.fill("[name=until]", day(19));
  await sheetSettled(page);
  await page.locator(".skipped").waitFor();
  await look("again");
  await page.click("#sheet-book");
  await page.waitForURL(/done=booked/);
  await look("series");
  await page.locator(".booking h2 a").first().click();
  await look("booking-of-series");
  await page.goto("/bookings");
  await look("bookings-series");

  // The secrets that are shown once. They need a recent sign-in, however long the walk has taken.
  await page.context().clearCookies();
  await signIn(page, await somebody());
  await page.goto("/profile/security");
  await press("/profile/factor");
  await page.locator(".secret").waitFor();
  await look("security-factor");
  await page.fill("[name=name]", "Robot");
  await press("/profile/tokens");
  await page.locator(".banner input").waitFor();
  await look("security-token");
  const { halls } = await api("GET", "/spaces/nevsky", { token: await token(ADMIN) });
  const { path } = await api("GET", `/admin/desks/${halls[0].desks[0].id}/check-in-code`, { token: await token(ADMIN) });
  await page.goto(path);
  await look("check-in");
}

export const journeys = {
  ...Object.fromEntries(
    readers.map((how, number) => [
      `axe and width, ${called(how)}`,
      async () => {
        const page = await person(how);
        const look = (name) => looked(page, how, name);
        await walk(page, look, number);
        await walkOn(page, look, number);
        clean(page);
      },
    ]),
  ),

  async "desks are large enough to tap, and the whole plan is on the first screen, on a phone zoomed out"() {
    for (const phone of [true, false]) {
      const page = await person({ phone, language: "ru" });
      await page.goto(plan(day(3)));
      const desk = await page.locator("#plan a.desk .top").first().boundingBox();
      assert.ok(Math.min(desk.width, desk.height) >= 24, `a desk is ${desk.width} by ${desk.height}`);
      if (phone) await page.uncheck("#zoom");
      await page.evaluate(() => scrollTo(0, 0));
      const { x, y, width, height } = await page.locator("#plan .hall").boundingBox();
      const screen = page.viewportSize();
      const bottom = phone ? (await page.locator(".about").boundingBox()).y : screen.height;
      assert.ok(x >= 0 && x + width <= screen.width && y + height <= bottom, `it ends at ${x + width}, ${y + height}`);
      clean(page);
    }
  },

  async "the keyboard alone"() {
    const page = await person();
    await register(page);
    const press = async (...keys) => {
      for (const key of keys) await page.keyboard.press(key);
    };
    const focused = () => page.evaluate(() => document.activeElement.closest("a, button, input, select")?.id || document.activeElement.textContent.trim());
    const tabTo = async (holds) => {
      for (let step = 0; step < 60; step += 1) {
        await press("Tab");
        if (await page.evaluate(holds)) return;
      }
      assert.fail(`the tab key does not get there; it is at ${await focused()}`);
    };
    await page.goto(plan(day(38)));
    await press("Tab");
    assert.match(await focused(), /Skip/);
    await press("Enter");
    await tabTo(() => document.activeElement.matches("a.desk"));
    const first = await focused();
    await press("ArrowRight");
    const second = await focused();
    assert.notEqual(second, first, "the arrow goes to the next desk");
    assert.ok(await page.evaluate(() => getComputedStyle(document.activeElement.querySelector(".ring")).display !== "none"), "the focus is seen");
    await press("ArrowDown", "ArrowUp");
    assert.equal(await focused(), second, "down and up again");
    await press("Enter", "Enter");
    await bookedOnPlan(page);
    assert.ok(await page.evaluate(() => document.activeElement.matches(".toast")), "the message has the focus");
    await tabTo(() => document.activeElement.matches("#find-note .own a"));
    await press("Enter");
    await page.waitForURL(/\/bookings\/bkg_/);
    await tabTo(() => document.activeElement.matches('form[action$="/cancel"] button'));
    await press("Enter");
    await page.waitForURL(/done=cancelled/);
    // Stepping through a list passes other values, so that nothing is sent before one says so.
    await page.goto(`${plan(day(38))}&view=table`);
    const before = page.url();
    await tabTo(() => document.activeElement.matches("#time-fold summary"));
    await press("Enter");
    await tabTo(() => document.activeElement.matches("select[name=from]"));
    await press("ArrowDown");
    await tabTo(() => document.activeElement.matches("#time-fold button.main"));
    assert.equal(page.url(), before);
    await press("Enter");
    await page.waitForURL(/from=11%3A00/);

    // The sheet takes the focus, and gives it back when it is closed.
    const script = await page.waitForFunction(() => performance.getEntriesByType("resource").find(({ name }) => name.includes("dialog"))?.name);
    await script.evaluate((address) => import(address).then(() => {}));
    await tabTo(() => document.activeElement.matches("table.desks a.button"));
    await press("Enter");
    await page.locator("dialog[open] #sheet-book:focus").waitFor();
    await press("Escape");
    await page.locator("table.desks a.button:focus").waitFor();
    await press("Enter");
    await page.locator("dialog[open] #sheet-book:focus").waitFor();
    await press("Enter");
    assert.match(await bookedOnPlan(page), /11:00.*12:00/);
    clean(page);
  },
};
