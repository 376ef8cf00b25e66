// More than one desk at one time: waiting for a desk, several at once, one again and again.
import assert from "node:assert/strict";
import { api, clean, day, person, plan, register, sheetSettled, shown, somebody, taken, token, until } from "../lib.mjs";
import { inBoth, languages } from "../words.mjs";

const number = (language) => languages.indexOf(language);
const press = (page, action) => page.locator(`main form[action$="${action}"] button:not(.vh):not([name=apply])`).first().click();

export const journeys = {
  ...inBoth("waits for a taken desk, and gets it the moment it is free", async (language) => {
    const date = day(12 + number(language));
    const other = await somebody();
    const booking = await taken(other, "A-01", date);
    const page = await person({ language });
    await register(page);
    await page.goto(plan(date));
    await page.locator(`#${booking.desk}`).click();
    await page.locator("#desk-wait").click();
    await page.waitForURL(/\/wait\?/);
    await press(page, "/waitlist");
    await page.waitForURL(/\/waitlist\?done=joined/);
    assert.equal(await page.locator(".booking").count(), 1);
    await api("POST", `/bookings/${booking.id}/cancel`, { token: await token(other) });
    await page.goto("/waitlist");
    assert.equal(await page.locator(".booking").count(), 0, "the list is done with it");
    await page.goto("/bookings");
    assert.match(await page.locator(".booking").innerText(), /A-01/);
    clean(page);
  }),

  ...inBoth("has a desk held, and takes it, without scripts", async (language) => {
    const date = day(16 + number(language));
    const other = await somebody();
    const booking = await taken(other, "A-02", date);
    const page = await person({ language, scripts: false });
    await register(page);
    await page.goto(`${plan(date)}&view=table`);
    await page.locator(`#${booking.desk} a.wait`).click();
    await page.locator("[name=how][value=hold]").check();
    await press(page, "/waitlist");
    await api("POST", `/bookings/${booking.id}/cancel`, { token: await token(other) });
    await page.goto("/waitlist");
    assert.equal(await page.locator(".booking.now").count(), 1, "it is held");
    await page.goto("/bookings");
    await press(page, "/confirm");
    assert.match(shown(page), /^\/bookings\/bkg_/);
    assert.equal(await page.locator("main h1").first().innerText(), "A-02");
    await page.goto("/waitlist");
    assert.equal(await page.locator(".booking").count(), 0);
    clean(page);
  }),

  async "waits no longer, and is told where nothing need be waited for"() {
    const date = day(18);
    const booking = await taken(await somebody(), "A-03", date);
    const page = await person({ scripts: false });
    await register(page);
    const wait = (desk) => `/spaces/nevsky/wait?${new URLSearchParams({ desk, starts_at: `${date}T10:00:00+03:00`, ends_at: `${date}T12:00:00+03:00` })}`;
    await page.goto(wait(booking.desk));
    await press(page, "/waitlist");
    await press(page, "/leave");
    assert.match(page.url(), /done=left/);
    // Any desk of a hall that has free ones: it is offered instead.
    await page.goto(`/spaces/nevsky/wait?date=${date}&from=10:00&to=12:00`);
    await press(page, "/waitlist");
    assert.match(await page.innerText("#sheet .alert"), /^A desk is available/);
    await page.click("#sheet-book");
    assert.match(page.url(), /done=booked/);
    clean(page);
  },

  async "whoever loses a desk can wait for it"() {
    const date = day(19);
    const page = await person();
    await register(page);
    await page.goto(plan(date));
    const desk = page.locator("a.desk.free", { hasText: "A-04" });
    await desk.click();
    // Somebody else is quicker, while the form is on its way.
    const other = await somebody();
    const overtake = async (route) => {
      await taken(other, "A-04", date);
      await route.continue();
    };
    await page.route("**/bookings", overtake, { times: 1 });
    await page.locator("#desk-form button").click();
    await page.click("dialog[open] #sheet-wait summary");
    await page.click("#sheet [name=wait]");
    await page.locator(".toast").waitFor();
    assert.match(page.url(), /\/spaces\/nevsky\?.*done=joined/);
    await page.goto("/waitlist");
    assert.match(await page.innerText(".booking"), /10:00.*12:00[^]*A-04/);
    clean(page);
  },

  ...inBoth("books desks near each other for several people", async (language) => {
    const date = day(20 + number(language));
    const [friend] = await somebody();
    const page = await person({ language, scripts: language === "en" });
    await register(page);
    await page.goto(`${plan(date)}&view=table`);
    await page.locator('.ways a[href*="/together?"]').click();
    await page.fill("[name=seats]", "3");
    await page.locator(".filter button").click();
    await page.locator('.booking button[name=desk]').first().click();
    assert.equal(await page.locator(".seat").count(), 3);
    const emails = page.locator(".seat [name=email]");
    await emails.nth(1).fill(friend);
    await emails.nth(2).fill("nobody-at-all@example.com");
    await press(page, "/groups");
    await page.locator(".seat .wrong").waitFor();
    assert.equal(await page.locator(".seat .wrong").count(), 1, "only the stranger is in the way");
    assert.equal(await emails.nth(1).inputValue(), friend, "what was typed stays");
    await emails.nth(2).fill((await somebody())[0]);
    await press(page, "/groups");
    await page.waitForURL(/\/groups\/grp_.*done=booked/);
    assert.equal(await page.locator(".booking").count(), 3);
    await page.goto("/bookings");
    assert.equal(await page.locator(".booking").count(), 1, "each has their own");
    await page.locator(".booking h2 a").click();
    await page.locator('a[href^="/groups/"]').click();
    await press(page, "/cancel");
    await page.waitForURL(/done=cancelled/);
    assert.equal(await page.locator(".booking.gone").count(), 3);
    clean(page);
  }),

  ...inBoth("books a desk every week, but for a date that is taken", async (language) => {
    const first = 8 + number(language);
    const label = `A-${10 + number(language)}`;
    await taken(await somebody(), label, day(first + 7));
    const scripts = language === "ru";
    const page = await person({ language, scripts });
    await register(page);
    await page.goto(`${plan(day(first))}&view=table`);
    await page.locator("table.desks tr", { hasText: label }).locator("a.button").click();
    await page.selectOption("#sheet [name=every]", "week");
    await page.fill("#sheet [name=until]", day(first + 21));
    // Without scripts, the first press only shows which date would be skipped.
    if (scripts) await sheetSettled(page);
    else await page.click("#sheet-book");
    assert.match(await page.innerText(".skipped"), new RegExp(` ${Number(day(first + 7).slice(8))}\\s.*${label}`));
    await page.click("#sheet-book");
    if (scripts) await page.click('.toast a[href^="/series/"]');
    await page.waitForURL(/\/series\/srs_/);
    assert.equal(await page.locator(".booking").count(), 3);
    // One of them is cancelled, then those from the last on, then the rest.
    await page.locator('.booking form[action$="/cancel"] button').first().click();
    await page.waitForURL(/\/bookings\/.*done=cancelled/);
    await page.goto("/bookings");
    assert.equal(await page.locator(".booking").count(), 1, "a series is one line");
    assert.equal(await page.locator(".bookings .more").count(), 1);
    await page.locator(".bookings .more a").click();
    await page.locator(".booking h2 a").last().click();
    await page.click("#booking-more summary");
    await page.locator('.ticket form[action^="/series/"] button').click();
    await page.waitForURL(/\/series\/.*done=cancelled/);
    assert.equal(await page.locator(".booking.gone").count(), 2);
    await page.locator('.actions form[action^="/series/"] button').click();
    await until(async () => (await page.locator(".booking.gone").count()) === 3, "all of it is cancelled");
    clean(page);
  }),
};
