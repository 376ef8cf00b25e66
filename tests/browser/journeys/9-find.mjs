// Find a desk on a phone: the plan has the screen, and what is booked is what the button says.
import assert from "node:assert/strict";
import { ADMIN, api, chooseTime, clean, day, looked, person, register, somebody, token, until } from "../lib.mjs";

const SCREEN = { width: 390, height: 844 };
const DAILY = Object.fromEntries(["mon", "tue", "wed", "thu", "fri", "sat", "sun"].map((name) => [name, [["08:00", "20:00"]]]));

/**
 * Makes a space of forty desks, and opens it on a member's phone.
 * @param {string} slug
 * @param {object} rules
 * @param {string} query
 */
async function arrive(slug, rules, query) {
  const desks = Array.from({ length: 40 }, (_, at) => ({ label: `F-${at + 1}`, x: 100 + (at % 8) * 150, y: 130 + Math.floor(at / 8) * 190 }));
  const halls = [{ name: "Hall", plan: { width: 1300, height: 950 }, desks }];
  const body = { slug, name: `Space ${slug}`, time_zone: "UTC", opening_hours: DAILY, rules, halls };
  const space = await api("PUT", `/admin/spaces/${slug}`, { token: await token(ADMIN), body });

  const page = await person({ phone: true });
  await page.setViewportSize(SCREEN);
  const bearer = await token(await register(page));
  await page.goto(`/spaces/${slug}?${query}`);
  await page.locator(".find[data-live=yes]").waitFor();

  /** @param {number} number */
  const idOf = (number) => space.halls[0].desks.find((/** @type {{ label: string }} */ desk) => desk.label === `F-${number}`).id;
  return { page, bearer, idOf };
}

/**
 * @param {import("playwright-core").Page} page
 * @param {string} selector
 */
async function box(page, selector) {
  const found = await page.locator(selector).boundingBox();
  assert.ok(found, `${selector} is shown`);
  return { top: found.y, bottom: found.y + found.height, height: found.height };
}

export const journeys = {
  async "the plan has the screen, and Book stays in view"() {
    const { page, idOf } = await arrive("find-screen", {}, `date=${day(3)}&from=09:00&to=17:00`);
    const how = { language: "en", phone: true };
    const navigation = await box(page, ".about");
    const frame = await box(page, "#plan");
    const drawing = await box(page, "#plan .hall");
    assert.ok(frame.bottom <= navigation.top && Math.min(frame.height, drawing.height) >= 0.6 * SCREEN.height, JSON.stringify({ frame, drawing }));
    await looked(page, how, "find");

    await page.click(`#${idOf(33)}`);
    assert.match(await page.innerText("#desk-form button"), /^Book\s\w{3}, \d+\s\w{3}.*, 09:00–.17:00$/);
    assert.ok((await box(page, `#${idOf(33)}`)).bottom <= (await box(page, "#desk")).top, "the card leaves the desk in sight");
    await looked(page, how, "find-chosen");
    for (const top of [0, 2000]) {
      await page.evaluate((to) => scrollTo(0, to), top);
      const button = await box(page, "#desk-form button");
      assert.ok(button.top > 0 && button.bottom <= navigation.top, "Book is above the navigation");
    }
    clean(page);
  },

  async "the choice goes along, comes back, and is what is booked"() {
    const { page, bearer, idOf } = await arrive("find-choice", { guests_per_member: 1 }, `date=${day(3)}`);
    await page.click(`#${idOf(2)}`);
    await chooseTime(page, { from: "14:00", to: "18:00" });
    const said = await page.innerText("#desk-form button");
    assert.match(said, /14:00–.18:00$/);

    const choice = { desk: idOf(2), starts_at: `${day(3)}T14:00:00Z`, ends_at: `${day(3)}T18:00:00Z` };
    for (const link of ["#desk-guest", "#desk-again", '.ways [href*="/guest?"]', '.ways [href*="/wait?"]']) {
      const { searchParams } = new URL((await page.getAttribute(link, "href")) ?? "", page.url());
      for (const [name, value] of Object.entries(choice)) assert.equal(searchParams.get(name), value, link);
    }
    assert.match((await page.getAttribute('.ways [href*="/together?"]', "href")) ?? "", /from=14%3A00&to=18%3A00/);

    await page.goto("/bookings");
    await page.goBack();
    await page.locator("#desk-form button").waitFor();
    await page.reload();
    await page.locator("#desk-form button").waitFor();
    assert.equal(await page.inputValue("select[name=from]"), "14:00");

    // Half a date is no choice yet.
    await page.click("#other-date summary");
    await page.locator("#date-form [type=date]").press("Backspace");
    assert.equal(await page.innerText("#desk-form button"), said);
    await page.click("#desk-form button");
    await page.locator(".toast button", { hasText: "Undo" }).waitFor();
    await page.locator(`#${idOf(2)}.mine`).waitFor();

    const [booking] = (await api("GET", "/bookings", { token: bearer })).items;
    assert.deepEqual([booking.desk, Date.parse(booking.starts_at), Date.parse(booking.ends_at)], [choice.desk, Date.parse(choice.starts_at), Date.parse(choice.ends_at)]);
    assert.equal(await page.locator(".day-strip .booked").count(), 1);

    // Another desk at that time can only be a guest's.
    await page.click(`#${idOf(3)}`);
    assert.match(await page.innerText("#desk-refusal"), /already have a booking/);
    assert.ok((await page.isHidden("#desk-form")) && (await page.isVisible("#desk-guest")));
    clean(page);
  },

  async "the focus stays on the floor and the date that were chosen"() {
    const page = await person();
    await register(page);
    await page.goto(`/spaces/nevsky?date=${day(1)}`);
    const choose = (link) => Promise.all([page.waitForEvent("load"), page.locator(link).first().press("Enter")]);

    await page.press("#hall-fold summary", "Enter");
    await choose("#hall-fold a:not([aria-current])");
    await page.locator("#hall-fold summary:focus").waitFor();

    await choose(`.day-strip a[href*="${day(2)}"]`);
    await page.locator(`.day-strip a[href*="${day(2)}"]:focus`).waitFor();

    await page.press("#other-date summary", "Enter");
    await page.fill("#date-form [name=date]", day(20));
    await page.waitForURL(new RegExp(day(20)));
    await page.locator("#other-date summary:focus").waitFor();

    await page.goto("/spaces/nevsky/calendar");
    await choose("a.step >> nth=1");
    await page.locator("a.step + a.step:focus").waitFor();
    clean(page);
  },

  async "a rest that is too short is no longer offered"() {
    const { page, idOf } = await arrive("find-short", { shortest_slots: 3 }, `date=${day(3)}&from=10:00&to=14:00`);
    await page.click(`#${idOf(1)}`);
    await page.locator("#desk-form button").waitFor();

    const body = { desk: idOf(1), starts_at: `${day(3)}T11:00:00Z`, ends_at: `${day(3)}T14:00:00Z` };
    await api("POST", "/bookings", { token: await token(await somebody()), body });
    await until(() => page.isHidden("#desk-form"), "Book goes");
    assert.match(await page.innerText("#desk-refusal"), /shortest booking here is 3\sh/);

    await page.click("#view-switch");
    await page.locator(`tr#${idOf(1)}`, { hasText: "shortest booking" }).waitFor();
    assert.equal(await page.locator(`#${idOf(1)} a.button`).count(), 0);
    clean(page);
  },
};
