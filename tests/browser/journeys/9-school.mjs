// A school phones for eight evenings, while the leader is killed. Its teacher checks in from her phone.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { ADMIN, api, clean, cluster, kill, leader, looked, person, sheetSettled, signIn, somebody, token, until } from "../lib.mjs";

const [HOUR_MS, WEEK_MS] = [3600000, 7 * 86400000];
const [DESKTOP, PHONE] = [{ language: "en" }, { language: "en", phone: true }];

/**
 * Adds a space that closes at 17:00, in a time zone where it is now between 17:00 and 18:00. Its room costs 30 an hour.
 * @param {string} admin
 * @returns {Promise<string[]>} Today's date there, and those of the next seven weeks.
 */
async function addSpace(admin) {
  const now = Date.now();
  const east = ((17 - new Date(now).getUTCHours() + 35) % 24) - 11;
  const hours = Object.fromEntries(["mon", "tue", "wed", "thu", "fri", "sat", "sun"].map((day) => [day, [["09:00", "17:00"]]]));
  const halls = [{ name: "Hall", plan: { width: 600, height: 600 }, desks: [{ label: "Classroom", kind: "room", x: 300, y: 300 }] }];
  const rules = { check_in: { opens_minutes_before: 120, release_minutes_after: 15 } };
  const time_zone = `Etc/GMT${east > 0 ? "-" : "+"}${Math.abs(east)}`;

  const body = { slug: "campus", name: "Campus", time_zone, slot_minutes: 60, opening_hours: hours, rules, halls };
  const [room] = (await api("PUT", "/admin/spaces/campus", { token: admin, body })).halls[0].desks;
  await api("PATCH", `/admin/desks/${room.id}`, { token: admin, body: { code: "CLASS" } });
  await api("PUT", "/admin/prices/CLASS", { token: admin, body: { amount: "30" } });
  return Array.from({ length: 8 }, (_, week) => new Date(now + east * HOUR_MS + week * WEEK_MS).toISOString().slice(0, 10));
}

/**
 * The link in an email to an address. The node that leads writes the emails to files.
 * @param {string} address
 * @returns {string | undefined}
 */
function linkTo(address) {
  const folders = [1, 2, 3].map((node) => `${process.env.MESTO_DATA}/node-${node}/mail/bookings`).filter(existsSync);
  const files = folders.flatMap((folder) => readdirSync(folder).filter((name) => name.endsWith(".eml")).map((name) => `${folder}/${name}`));
  const email = files.map((file) => readFileSync(file, "utf8")).find((text) => text.includes(address));
  return email?.replaceAll("=\r\n", "").replaceAll("=3D", "=").match(/\/requests\/confirm\?token=[\w.~%-]+/)?.[0];
}

/**
 * Fills in the booking form, up to the quote.
 * @param {import("playwright-core").Page} desk
 * @param {string[]} dates
 */
async function quote(desk, dates) {
  await desk.goto("/admin/spaces/campus/book");
  const steps = [
    () => desk.selectOption("#sheet [name=for]", "customer"),
    () => desk.fill("#sheet [name=date]", dates[0]),
    () => desk.getByLabel("Book anyway").check(),
    () => desk.selectOption("#sheet [name=starts_at]", "19:00"),
    () => desk.selectOption("#sheet [name=ends_at]", "21:00"),
    () => desk.selectOption("#sheet [name=every]", "week"),
    () => desk.fill("#sheet [name=until]", dates[7]),
  ];
  for (const step of steps) {
    await step();
    await sheetSettled(desk);
  }
}

/**
 * @param {string} admin
 * @param {string[]} dates
 */
async function teach(admin, dates) {
  /** @param {string} text */
  const setCode = (text) => api("PATCH", "/admin/spaces/campus/messages", { token: admin, body: { arrival_instructions: text } });
  await setCode("Side door, code 4711");
  const receptionist = await somebody();
  await api("PATCH", `/admin/users/${receptionist[0]}`, { token: admin, body: { role: "front_desk", space: "campus" } });

  const first = await leader();
  const at = (first % 3) + 1;
  const desk = await person({ at });
  await signIn(desk, receptionist);
  await quote(desk, dates);
  assert.match(await desk.innerText("#sheet"), /480/);
  await desk.fill("#sheet [name='guest/name']", "Lingua School");
  await desk.fill("#sheet [name='guest/email']", "techer@lingua.example");
  await sheetSettled(desk);
  await looked(desk, DESKTOP, "customer-series");

  kill(first);
  try {
    await desk.getByRole("button", { name: "Book 8 dates" }).click();
    await desk.locator(".toast").waitFor();
    await until(() => linkTo("techer@lingua.example"), "the mistyped address is emailed");
  } finally {
    await cluster("start", String(first));
  }

  const { items } = await api("GET", "/admin/bookings?space=campus", { token: admin, at });
  assert.equal(items.length, 8);
  await desk.goto(`/bookings/${items[0].id}`);
  await desk.getByRole("link", { name: "Correct the name or address" }).click();
  await desk.fill("[name='guest/email']", "teacher@lingua.example");
  await looked(desk, DESKTOP, "customer-correction");
  await desk.getByRole("button", { name: "Save" }).click();
  await until(() => linkTo("teacher@lingua.example"), "the corrected address is emailed");
  await setCode("Side door, code 2468");

  const teacher = await person({ phone: true, at });
  const stranger = await teacher.request.get(linkTo("techer@lingua.example") ?? "");
  assert.doesNotMatch(await stranger.text(), /Side door/);
  await teacher.goto(linkTo("teacher@lingua.example") ?? "");
  assert.match(await teacher.innerText("main"), /code 2468/);
  await looked(teacher, PHONE, "customer-page");
  await teacher.getByRole("button", { name: "Check in" }).click();
  await teacher.locator(".banner.done").waitFor();

  const month = dates[0].slice(0, 7);
  const { lines } = await api("GET", `/admin/statements/${month}`, { token: admin, at });
  const own = lines.filter((line) => line.name === "Lingua School").map((line) => Number(line.amount));
  assert.deepEqual(own, [60 * dates.filter((date) => date.startsWith(month)).length]);

  // The next call finds the school by its first letters.
  await desk.goto("/admin/spaces/campus/book");
  await desk.selectOption("#sheet [name=for]", "customer");
  await sheetSettled(desk);
  await desk.locator("#sheet [name='guest/name']").pressSequentially("Ling");
  await desk.getByRole("option", { name: /Lingua School/ }).click();
  assert.equal(await desk.inputValue("#sheet [name='guest/email']"), "teacher@lingua.example");
  await desk.goto("/admin/customers");
  await looked(desk, DESKTOP, "customers");
  await desk.getByRole("link", { name: "Lingua School" }).click();
  await looked(desk, DESKTOP, "customer");
  clean(desk);
  clean(teacher);
}

export const alone = {
  async "a school gets eight evenings, a corrected address, a new code and one invoice"() {
    const admin = await token(ADMIN);
    const dates = await addSpace(admin);
    try {
      await teach(admin, dates);
    } finally {
      // The other journeys expect no prices.
      const { items } = await api("GET", "/admin/prices", { token: admin });
      for (const { code, from } of items.filter((price) => price.code === "CLASS")) await api("DELETE", `/admin/prices/${code}/${from}`, { token: admin });
    }
  },
};
