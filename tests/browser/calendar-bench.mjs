// Calendar benchmark, run by `scripts/bench --calendar`: the node's processor time for a week of 20 rooms at two sizes, the time that
// the browser takes to draw each view of a month of 1,400 bookings, and the size of the calendar's own files.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { ADMIN, api, day, person, signIn, somebody, token, travel } from "./lib.mjs";

const ROOMS = 20;
const REQUESTS = 100;
const TICK_MS = 10;
const FIRST = `${day(45).slice(0, 8)}01`;
const DATE = `${FIRST.slice(0, 8)}15`;

/**
 * Makes a space with so many half-hour meetings on each of 28 days.
 * @param {string} slug
 * @param {number} daily
 */
async function fill(slug, daily) {
  const admin = await token(ADMIN);
  const hours = Object.fromEntries(["mon", "tue", "wed", "thu", "fri", "sat", "sun"].map((it) => [it, [["07:00", "21:00"]]]));
  const desks = Array.from({ length: ROOMS }, (_, it) => ({ label: `Room ${it + 1}`, x: 200 + 300 * it, y: 200, kind: "room" }));
  const halls = [{ name: "Hall", plan: { width: 7000, height: 400 }, desks }];
  const body = { slug, name: slug, time_zone: "UTC", slot_minutes: 30, opening_hours: hours, rules: { days_ahead: 100 }, halls };
  const rooms = (await api("PUT", `/admin/spaces/${slug}`, { token: admin, body })).halls[0].desks;
  const users = [];
  while (users.length < ROOMS) users.push((await somebody())[0]);
  for (let date = 0; date < 28; date += 1) {
    const bookings = [];
    for (let it = 0; it < daily; it += 1) {
      const halfHours = 48 * date + 14 + ((3 * Math.floor(it / ROOMS) + (it % ROOMS)) % 28);
      bookings.push({ user: users[it % ROOMS], desk: rooms[it % ROOMS].id, starts_at: new Date(Date.parse(FIRST) + halfHours * 1800000).toISOString() });
    }
    assert.equal((await api("POST", "/admin/bookings/import", { token: admin, body: { space: slug, bookings } })).accepted, daily);
  }
}

function processorMs() {
  const pid = readFileSync(`${process.env.MESTO_DATA}/run/node-1.pid`, "utf8").trim();
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(" ");
  return (Number(fields[13]) + Number(fields[14])) * TICK_MS;
}

const { error } = await travel("calendar", async () => {
  const page = await person();
  await page.setViewportSize({ width: 1366, height: 800 });
  await signIn(page, ADMIN);
  const times = [];
  for (const daily of [50, 500]) {
    await fill(`rooms-${daily}`, daily);
    const before = processorMs();
    for (let it = 0; it < REQUESTS; it += 1) assert.ok((await page.request.get(`/spaces/rooms-${daily}/calendar?view=week&date=${DATE}`)).ok());
    times.push((processorMs() - before) / REQUESTS);
    console.log(`a week of ${7 * daily} bookings: ${times.at(-1)} ms of the node's processor`);
  }
  assert.ok(times[0] < 50 && times[1] < 10 * times[0], "a week is too slow, or grows faster than its bookings");

  let slowest = 0;
  for (const view of ["day", "week", "month"]) {
    const drawn = [];
    for (let round = 0; round < 5; round += 1) {
      await page.goto(`/spaces/rooms-50/calendar?view=${view}&date=${DATE}`);
      await page.waitForFunction((it) => document.querySelector(it) !== null, view === "month" ? "#agenda table" : "#grid .entry");
      drawn.push(Math.round(Number(await page.evaluate("new Promise((done) => requestAnimationFrame(() => setTimeout(() => done(performance.now()))))"))));
    }
    drawn.sort((one, other) => one - other);
    console.log(`the ${view} is drawn after ${drawn.join(", ")} ms`);
    slowest = Math.max(slowest, drawn[2]);
  }

  const files = async (/** @type {string} */ path) => {
    await page.goto(path);
    return page.evaluate(() => performance.getEntriesByType("resource").map((it) => it.name));
  };
  const usual = await files("/bookings");
  const own = (await files(`/spaces/rooms-50/calendar?date=${DATE}`)).filter((it) => it.includes("/assets/") && !usual.includes(it));
  let kib = 0;
  for (const file of own) kib += Number((await fetch(file, { headers: { "Accept-Encoding": "gzip" } })).headers.get("Content-Length")) / 1024;
  console.log(`the calendar's own ${own.length} files: ${kib.toFixed(1)} KiB compressed`);
  assert.ok(slowest < 1000, "a view is drawn too slowly");
  assert.ok(kib > 20 && kib <= 80 && !usual.some((it) => it.includes("calendar")), "the calendar is too large, or other pages load it");
});
if (error) console.error(error);
process.exit(error ? 1 : 0);
