// The front desk's Today on a phone, in a space of its own.
import assert from "node:assert/strict";
import { ADMIN, api, clean, looked, person, signIn, token, until } from "../lib.mjs";

const PHONE = { language: "en", phone: true };
const HOUR_MS = 3600 * 1000;

/**
 * Creates a space where it is about noon, and expects these visitors there in three hours.
 * @param {string} slug
 * @param {string[]} names
 */
async function reception(slug, names) {
  const admin = await token(ADMIN);
  const ahead = 12 - new Date().getUTCHours();
  const time_zone = `Etc/GMT${ahead > 0 ? "-" : "+"}${Math.abs(ahead)}`;
  const opening_hours = Object.fromEntries(["mon", "tue", "wed", "thu", "fri", "sat", "sun"].map((name) => [name, "08:00-20:00"]));
  const desks = [1, 2, 3, 4].map((number) => ({ label: `R-${number}`, x: number * 250, y: 200 }));
  const halls = [{ name: "Main", plan: { width: 1250, height: 400 }, desks }];
  const rules = { guests_per_member: 5 };
  await api("PUT", `/admin/spaces/${slug}`, { token: admin, body: { slug, name: "Reception", time_zone, opening_hours, rules, halls } });

  const expected_at = new Date(Date.now() + 3 * HOUR_MS).toISOString();
  for (const name of names) await api("POST", `/spaces/${slug}/visitors`, { token: admin, body: { name, expected_at } });

  // Each guest takes the last free desk, and comes before the visitors.
  const free = (await api("GET", `/spaces/${slug}`, { token: admin })).halls[0].desks;
  const starts_at = new Date((Math.floor(Date.now() / HOUR_MS) + 2) * HOUR_MS).toISOString();
  const bookGuest = (name) => api("POST", "/bookings", { token: admin, body: { desk: free.pop().id, starts_at, guest: { name } } });

  const remove = () => api("DELETE", `/admin/spaces/${slug}`, { token: admin, body: { cancel_bookings: true } });
  return { bookGuest, remove };
}

/**
 * Opens Today on a phone.
 * @param {string} slug
 * @param {boolean} scripts
 */
async function open(slug, scripts) {
  const page = await person({ ...PHONE, scripts });
  await signIn(page, ADMIN);
  await page.goto(`/admin/today?space=${slug}`);
  return page;
}

const row = (page, name) => page.locator("#today-rows li", { hasText: name });
const tab = (page, name) => page.locator("#today-tabs").getByRole("link", { name });

export const alone = {
  async "the front desk works on a phone while others change the day"() {
    const names = Array.from({ length: 20 }, (_, number) => `Visitor ${number + 10}`);
    const space = await reception("reception", names);
    const page = await open("reception", true);
    await page.locator("[data-live=yes]").waitFor();
    const sixth = await page.locator("#today-rows li").nth(5).boundingBox();
    assert.ok(sixth.y + sixth.height < (await page.locator(".about").boundingBox()).y, "six people are on the first screen");
    await looked(page, PHONE, "today-list");

    // An update leaves a form that is half filled in.
    await page.click("#today-add > summary");
    await page.fill("[name='guest/name']", "Walter");
    await space.bookGuest("Visitor Early");
    await tab(page, "Expected 21").waitFor();
    await page.keyboard.type(" Walk-in");
    await looked(page, PHONE, "today-add", "#today-rows");
    await page.getByRole("button", { name: "Seat guest" }).click();
    await page.locator(".toast", { hasText: "Walter Walk-in is seated" }).getByRole("button", { name: "Undo" }).waitFor();

    // A search finds him in another tab, and an update leaves the search, his open row and the focus.
    await page.fill("#today-search [name=q]", "walt");
    await row(page, "Walter").locator("summary").first().click();
    await space.bookGuest("Walt Second");
    await row(page, "Walt Second").waitFor();
    assert.ok(await row(page, "Walter").getByRole("link", { name: "Booking" }).isVisible());
    assert.match(await page.locator("summary:focus").innerText(), /Walter/);
    assert.equal(await page.innerText("#today-tabs [aria-current]"), "Expected 1");

    // A newcomer at the top of the list does not move the button that is being pressed.
    await page.fill("#today-search [name=q]", "visitor");
    await tab(page, "Expected 21").waitFor();
    const button = row(page, "Visitor 22").getByRole("button");
    await button.evaluate((element) => element.scrollIntoView({ block: "center" }));
    await button.hover();
    const place = await page.evaluate(() => scrollY);
    await page.mouse.down();
    await Promise.all([page.waitForResponse(/day\.json/).then((response) => response.finished()), space.bookGuest("Visitor First")]);
    await page.waitForTimeout(500);
    assert.equal(await row(page, "Visitor First").count(), 0);
    await page.mouse.up();
    await page.locator(".toast", { hasText: "Visitor 22 checked in" }).waitFor();
    assert.ok(place > 0);
    await until(async () => (await page.evaluate(() => scrollY)) === place, "the list keeps its place");
    assert.equal(await page.inputValue("#today-search [name=q]"), "visitor");

    await page.click(".manage-menu summary");
    await looked(page, PHONE, "today-menu");
    await page.keyboard.press("Escape");
    assert.ok(await page.locator(".sections").isHidden());
    clean(page);
    await space.remove();
  },

  async "the front desk works on a phone without scripts"() {
    const space = await reception("reception-plain", ["Ann Lee", "Bob Ray"]);
    const page = await open("reception-plain", false);
    await page.getByRole("button", { name: "Check in: Ann Lee" }).click();
    await tab(page, "Arrived 1").click();
    await row(page, "Ann Lee").waitFor();

    await page.fill("#today-search [name=q]", "bob");
    await page.keyboard.press("Enter");
    await row(page, "Bob Ray").waitFor();
    assert.equal(await page.innerText("#today-tabs [aria-current]"), "Arrived 0");

    await page.click("#today-day > summary");
    await page.getByRole("link", { name: "Tomorrow" }).click();
    await page.getByRole("heading", { level: 1, name: "Tomorrow" }).waitFor();
    await page.click(".manage-menu summary");
    await page.locator(".sections").getByRole("link", { name: "Bookings" }).click();
    await page.locator(".entry-tabs").getByRole("link", { name: "Requests" }).click();
    await page.waitForURL(/\/admin\/requests/);
    await space.remove();
  },
};
