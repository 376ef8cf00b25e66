// What is typed into the booking sheet is what it holds and books.
import assert from "node:assert/strict";
import { ADMIN, api, clean, day, looked, person, register, sheetSettled, signIn, token } from "../lib.mjs";

const WEEK = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

/** Runs a journey in a space of its own, where members may bring guests. */
async function inSpace(slug, walk) {
  const opening_hours = Object.fromEntries(WEEK.map((name) => [name, [["08:00", "20:00"]]]));
  const halls = [{ name: "Hall", plan: { width: 600, height: 300 }, desks: [{ label: "Y-1", x: 150, y: 100 }] }];
  const body = { slug, name: slug, time_zone: "Europe/Moscow", opening_hours, rules: { guests_per_member: 5 }, halls };
  await api("PUT", `/admin/spaces/${slug}`, { token: await token(ADMIN), body });

  await walk();
  await api("DELETE", `/admin/spaces/${slug}`, { token: await token(ADMIN), body: { cancel_bookings: true } });
}

/** The names of the guests who are booked in a space, in order of time. A member's own booking has none. */
async function guestsIn(slug) {
  const { items } = await api("GET", `/admin/bookings?space=${slug}&order=start`, { token: await token(ADMIN) });
  return items.map((booking) => booking.guest?.name);
}

/** Whether the day is the first part of a date field. That depends on the browser's own language. */
async function isDayFirst(page) {
  await page.setContent('<input type="date" value="2026-03-10">');
  await page.press("input", "ArrowUp");
  return (await page.inputValue("input")) === "2026-03-11";
}

/** Makes every rule with `:has()` invalid, as it is in Firefox 115 and Chrome 100. */
async function withoutHas(page) {
  // A service worker would answer with the styles that it has kept.
  await page.addInitScript("delete Navigator.prototype.serviceWorker");
  await page.route(/\.css(\?|$)/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replaceAll(":has(", ":unknown(") });
  });
}

export const journeys = {
  "a day of two digits survives the answer to its first": () =>
    inSpace("two-digits", async () => {
      const page = await person();
      const dayFirst = await isDayFirst(page);
      await register(page);
      await page.goto(`/spaces/two-digits/book?date=${day(1)}`);
      await sheetSettled(page);
      await page.focus("#sheet [name=date]");
      if (!dayFirst) await page.keyboard.press("ArrowRight");

      // The first digit names the 1st, which has passed on most days. The attribute holds the date that the node has answered for.
      const month = day(1).slice(0, 8);
      await page.keyboard.press("1");
      await page.locator(`#sheet [name=date][value="${month}01"]`).waitFor();
      await sheetSettled(page);
      await page.keyboard.press("5");
      await sheetSettled(page);

      assert.equal(await page.inputValue("#sheet [name=date]"), `${month}15`);
      clean(page);
    }),

  "without :has(), a guest's name can be typed only where it books for the guest": () =>
    inSpace("no-has", async () => {
      const visitors = [
        { name: "Guest of a member", path: "/spaces", scripts: true, enter: register },
        { name: "Guest without scripts", path: "/spaces", scripts: false, enter: register },
        { name: "Guest of staff", path: "/admin/spaces", scripts: true, enter: (page) => signIn(page, ADMIN) },
      ];
      for (const [number, { name, path, scripts, enter }] of visitors.entries()) {
        const page = await person({ scripts });
        await withoutHas(page);
        await enter(page);
        await page.goto(`${path}/no-has/book?date=${day(2 + number)}`);
        const field = page.locator('#sheet [name="guest/name"]');
        if (scripts) await sheetSettled(page);
        assert.ok(await field.isHidden(), `${name}: the name would be ignored`);

        await page.selectOption("#sheet [name=for]", "guest");
        if (!scripts) {
          assert.ok(await field.isHidden(), "with :has(), the choice alone would show the field");
          await page.getByRole("button", { name: "Check availability" }).click();
        }
        await field.fill(name);
        await page.click("#sheet-book");
        await page.waitForURL(/done=/);
        clean(page);
      }
      assert.deepEqual(await guestsIn("no-has"), visitors.map(({ name }) => name));
    }),

  "a new member asks for the verification email, and their guest stays": () =>
    inSpace("new-host", async () => {
      const page = await person();
      await register(page);
      await page.goto(`/spaces/new-host/guest?date=${day(2)}`);
      await sheetSettled(page);
      await page.fill('#sheet [name="guest/name"]', "Gleb");
      await page.getByRole("button", { name: "Send verification email" }).press("Enter");

      await page.locator("#sheet [role=alert]:focus", { hasText: "no link will arrive" }).waitFor();
      await looked(page, { language: "en", phone: false }, "sheet-verify");
      await page.click("#sheet-book");
      await page.waitForURL(/done=/);
      assert.deepEqual(await guestsIn("new-host"), ["Gleb"]);
      clean(page);
    }),
};
