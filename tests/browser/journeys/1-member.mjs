// A member's days.
import assert from "node:assert/strict";
import { ADMIN, api, bookAndOpen, bookedOnPlan, chooseTime, clean, day, person, plan, register, shown, signIn, somebody, taken, token, until, withinTheHour } from "../lib.mjs";
import { inBoth } from "../words.mjs";

const heading = (page) => page.locator("main h1").first().innerText();
const days = { en: 3, ru: 4 };

/** Makes a space in which Home has a desk to offer for today, at any hour. */
async function openAllDay(slug) {
  const opening_hours = Object.fromEntries(["mon", "tue", "wed", "thu", "fri", "sat", "sun"].map((name) => [name, [["00:00", "24:00"]]]));
  const halls = [{ name: "Hall", plan: { width: 600, height: 300 }, desks: [{ label: "T-1", x: 150, y: 100 }] }];
  const body = { slug, name: `Space ${slug}`, time_zone: "UTC", opening_hours, rules: { book_running_slot: true }, halls };
  await api("PUT", `/admin/spaces/${slug}`, { token: await token(ADMIN), body });
  return slug;
}

async function filterBy(page, feature) {
  await page.click("#filter-fold summary");
  await page.locator("#filter-fold .chip", { hasText: feature }).click();
  await page.click("#filter-fold button.main");
}

export const journeys = {
  ...inBoth("registers, and books in two clicks from the start page", async (language, say) => {
    const page = await person({ language });
    await register(page);
    assert.equal(shown(page), "/");
    await withinTheHour();
    await page.goto(`/?space=${await openAllDay(`always-${language}`)}`);
    await page.locator("#offer").click();
    await page.locator("#sheet-book").click();
    await page.waitForURL(/\/bookings\/bkg_/);
    assert.ok((await page.innerText(".banner.done")).includes(say.yours));
    await page.goto("/bookings");
    assert.equal(await page.locator(".booking").count(), 1);
    clean(page);
  }),

  ...inBoth("picks on the plan, moves, cancels, takes back", async (language, say) => {
    const page = await person({ language });
    await register(page);
    await page.goto(plan(day(days[language])));
    await page.locator("a.desk.free").nth(2).click();
    const label = await page.innerText("#desk-label");
    await page.locator("#desk-form button").click();
    assert.ok((await bookedOnPlan(page)).includes(`${say.booked} ${label}`));
    assert.equal(await page.locator("a.desk.mine .label").textContent(), label);
    await page.locator("#find-note .own a").click();
    await page.waitForURL(/\/bookings\/bkg_/);
    assert.equal(await heading(page), label);
    const first = shown(page);

    await page.locator('.ticket a[href$="/move"]').click();
    await page.locator(".find-note.moving").waitFor();
    await page.waitForLoadState();
    assert.equal(await page.locator("a.desk.mine[href]", { hasText: label }).count(), 1, "its own desk is one's own, and can be had");
    await page.locator("a.desk.free").nth(9).click();
    const other = await page.innerText("#desk-label");
    await page.locator("#desk-form button").click();
    await page.waitForURL(/done=moved/);
    assert.equal(shown(page), first, "it is the same booking");
    assert.equal(await heading(page), other);
    assert.ok((await page.innerText(".banner.done")).includes(say.moved));

    await page.locator('.ticket form[action$="/cancel"] button').click();
    await page.waitForURL(/done=cancelled/);
    assert.ok((await page.innerText(".banner.done")).includes(say.cancelled));
    await page.locator(".banner.done button").click();
    await page.waitForURL(/done=back/);
    assert.ok((await page.innerText(".banner.done")).includes(say.back));
    assert.equal(shown(page), first);
    await page.goto("/bookings?show=cancelled");
    assert.equal(await page.locator(".booking.gone").count(), 0);
    clean(page);
  }),

  ...inBoth("books and cancels without scripts", async (language, say) => {
    const page = await person({ language, scripts: false });
    await register(page);
    await page.goto(plan(day(days[language] + 30)));
    await page.locator("a.desk.free").first().click({ position: { x: 8, y: 30 } });
    await page.locator("#sheet-book").click();
    assert.ok((await page.innerText(".banner.done")).includes(say.yours));
    await page.locator('.ticket form[action$="/cancel"] button').click();
    assert.ok((await page.innerText(".banner.done")).includes(say.cancelled));
    await page.locator(".banner.done button").click();
    assert.ok((await page.innerText(".banner.done")).includes(say.back));
    // The table and the calendar too.
    await page.goto(`${plan(day(days[language] + 32))}&view=table`);
    await page.locator("table.desks a.button").first().click();
    assert.equal(await page.locator("#sheet-book").count(), 1);
    await page.goto(`${plan(day(days[language] + 32))}&view=timeline`);
    await page.locator("#new-booking").click();
    await page.locator("#sheet-book").click();
    await page.locator(".agenda .entry.mine").waitFor();
  }),

  async "a form that is no longer good keeps what was typed"() {
    const page = await person();
    await register(page);
    await page.goto("/profile");
    const name = page.locator('form[data-send] input[name="display_name"]');
    await name.fill("Typed with care");
    await name.evaluate((field) => (field.form.elements.form.value = "another session's"));
    await name.press("Enter");
    await page.locator("#kept-input button").click();
    await page.waitForURL(/done=name/);
    assert.equal(await name.inputValue(), "Typed with care");
  },

  async "filters by feature and zone"() {
    const page = await person();
    await page.goto(plan(day(37)));
    const offered = page.locator("a.desk[href]:not([aria-disabled])");
    const all = await offered.count();
    await filterBy(page, "Standing desk");
    await until(async () => /of 8 available/.test(await page.innerText("#summary")), "the summary counts standing desks");
    assert.equal(await offered.count(), 8);
    assert.ok(all > 8);
    await offered.first().click();
    assert.ok(await page.locator("#desk").isVisible());
    await page.locator("a.desk[aria-disabled]").first().click({ force: true });
    assert.ok(await page.locator("#desk").isHidden(), "what the filter leaves out cannot be picked");
    assert.ok(page.url().includes("feature=standing"), "the address keeps the filter");
    await page.reload();
    assert.equal(await offered.count(), 8);
    clean(page);
  },

  async "what is chosen on the plan goes along to the next day, and through signing in"() {
    const page = await person();
    await page.goto(plan(day(50)));
    await chooseTime(page, { from: "14:00", to: "18:00" });
    await filterBy(page, "Standing desk");
    const chosen = { date: day(51), from: "14:00", to: "18:00", feature: "standing" };
    await page.locator(".day-strip > [aria-current] + a").click();
    await page.waitForURL(({ searchParams }) => searchParams.get("date") === day(51));
    assert.deepEqual(Object.fromEntries(new URL(page.url()).searchParams), chosen);
    await chooseTime(page, { to: "17:00" });
    await page.locator(".about a", { hasText: "Sign in" }).click();
    const here = await page.locator("main [name=next]").inputValue();
    assert.deepEqual(Object.fromEntries(new URL(here, page.url()).searchParams), { ...chosen, to: "17:00" });
    clean(page);
  },

  async "the button names the time that it books, also when that changes"() {
    const date = day(48);
    const other = await somebody();
    const { desk } = await taken(other, "A-05", date, "10:00", "14:00");
    await taken(other, "A-05", date, "16:00", "18:00");
    const page = await person();
    await register(page);
    await page.goto(plan(date, "14:00", "18:00"));
    await page.locator(".find[data-live=yes]").waitFor();
    await page.locator(`#${desk}`).click();
    const when = page.locator("#desk-when");
    assert.match(await when.innerText(), /, 14:00.*16:00$/);
    await taken(await somebody(), "A-05", date, "14:00", "15:00");
    await when.filter({ hasText: /, 15:00.*16:00$/ }).waitFor();
    assert.match(await page.locator(".note").innerText(), /^A-05: Partly available, .*, 15:00.*16:00$/);
    await bookAndOpen(page);
    assert.match(await page.locator(".facts strong").first().innerText(), /15:00.*16:00( \(Moscow\))?$/);
    clean(page);
  },

  async "what becomes free can be had in the table and hour by hour too"() {
    const date = day(49);
    const other = await somebody();
    const { id, desk } = await taken(other, "A-06", date);
    const [table, hours] = [await person(), await person()];
    await table.goto(`${plan(date)}&view=table`);
    await hours.goto(`${plan(date)}&view=timeline`);
    for (const page of [table, hours]) await page.locator(".find[data-live=yes]").waitFor();
    const way = table.locator(`#${desk} td:last-child a`);
    const free = hours.locator("#grid .entry.taken");
    const stands = async (kind, count) => {
      await until(async () => (await way.getAttribute("class")) === kind, `the table offers: ${kind}`);
      await until(async () => (await free.count()) === count, `the calendar has ${count} bookings`);
    };
    await free.first().waitFor();
    const all = await free.count();
    await stands("wait", all);
    await api("POST", `/bookings/${id}/cancel`, { token: await token(other) });
    await stands("button small", all - 1);
    await taken(other, "A-06", date);
    await stands("wait", all);
    for (const page of [table, hours]) clean(page);
  },

  async "keeps name, password and sessions"() {
    const page = await person();
    const [email] = await register(page);
    await page.goto("/profile");
    await page.fill("[name=display_name]", "Vera");
    await page.locator('form[action="/profile/name"] button').click();
    await page.waitForURL(/done=name/);
    await page.goto("/");
    assert.equal(await heading(page), "Hello, Vera");
    await page.goto("/profile");
    await page.fill("[name=current_password]", "not this one");
    await page.fill("[name=new_password]", "another few words");
    await page.locator('form[action="/profile/password"] button').click();
    await page.locator(".alert").waitFor();
    await page.fill("[name=current_password]", "a few unrelated words");
    await page.fill("[name=new_password]", "another few words");
    await page.locator('form[action="/profile/password"] button').click();
    await page.waitForURL(/done=password/);
    await page.locator('form[action="/sign-out"] button').click();
    await page.waitForURL((url) => url.pathname === "/");
    await signIn(page, [email, "another few words"]);
    clean(page);
  },
};
