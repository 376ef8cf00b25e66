// "Rooms and desks": the owner's tasks take few clicks from Today, and a room's page is short when it opens.
import assert from "node:assert/strict";
import { ADMIN, api, clean, day, looked, person, signIn, somebody, token } from "../lib.mjs";

const MAX_CLICKS = 6;
const MAX_HEIGHT = 1200;
const EVERY_DAY = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

/** Adds a space with two rooms, and with more desks than one block holds. */
async function addSpace(admin, slug) {
  const rooms = [{ label: "Oak", kind: "room", x: 200, y: 200 }, { label: "Elm", kind: "room", x: 700, y: 200 }];
  const desks = Array.from({ length: 70 }, (_, number) => ({ label: `D-${number + 1}`, x: 100 + (number % 10) * 180, y: 600 + Math.floor(number / 10) * 150 }));
  const halls = [{ name: "Loft", plan: { width: 2000, height: 1800 }, desks: [...rooms, ...desks] }];
  const hours = Object.fromEntries(EVERY_DAY.map((name) => [name, [["09:00", "18:00"]]]));
  const body = { slug, name: `Space ${slug}`, time_zone: "UTC", slot_minutes: 60, opening_hours: hours, halls };
  return (await api("PUT", `/admin/spaces/${slug}`, { token: admin, body })).halls[0].desks;
}

async function signedInOwner(options) {
  const page = await person(options);
  await page.setViewportSize({ width: 1366, height: 800 });
  await signIn(page, ADMIN);
  return page;
}

/** Goes from Today to a space's lists. Returns a function that clicks or otherwise uses a control, and counts that. */
async function fromToday(page, slug) {
  let clicks = 0;
  const click = async (locator, use = (target) => target.click()) => {
    clicks += 1;
    assert.ok(clicks <= MAX_CLICKS, `the task takes more than ${MAX_CLICKS} clicks`);
    await use(locator);
  };

  await page.goto("/admin/today");
  await click(page.locator("nav.sections").getByRole("link", { name: "Rooms and desks" }));
  await page.waitForURL(/\/places$/);

  // The journeys share a cluster, so that link may lead to another space. With one space it leads here.
  await page.goto(`/admin/spaces/${slug}/places`);
  return click;
}

/** Runs axe on a page that a click has opened, once its styles are there. */
async function inspect(page, name) {
  await page.waitForLoadState();
  await looked(page, { language: "en" }, name);
}

export const journeys = {
  async "all rooms are limited to two hours in six clicks from Today"() {
    const admin = await token(ADMIN);
    const rooms = (await addSpace(admin, "two-hours")).filter(({ kind }) => kind === "room");
    const owner = await signedInOwner();

    const click = await fromToday(owner, "two-hours");
    await click(owner.getByRole("link", { name: "Oak" }));
    await owner.locator("#room-rules").waitFor();
    await inspect(owner, "room-settings");
    const height = await owner.evaluate(() => document.documentElement.scrollHeight);
    assert.ok(height <= MAX_HEIGHT, `the page is ${height} px long`);

    await click(owner.locator("#place-length summary"));
    // A list takes one click to open, and one to choose.
    await click(owner.locator("[name=longest]"), (list) => list.focus());
    await click(owner.locator("[name=longest]"), (list) => list.selectOption("120"));
    await click(owner.locator("#place-length").getByRole("button", { name: "Apply to all rooms" }));
    await owner.locator("#place-length summary", { hasText: /to 2\sh.*Own rule/ }).waitFor();

    assert.equal(rooms.length, 2);
    for (const room of rooms) {
      const { rules } = await api("GET", `/admin/desks/${room.id}`, { token: admin });
      assert.deepEqual(rules, { longest_minutes: 120, longest_slots: 2 });
    }

    await owner.click(".to-list");
    await owner.locator("tr", { hasText: /Elm.*to 2\sh/s }).waitFor();
    await inspect(owner, "rooms");
    clean(owner);
  },

  async "a floor is blocked in six clicks from Today, and returned in three"() {
    const admin = await token(ADMIN);
    const [place] = await addSpace(admin, "repairs");
    const member = await token(await somebody());
    const booking = await api("POST", "/bookings", { token: member, body: { desk: place.id, starts_at: `${day(3)}T10:00:00Z` } });
    const blocks = async () => (await api("GET", "/admin/spaces/repairs/blocks", { token: admin })).items;
    const owner = await signedInOwner();

    let click = await fromToday(owner, "repairs");
    await click(owner.getByRole("link", { name: "Floor plans" }));
    await click(owner.getByRole("link", { name: "Take out of service: Loft" }));
    await owner.waitForURL(/hall=/);
    await click(owner.getByLabel("End date"), (field) => field.fill(day(4)));
    await click(owner.getByRole("button", { name: "Take out of service" }));
    await owner.locator(".alert li", { hasText: place.label }).waitFor();
    assert.deepEqual(await blocks(), []);
    await inspect(owner, "floor-bookings");

    await click(owner.getByRole("button", { name: "Cancel the bookings" }));
    await owner.waitForURL(/done=blocked/);
    assert.equal((await blocks()).flatMap(({ desks }) => desks).length, 72);
    assert.equal((await api("GET", `/bookings/${booking.id}`, { token: member })).status, "cancelled");

    click = await fromToday(owner, "repairs");
    await click(owner.getByRole("link", { name: "Floor plans" }));
    await owner.locator("#floors .tag", { hasText: "Out until" }).waitFor();
    await inspect(owner, "floors");
    await click(owner.getByRole("button", { name: "Return to service: Loft" }));
    await owner.locator(".toast", { hasText: "Back in service" }).waitFor();
    assert.deepEqual(await blocks(), []);
    clean(owner);
  },

  async "Back from the bookings in the way shows the form as it was typed"() {
    const [, elm] = await addSpace(await token(ADMIN), "typed");
    await api("POST", "/bookings", { token: await token(await somebody()), body: { desk: elm.id, starts_at: `${day(3)}T10:00:00Z` } });
    const owner = await signedInOwner();
    const ticked = () => owner.locator("[name=desks]:checked").evaluateAll((boxes) => boxes.map(({ value }) => value));
    const ask = async () => {
      await owner.getByRole("button", { name: "Take out of service" }).click();
      await owner.locator(".alert li").waitFor();
    };

    await owner.goto("/admin/spaces/typed/blocks?new=yes");
    await owner.locator(".chip", { hasText: elm.label }).click();
    await owner.getByLabel("End date").fill(day(4));
    await owner.getByLabel("Reason").fill("Paint");
    await ask();
    await owner.goBack();
    await owner.locator(".chip", { hasText: "D-70" }).waitFor();
    assert.deepEqual(await ticked(), [elm.id]);
    assert.equal(await owner.getByLabel("End date").inputValue(), day(4));
    assert.equal(await owner.getByLabel("Reason").inputValue(), "Paint");

    // The browser must not tick the first box of all, because the first box of the question was ticked.
    await ask();
    await owner.getByRole("button", { name: "Cancel the bookings" }).click();
    await owner.waitForURL(/done=blocked/);
    await owner.goBack();
    await owner.locator(".chip", { hasText: "D-70" }).waitFor();
    assert.deepEqual((await ticked()).filter((id) => id !== elm.id), []);
    clean(owner);
  },

  async "a page of desks is selected and taken out of service without scripts"() {
    const admin = await token(ADMIN);
    await addSpace(admin, "selected");
    const owner = await signedInOwner({ scripts: false });

    await owner.goto("/admin/spaces/selected/places?tab=desk");
    await owner.getByLabel("Select all on this page").check();
    await owner.getByRole("button", { name: "Take out of service" }).click();
    await owner.waitForURL(/blocks\?/);
    await owner.getByLabel("End date").fill(day(4));
    await owner.getByRole("button", { name: "Take out of service" }).click();
    await owner.waitForURL(/done=blocked/);

    const { items } = await api("GET", "/admin/spaces/selected/blocks", { token: admin });
    assert.deepEqual(items.map(({ desks }) => desks.length), [16]);
    clean(owner);
  },
};
