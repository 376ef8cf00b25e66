// The calendar and the booking sheet, in a browser whose time zone is not the space's.
import assert from "node:assert/strict";
import { ADMIN, api, clean, cluster, day, kill, leader, looked, person, register, signIn, somebody, token, until } from "../lib.mjs";

const DATE = day(9);
const CALENDAR = `/spaces/atrium/calendar?date=${DATE}`;
const COLLEAGUES = ["Quentin Abara", "Quilla Brandt", "Quirin Costa"];

async function makeSpace() {
  const hours = Object.fromEntries(["mon", "tue", "wed", "thu", "fri", "sat", "sun"].map((it) => [it, [["08:00", "18:00"]]]));
  const desks = ["Alder", "Birch", "Cedar"].map((label, number) => ({ label, x: 200 + 300 * number, y: 200, kind: "room", capacity: 8 }));
  const halls = [{ name: "Ground floor", plan: { width: 1000, height: 400, walls: [], labels: [] }, zones: [], desks }];
  const body = { slug: "atrium", name: "Atrium", time_zone: "Asia/Kolkata", slot_minutes: 30, opening_hours: hours, rules: { days_ahead: 60 }, halls };
  await api("PUT", "/admin/spaces/atrium", { token: await token(ADMIN), body });
  for (const name of COLLEAGUES) await api("PATCH", "/me", { token: await token(await somebody()), body: { display_name: name, show_on_plan: true } });
}

/** The point of a room's column at an hour of the day. */
async function at(page, room, hour) {
  const { x, y, width, height } = await page.locator("#grid .ec-body .ec-day").nth(room).boundingBox();
  return [x + width / 2, y + (height * (hour - 8)) / 10 + 8];
}

/** Drags from one point to another, and leaves the button down. */
async function drag(page, from, to) {
  await page.mouse.move(...from);
  await page.mouse.down();
  await page.mouse.move(...to, { steps: 4 });
}

export const alone = {
  async "a weekly meeting is made in eight clicks and moved by a drag, and of two who drag onto one time one is told"() {
    await makeSpace();
    const lead = await leader();
    const [one, other] = [await person({ at: (lead % 3) + 1 }), await person({ at: (lead % 3) + 1 })];
    const account = await register(one);
    await register(other);
    await one.goto(CALENDAR);
    await drag(one, await at(one, 0, 9), await at(one, 0, 9.5));
    await one.mouse.up();
    await one.locator("dialog[open] #sheet").waitFor();
    await until(() => one.evaluate(() => document.activeElement.name === "title"), "the title has the focus");
    await one.keyboard.type("Weekly sync");
    await one.click("#sheet [name=attendees]");
    for (const name of COLLEAGUES) {
      await one.keyboard.type(name.slice(0, 5));
      await one.getByRole("option", { name }).click();
    }
    await one.selectOption("#sheet [name=every]", "week");
    await one.locator("#sheet[data-current]:not([aria-busy]) #total").waitFor();
    await looked(one, { language: "en" }, "sheet");
    await one.click("#sheet-book");
    await one.locator(".toast", { hasText: "Booked 4 dates" }).waitFor();
    const bearer = await token(account);
    const first = async () => (await api("GET", "/bookings?order=start", { token: bearer, at: (lead % 3) + 1 })).items[0];
    const { title, attendees, starts_at, ends_at } = await first();
    assert.deepEqual([title, attendees.map(({ name }) => name), starts_at, ends_at], ["Weekly sync", COLLEAGUES, `${DATE}T09:00:00+05:30`, `${DATE}T10:00:00+05:30`]);

    await other.goto(CALENDAR);
    await other.mouse.click(...(await at(other, 2, 9)));
    await other.click("dialog[open] #sheet-book");
    await other.locator(".toast").waitFor();
    await one.goto(CALENDAR);
    await one.locator("#grid .entry.taken").waitFor();
    await looked(one, { language: "en" }, "calendar-day");
    await drag(one, await at(one, 0, 9), [600, 20]);
    await one.mouse.up();
    await until(async () => (await one.locator("#grid .entry.mine").allInnerTexts()).join().startsWith("09:00"), "a drop beside the grid goes back");
    assert.equal((await first()).version, 1);
    // An earlier booking comes in between the press and the drag.
    await one.mouse.move(...(await at(one, 0, 9)));
    await one.mouse.down();
    const { halls } = await api("GET", "/spaces/atrium", { token: bearer });
    await api("POST", "/bookings", { token: await token(ADMIN), body: { desk: halls[0].desks[1].id, starts_at: `${DATE}T08:00:00+05:30` } });
    await until(async () => (await other.locator("#grid .entry").count()) === 3, "the calendar is live");
    await one.mouse.move(...(await at(one, 1, 12)), { steps: 4 });
    await drag(other, await at(other, 2, 9), await at(other, 1, 12));
    kill(lead);
    try {
      await one.mouse.up();
      await one.locator(".toast", { hasText: "Changed" }).waitFor();
      await other.mouse.up();
      await other.locator(".toast.refusal").waitFor();
    } finally {
      await cluster("start", String(lead));
    }
    assert.equal((await first()).starts_at, `${DATE}T12:00:00+05:30`);
    await until(async () => (await other.locator("#grid .entry.mine").innerText()).startsWith("09:00"), "the refused block is back");
    for (const view of ["week", "month", "mine"]) {
      await one.goto(`${CALENDAR}&view=${view}`);
      await one.locator(".entry.mine:visible").first().waitFor();
      await looked(one, { language: "en" }, `calendar-${view}`);
    }
    const phone = await person({ phone: true, language: "ru" });
    await signIn(phone, account);
    for (const [name, path] of [["calendar-day", CALENDAR], ["calendar-month", `${CALENDAR}&view=month`], ["home-rooms", "/?space=atrium&kind=room"]]) {
      await phone.goto(path);
      await looked(phone, { language: "ru", phone: true }, name);
    }

    const owner = await person();
    await signIn(owner, ADMIN);
    await owner.goto(CALENDAR);
    await owner.locator("#grid").getByRole("link", { name: "Birch", exact: true }).click();
    await owner.waitForURL(/\/desks\//);
    await looked(owner, { language: "en" }, "room-calendar");
    await owner.locator("main").getByRole("link", { name: "Settings" }).click();
    await owner.click("#place-public_requests summary");
    await owner.check("[name=public_requests]");
    await owner.click("#place-public_requests button.main");
    await owner.locator("#public-link").waitFor();
    await owner.waitForLoadState();
    await looked(owner, { language: "en" }, "room");
    for (const page of [one, other, phone, owner]) clean(page);
  },
};
