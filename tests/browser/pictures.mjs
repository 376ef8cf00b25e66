// Takes the pictures of docs/pictures from the example space. scripts/pictures runs it.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { ADMIN, MEMBER, addLargeExample, api, clean, day, person, plan, prepare, signIn, somebody, token, travel } from "./lib.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** The next Tuesday that is at least two days away, so that the pictures show a working day. */
const ahead = [2, 3, 4, 5, 6, 7, 8].find((days) => new Date(day(days)).getUTCDay() === 2) ?? 2;

/**
 * @param {string} desk
 * @param {number} from hour
 * @param {number} to hour
 */
function booking(desk, from, to) {
  const at = (/** @type {number} */ hour) => `${day(ahead)}T${hour}:00:00+03:00`;
  return { desk, starts_at: at(from), ends_at: at(to) };
}

/** @param {number} months from this one */
function firstOfMonth(months) {
  const now = new Date();
  return new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() + months, 1));
}

/** @param {Date} date */
const dateOf = (date) => date.toISOString().slice(0, 10);

/**
 * Gives a member of the large example a desk, and a later change of plan.
 * @returns {Promise<string>} the path of their page
 */
async function memberWithPlans() {
  const admin = await token(ADMIN);
  const email = "farid.fischer@foundry.example";
  const [hall] = (await api("GET", "/spaces/foundry", { token: admin })).halls;
  await api("PATCH", `/admin/desks/${hall.desks[0].id}`, { token: admin, body: { assigned_to: email } });
  const { id } = await api("PATCH", `/admin/users/${email}`, { token: admin, body: { plan: "Unlimited", plan_from: dateOf(firstOfMonth(4)) } });
  return `/admin/users/${id}`;
}

/**
 * @param {Page} page
 * @param {string} member the path of their page
 * @param {string} suffix
 */
async function reviewPause(page, member, suffix) {
  await page.goto(member);
  await save(page, `member${suffix}`);

  await page.goto(`${member}/membership/pause`);
  await page.fill("main [name=until]", dateOf(new Date(firstOfMonth(3).getTime() - 1)));
  await page.click(".terms-form button.main");
  await page.locator("#review").waitFor();
  await save(page, `review${suffix}`);
}

/**
 * Books a third of the first hall's desks.
 * @returns {Promise<string>} the hall's id
 */
async function fill() {
  const member = await token(MEMBER);
  const [hall] = (await api("GET", "/spaces/nevsky", { token: member })).halls;
  const desks = hall.desks.map((/** @type {{ id: string }} */ desk) => desk.id);
  for (let at = 0; at < desks.length; at += 3) {
    const body = booking(desks[at], 10 + Math.floor((at % 7) / 5), 12 + (at % 7));
    await api("POST", "/bookings", { token: await token(await somebody()), body });
  }
  return hall.id;
}

/**
 * @param {Page} page
 * @param {string} name
 */
async function save(page, name) {
  await page.evaluate("document.fonts.ready");
  clean(page);
  assert.ok((await page.request.get(page.url())).ok(), `${name} shows an error`);
  // Playwright's own screenshots are PNG or JPEG.
  const session = await page.context().newCDPSession(page);
  const { data } = await session.send("Page.captureScreenshot", { format: "webp", quality: 85 });
  writeFileSync(`docs/pictures/${name}.webp`, Buffer.from(data, "base64"));
}

/** @param {Page} page */
async function pickDesk(page) {
  await page.goto(plan(day(ahead)));
  await page.locator("a.desk.free").nth(5).click();
  await page.locator("#desk-form button").waitFor();
}

/** @param {Page} page */
const settled = (page) => page.locator("#sheet[data-current]:not([aria-busy])").waitFor();

/**
 * Opens the sheet over the large example's calendar, and fills in a weekly meeting with three people.
 * @param {Page} page
 * @param {string} title
 */
async function planMeeting(page, title) {
  await page.goto(`/spaces/foundry/calendar?date=${day(ahead)}`);
  await page.locator("#grid .entry").first().waitFor();
  await page.click("#new-booking");
  await settled(page);
  await page.selectOption("#sheet [name=starts_at]", "12:00");
  await settled(page);

  // The rooms that are free come before the group of those that are not.
  const room = await page.locator("#sheet [name=desk] > option", { hasNotText: "Anvil" }).first().getAttribute("value");
  await page.selectOption("#sheet [name=desk]", room);
  await page.fill("#sheet [name=title]", title);
  await page.selectOption("#sheet [name=every]", "week");
  for (const name of ["Anna Adams", "Jonas Weber"]) {
    await page.fill("#sheet [name=attendees]", name);
    await page.getByRole("option", { name }).first().click();
  }
  await page.fill("#sheet [name=attendees]", "kim@example.org");
  await page.keyboard.press("Enter");
  await page.locator(".person-chip strong").nth(2).waitFor();
  await settled(page);
  await page.locator("#sheet [name=attendees]").blur();
}

const { error } = await travel("pictures", async () => {
  // It comes before anybody registers, because in a cluster in use it closes no month.
  await addLargeExample();
  await prepare();
  const hall = await fill();
  for (const [language, suffix] of [["en", ""], ["ru", ".ru"]]) {
    const page = await person({ language });
    await page.setViewportSize({ width: 1280, height: 960 });
    await signIn(page);
    await pickDesk(page);
    await save(page, `plan${suffix}`);
    await page.setViewportSize({ width: 1280, height: 640 });
    await page.goto("/bookings");
    await save(page, `bookings${suffix}`);

    const admin = await person({ language });
    await admin.setViewportSize({ width: 1280, height: 960 });
    await signIn(admin, ADMIN);
    await admin.goto(`/admin/spaces/nevsky/halls/${hall}`);
    await save(admin, `editor${suffix}`);

    const phone = await person({ language, phone: true, dark: true });
    await phone.setViewportSize({ width: 390, height: 844 });
    await signIn(phone);
    await pickDesk(phone);
    await save(phone, `phone${suffix}`);
  }

  const member = await memberWithPlans();
  for (const [language, suffix] of [["en", ""], ["ru", ".ru"]]) {
    const admin = await person({ language });
    await admin.setViewportSize({ width: 1366, height: 800 });
    await signIn(admin, ADMIN);
    const statement = `/admin/statement?month=${dateOf(firstOfMonth(-1)).slice(0, 7)}`;
    const pages = { today: "/admin/today?space=foundry", people: "/admin/users", statement, rooms: "/admin/spaces/foundry/places" };
    for (const [name, path] of Object.entries(pages)) {
      await admin.goto(path);
      await save(admin, name + suffix);
    }
    await reviewPause(admin, member, suffix);
    await planMeeting(admin, language === "ru" ? "Планёрка" : "Design sync");
    await save(admin, `calendar${suffix}`);
  }
});
if (error) console.error(error);
process.exit(error ? 1 : 0);
