// Terms before the button, the bookings that an edit affects, and input that outlives its session.
import assert from "node:assert/strict";
import { ADMIN, api, bookAndOpen, clean, day, person, pictured, register, signIn, token, until } from "../lib.mjs";

const daily = Object.fromEntries(["mon", "tue", "wed", "thu", "fri", "sat", "sun"].map((name) => [name, [["08:00", "20:00"]]]));

async function makeSpace(slug, rules) {
  const desks = [{ label: "T-1", x: 150, y: 100 }, { label: "T-2", x: 400, y: 100 }];
  const halls = [{ name: "Hall", plan: { width: 600, height: 300 }, desks }];
  const body = { slug, name: `Space ${slug}`, time_zone: "UTC", opening_hours: daily, rules, halls };
  await api("PUT", `/admin/spaces/${slug}`, { token: await token(ADMIN), body });
}

async function pick(page, slug, ahead) {
  await page.goto(`/spaces/${slug}?date=${day(ahead)}&from=10:00&to=12:00`);
  await page.locator("a.desk.free").first().click();
}

export const journeys = {
  "reads the cancellation deadline on the plan, and is told when the desk's day is closed": async () => {
    await makeSpace("terms", { cancel_notice_minutes: 3 * 1440 });
    const page = await person({ phone: true });
    await register(page);
    await pick(page, "terms", 2);
    assert.match(await page.innerText("#desk-form"), /won't be able to cancel/);
    await pictured(page, "terms-binding", false);
    await pick(page, "terms", 6);
    assert.match(await page.innerText("#desk-form"), /^You can cancel or change a booking up to[^.]*\.\s*Book/);
    await bookAndOpen(page);

    const staff = await person();
    await signIn(staff, ADMIN);
    // From Today, a holiday takes six clicks even among several spaces, and with a booking on it.
    await staff.goto("/admin/today");
    await staff.locator(".sections").getByRole("link", { name: "Space" }).click();
    await staff.locator(".page-head").getByRole("link", { name: "Space terms" }).click();
    await staff.waitForURL("**/admin/spaces/terms");
    await staff.click("#add-holiday summary");
    await staff.locator("#add-holiday").getByLabel("First day").fill(day(6));
    await staff.locator("#add-holiday").getByLabel("Name").fill("Painting");
    await staff.click("#add-holiday button.main");
    await staff.locator("#affected li", { hasText: "T-1" }).waitFor();
    await pictured(staff, "terms-affected");
    await staff.getByRole("button", { name: "Save and keep the bookings" }).click();
    await staff.locator("#holidays summary", { hasText: /Painting.*1 still booked/ }).waitFor();
    await page.reload();
    assert.match(await page.innerText("main"), /Closed at this time/);
    await pictured(page, "terms-closed");
    clean(page);
    clean(staff);
  },

  "gives the week a break by keyboard, with and without scripts": async () => {
    for (const scripts of [true, false]) {
      const slug = scripts ? "breaks" : "breaks-plain";
      await makeSpace(slug, {});
      const staff = await person({ scripts });
      await signIn(staff, ADMIN);
      await staff.goto(`/admin/spaces/${slug}`);

      await staff.getByRole("switch", { name: "Sunday" }).press("Space");
      await staff.getByRole("group", { name: "Monday" }).getByRole("button", { name: "Break" }).press("Enter");
      await staff.locator("#unsaved").waitFor();
      await staff.getByRole("button", { name: "Copy Monday" }).press("Enter");
      await staff.getByRole("group", { name: "Friday" }).getByRole("button", { name: "Remove the break" }).waitFor();
      await staff.getByRole("button", { name: "Save hours" }).press("Enter");
      await staff.waitForURL(/done=saved/);

      const { opening_hours: hours } = await api("GET", `/spaces/${slug}`, { token: await token(ADMIN) });
      assert.deepEqual([hours.fri.length, hours.sat.length, hours.sun.length], [2, 1, 0]);
      clean(staff);
    }
  },

  "sees whose booking an edit of the floor plan affects, and saves it": async () => {
    await makeSpace("edited", {});
    const page = await person();
    await register(page);
    await pick(page, "edited", 3);
    await bookAndOpen(page);

    const staff = await person();
    await signIn(staff, ADMIN);
    await staff.goto("/admin/spaces/edited/halls/Hall");
    await staff.locator("#canvas .desk", { hasText: "T-1" }).click();
    await staff.keyboard.press("Delete");
    await staff.click("[data-act=save]");
    await staff.locator("#editor-trouble", { hasText: /T-1.*Out of service/ }).waitFor();
    await pictured(staff, "terms-editor");
    await staff.click("#editor-confirm button");
    await until(async () => (await staff.innerText("#editor-state")) === "", "it is saved");
    await page.reload();
    assert.match(await page.innerText("main"), /Out of service/);
    clean(staff);
  },

  "sends a form again after its session has ended": async () => {
    const page = await person({ phone: true });
    const account = await register(page);
    await page.goto("/profile");
    await page.fill("[name=display_name]", "Kept Name");
    await api("DELETE", "/sessions", { token: await token(account) });
    await page.locator('form[action="/profile/name"] button').click();
    await page.locator("#kept-input").waitFor();
    await pictured(page, "kept-input");
    await signIn(await page.context().newPage(), account);
    await page.locator("#kept-input button").click();
    await page.locator("#kept-input", { hasText: "You are now signed in" }).locator("button").click();
    await page.waitForURL(/done=name/);
    assert.equal(await page.inputValue("[name=display_name]"), "Kept Name");
  },
};
