// Bookings that last over midnight, in a space that never closes.
import assert from "node:assert/strict";
import { ADMIN, api, bookAndOpen, chooseTime, clean, day, looked, person, register, signIn, token, until } from "../lib.mjs";

/**
 * Creates a space that never closes.
 * @param {string} slug
 * @returns {Promise<void>}
 */
async function alwaysOpen(slug) {
  const hours = Object.fromEntries(["mon", "tue", "wed", "thu", "fri", "sat", "sun"].map((name) => [name, "00:00-23:59"]));
  const desks = [1, 2].map((number) => ({ label: `N-${number}`, x: number * 250, y: 200 }));
  const halls = [{ name: "Main", plan: { width: 750, height: 400 }, desks }];
  const body = { slug, name: "Night owls", time_zone: "Europe/Moscow", opening_hours: hours, halls };
  await api("PUT", `/admin/spaces/${slug}`, { token: await token(ADMIN), body });
}

export const journeys = {
  async "books a night on a phone, changes desks and stays for more days"() {
    await alwaysOpen("nights");
    const how = { language: "en", phone: true };
    const page = await person(how);
    await register(page);
    await page.goto(`/spaces/nights?date=${day(2)}&from=22:00&to=23:00`);
    await page.click("#time-fold summary");
    await page.selectOption("select[name=to]", "02:00");
    await page.selectOption("select[name=end_day]", "0");
    assert.equal(await page.inputValue("select[name=to]"), "23:00", "an end on the same day is after the start");
    await page.selectOption("select[name=to]", "02:00");
    assert.equal(await page.inputValue("select[name=end_day]"), "1", "an earlier end is on the next day");
    await page.click("#time-fold button.main");

    /**
     * Chooses the first free desk, and waits until its button names this end.
     * @param {string} end
     * @param {string} name
     */
    const choose = async (end, name) => {
      await page.locator("a.desk.free").first().click();
      await until(async () => (await page.innerText("#desk-when")).endsWith(end), "the button names the end");
      await looked(page, how, name);
    };
    const time = () => page.innerText(".ticket .facts dd");
    const startMove = async () => {
      await page.locator('.ticket a[href$="/move"]').click();
      await page.locator(".find[data-live=yes]").waitFor();
    };
    const move = async () => {
      await page.locator("#desk-form button").click();
      await page.waitForURL(/done=moved/);
    };

    await choose("02:00", "night");
    await bookAndOpen(page);
    const booked = await time();
    assert.match(booked, /22:00 – .*02:00[^]*\n4\sh$/);

    await startMove();
    await choose("02:00", "night-move");
    await move();
    assert.equal(await time(), booked);

    await startMove();
    await chooseTime(page, { end_day: "3", to: "10:00" });
    await choose("10:00", "days-move");
    await move();
    assert.match(await time(), /\n60\sh$/);
    await looked(page, how, "days-booked");
    clean(page);

    const desktop = { language: "en", phone: false };
    const admin = await person(desktop);
    await signIn(admin, ADMIN);
    await admin.goto(`/spaces/nights?date=${day(2)}&from=22:00&to=02:00&view=timeline`);
    await looked(admin, desktop, "night-timeline");
    await admin.goto("/admin/spaces/nights?tab=details");
    await admin.fill("[name=time_zone]", "Europe/Istanbul");
    await admin.locator("form:has([name=time_zone]) button.main").click();
    await admin.locator(".alert button").waitFor();
    await looked(admin, desktop, "time-zone");
    await admin.locator(".alert button").click();
    await admin.waitForURL(/done=saved/);
    // Pages name the city while spaces differ in zone.
    await api("PATCH", "/admin/spaces/nights", { token: await token(ADMIN), body: { time_zone: "Europe/Moscow" } });
    clean(admin);
  },
};
