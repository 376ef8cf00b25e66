// The booking sheet: it fits one screen, loses nothing, and books what its button says.
import assert from "node:assert/strict";
import { ADMIN, api, clean, day, looked, person, register, report, somebody, token, until } from "../lib.mjs";

const ROOMS = ["Alder", "Birch", "Cedar"];
const COLLEAGUES = ["Xaver Amsel", "Xenia Borg", "Ximena Cruz"];
const SEED = Number(process.env.MESTO_SHEET_SEED ?? 2026);
const ROUNDS = Number(process.env.MESTO_SHEET_ROUNDS ?? 6);
const STEPS = 14;

let colleagues;
/** A space of three rooms, in UTC and open every day. Returns its rooms. */
async function addSpace(slug) {
  colleagues ??= Promise.all(
    COLLEAGUES.map(async (name) => api("PATCH", "/me", { token: await token(await somebody()), body: { display_name: name, show_on_plan: true } })),
  );
  await colleagues;

  const hours = Object.fromEntries(["mon", "tue", "wed", "thu", "fri", "sat", "sun"].map((name) => [name, [["08:00", "18:00"]]]));
  const desks = ROOMS.map((label, number) => ({ label, x: 200 + 300 * number, y: 200, kind: "room", capacity: 20 }));
  const halls = [{ name: "Ground floor", plan: { width: 1000, height: 400 }, desks }];
  const body = { slug, name: slug, time_zone: "UTC", slot_minutes: 60, opening_hours: hours, rules: { days_ahead: 60 }, halls };
  const space = await api("PUT", `/admin/spaces/${slug}`, { token: await token(ADMIN), body });
  return space.halls[0].desks;
}

const removeSpace = async (slug) => api("DELETE", `/admin/spaces/${slug}`, { token: await token(ADMIN), body: { cancel_bookings: true } });

/** Has somebody else take a room for one hour. */
async function take(room, date, hour) {
  const starts_at = `${date}T${String(hour).padStart(2, "0")}:00:00Z`;
  return api("POST", "/bookings", { token: await token(await somebody()), body: { desk: room.id, starts_at } });
}

/** Clicks a room's column of the calendar at an hour. */
async function clickGrid(page, room, hour) {
  const column = page.locator("#grid .ec-body .ec-day").nth(room);
  const { width, height } = await column.boundingBox();
  await column.click({ position: { x: width / 2, y: (height * (hour - 8)) / 10 + 8 } });
  await page.locator("dialog[open] #sheet").waitFor();
}

/** Waits until the sheet shows the node's answer to its present values. */
const settled = (page) => page.locator("#sheet[data-current]:not([aria-busy], [inert])").waitFor();

const bookings = async (bearer) => (await api("GET", "/bookings?status=active&order=start", { token: bearer })).items;
const chips = (page) => page.locator(".person-chip strong").allInnerTexts();
const buttonText = async (page) => (await page.innerText("#sheet-book")).replaceAll("\u2060", "").replaceAll("\u00a0", " ").trim();

async function isInView(page, selector) {
  const { y, height } = await page.locator(selector).boundingBox();
  return y >= 0 && y + height <= page.viewportSize().height;
}

/** A date as the sheet writes it, without a year. */
function shortDate(date) {
  const [weekday, number, month] = new Date(date).toUTCString().split(" ");
  return `${weekday} ${Number(number)} ${month}`;
}

/** Whole numbers below a limit, the same for each seed. */
function randomNumbers(seed) {
  let state = seed;
  return (limit) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };
}

/** The steps of the random walk. Each changes the page, and notes in `entered` what must then be booked. */
function stepsOf(page, entered, rooms, random) {
  const field = (name) => page.locator(`#sheet [name=${name}]`);
  const clock = (hour) => `${String(hour).padStart(2, "0")}:00`;
  const isDialog = async () => (await page.locator("dialog[open]").count()) > 0;
  // A sheet that comes back must be there before the next step, but other steps do not wait for the node.
  const isBack = () => page.locator("#sheet[data-enhanced]:not([inert])").waitFor();

  return {
    async title() {
      entered.title = `Sync <${random(1000)}> & "more"`;
      await field("title").fill(entered.title);
    },
    async agenda() {
      entered.description = `Plans ${random(1000)}\nBudget`;
      if (!(await field("description").isVisible())) await page.click("#sheet-text summary");
      await field("description").fill(entered.description);
    },
    async date() {
      entered.date = day(3 + random(20));
      await field("date").fill(entered.date);
    },
    async start() {
      const length = entered.to - entered.from;
      entered.from = 8 + random(7);
      entered.to = Math.min(entered.from + length, 18);
      await field("starts_at").selectOption(clock(entered.from));
    },
    async end() {
      entered.to = entered.from + 1 + random(3);
      await field("ends_at").selectOption(clock(entered.to));
    },
    async room() {
      entered.room = rooms[random(rooms.length)].id;
      await field("desk").selectOption(entered.room);
    },
    async repeat() {
      entered.isWeekly = !entered.isWeekly;
      await field("every").selectOption(entered.isWeekly ? "week" : "once");
    },
    async address() {
      const address = `guest${random(1000000)}@example.org`;
      entered.people.add(address);
      await field("attendees").fill(address);
      await field("attendees").press(["Enter", "Tab", ";"][random(3)]);
    },
    async colleague() {
      const name = COLLEAGUES[random(COLLEAGUES.length)];
      entered.people.add(name);
      await field("attendees").fill(name.slice(0, 5));
      await page.getByRole("option", { name }).click();
    },
    async remove() {
      const who = [...entered.people][random(entered.people.size)];
      if (!who) return;
      await settled(page);
      entered.people.delete(who);
      await page.getByRole("button", { name: `Remove ${who}` }).click();
    },
    async reload() {
      await page.reload();
      await isBack();
    },
    async backAndForward() {
      await page.goBack();
      await page.locator("#sheet").waitFor({ state: "detached" });
      await page.goForward();
      await isBack();
    },
    async linkAndBack() {
      if (await isDialog()) await page.goto("/bookings");
      else await page.click("header a[href='/bookings']");
      await page.waitForURL(/bookings$/);
      await page.goBack();
      await isBack();
    },
    async closeAndReopen() {
      if (!(await isDialog()) || !entered.title) return;
      await page.click(".sheet-close");
      await page.getByRole("button", { name: "Reopen" }).click();
      await isBack();
    },
  };
}

/** Presses the button, and compares the bookings with its words and with all that was entered. */
async function bookAndCompare(page, bearer, entered, waits) {
  if (waits) await settled(page);
  const said = await buttonText(page);
  await page.click("#sheet-book");
  await page.locator("#sheet").waitFor({ state: "detached" });

  const booked = await bookings(bearer);
  const count = entered.isWeekly ? 4 : 1;
  const at = (week, hour) => Date.parse(entered.date) + (week * 168 + hour) * 3600000;
  const wanted = Array.from({ length: count }, (_, week) => ({
    times: [at(week, entered.from), at(week, entered.to)],
    texts: [entered.room, entered.title ?? null, entered.description ?? null],
    people: [...entered.people].sort(),
  }));
  const found = booked.map((booking) => ({
    times: [booking.starts_at, booking.ends_at].map(Date.parse),
    texts: [booking.desk, booking.title ?? null, booking.description ?? null],
    people: (booking.attendees ?? []).map(({ name, email }) => name ?? email).sort(),
  }));
  assert.deepEqual(found, wanted);

  const [from, to] = [entered.from, entered.to].map((hour) => String(hour).padStart(2, "0"));
  const exact = entered.isWeekly ? `Book ${count} dates` : `Book ${shortDate(entered.date)}, ${from}:00–${to}:00`;
  // A button that is pressed before the node has answered says only its verb.
  assert.ok([exact, ...(waits ? [] : ["Book"])].includes(said.replace(/ \d{4},/, ",")), `"${said}" for ${exact}`);
  for (const { id } of booked) await api("POST", `/bookings/${id}/cancel`, { token: bearer });
}

export const journeys = {
  async "a weekly meeting with three people is booked without scrolling"() {
    const rooms = await addSpace("one-screen");
    const date = day(4);
    await take(rooms[1], day(18), 11);
    const page = await person();
    await page.setViewportSize({ width: 1366, height: 800 });
    const bearer = await token(await register(page));

    await page.goto(`/spaces/one-screen/calendar?date=${date}`);
    await clickGrid(page, 1, 11);
    await page.keyboard.type("Design sync");
    await page.selectOption("#sheet [name=every]", "week");
    await page.click("#sheet [name=attendees]");
    for (const name of COLLEAGUES) {
      await page.keyboard.type(name.slice(0, 5));
      await page.getByRole("option", { name }).click();
    }
    await until(async () => (await chips(page)).length === 3, "three chips");
    await settled(page);

    assert.match(await page.innerText(".skipped"), /is skipped: Birch is already booked 11:00/);
    assert.equal(await buttonText(page), "Book 3 dates");
    assert.ok(await page.locator("dialog").evaluate((dialog) => dialog.scrollHeight <= dialog.clientHeight), "the dialog does not scroll");
    assert.ok(await isInView(page, "dialog"));
    await looked(page, { language: "en" }, "sheet");

    await page.click("#sheet-book");
    await page.locator(".toast", { hasText: "Booked 3 dates" }).waitFor();
    await page.locator("#grid .entry.mine", { hasText: "Design sync" }).waitFor();
    assert.ok(page.url().endsWith(`calendar?date=${date}`), "the view is the same");
    assert.deepEqual((await bookings(bearer)).map(({ attendees }) => attendees.length), [3, 3, 3]);
    clean(page);
    await removeSpace("one-screen");
  },

  async "on a phone the button stays in view, and the waitlist keeps what was typed"() {
    const [room] = await addSpace("waiting");
    const date = day(5);
    for (const language of ["de", "ru"]) {
      const hour = language === "de" ? 9 : 14;
      const page = await person({ language, phone: true });
      await page.setViewportSize({ width: 390, height: 844 });
      const bearer = await token(await register(page));
      await page.goto(`/spaces/waiting/book?desk=${room.id}&local_start=${date}T${String(hour).padStart(2, "0")}:00`);
      await settled(page);
      await page.fill("#sheet [name=title]", "Review");
      await page.fill("#sheet [name=attendees]", `${COLLEAGUES[0]}, Sam Hill; kim@example.org`);
      await page.keyboard.press("Enter");
      await until(async () => (await chips(page)).length === 3, "three chips");
      await settled(page);
      assert.ok(await isInView(page, "#sheet-book"));
      assert.match(await buttonText(page), new RegExp(`${hour}:00–`));
      await looked(page, { language, phone: true }, "sheet");

      const other = await take(room, date, hour);
      await page.click("#sheet-book");
      await page.click("#sheet-wait summary");
      assert.ok(await isInView(page, "#sheet-book"));
      const [join, foot] = [await page.locator("#sheet [name=wait]").boundingBox(), await page.locator(".sheet-foot").boundingBox()];
      assert.ok(join.y + join.height <= foot.y, "the footer leaves the waitlist's button free");
      await looked(page, { language, phone: true }, "sheet-taken");
      await page.click("#sheet [name=wait]");
      await page.waitForURL(/waitlist/);

      await api("POST", `/bookings/${other.id}/cancel`, { token: await token(ADMIN), body: { reason: "Moved" } });
      const [booked] = await bookings(bearer);
      assert.deepEqual([booked.title, booked.attendees.length], ["Review", 3]);
      clean(page);
    }
    await removeSpace("waiting");
  },

  async "without scripts, or with an older browser's, the sheet books what its fields hold"() {
    const [room] = await addSpace("plain");
    const olderBrowsers = [
      null,
      "delete AbortSignal.timeout; delete HTMLFormElement.prototype.requestSubmit; window.FormData = class extends FormData { constructor(form) { super(form); } }",
      "delete window.SubmitEvent; delete window.HTMLDialogElement",
    ];
    for (const [number, script] of olderBrowsers.entries()) {
      const page = await person({ scripts: script !== null });
      if (script) await page.addInitScript(script);
      const bearer = await token(await register(page));
      await page.goto(`/spaces/plain/book?desk=${room.id}&local_start=${day(6)}T15:00`);
      await page.fill("#sheet [name=title]", "Sync");
      await page.fill("#sheet [name=date]", day(7 + number));
      await page.selectOption("#sheet [name=every]", "week");
      await page.click("header a[href='/bookings']");
      await page.waitForURL(/bookings$/);
      await page.goBack();
      await until(async () => (await page.inputValue("#sheet [name=title]")) === "Sync", "the title is back");
      // The browser puts the title back before the script has restored its draft.
      const hasScript = script !== null && (await page.evaluate("Boolean(window.SubmitEvent)"));
      if (hasScript) await page.locator("#sheet[data-enhanced]:not([inert])").waitFor();
      assert.deepEqual(await bookings(bearer), [], "a choice books nothing");

      await page.selectOption("#sheet [name=every]", "once");
      await page.click("#sheet-book");
      await page.waitForURL(/done=booked/);
      const booked = (await bookings(bearer)).map(({ title, starts_at }) => [title, Date.parse(starts_at)]);
      assert.deepEqual(booked, [["Sync", Date.parse(`${day(7 + number)}T15:00Z`)]]);
      clean(page);
    }
    await removeSpace("plain");
  },

  async "a field that is changed while the draft comes back keeps its value"() {
    const [room] = await addSpace("slow-draft");
    const page = await person();
    // The page itself holds the request back. A route can miss the first requests of a page that a service worker has loaded.
    await page.addInitScript(() => {
      if (performance.getEntriesByType("navigation")[0].type !== "reload") return;
      const send = window.fetch;
      const held = new Promise((resolve) => (window.releasePosts = resolve));
      window.fetch = async (url, options) => {
        if (options?.method === "POST") await held;
        return send(url, options);
      };
    });
    await register(page);
    await page.goto(`/spaces/slow-draft/book?desk=${room.id}&local_start=${day(4)}T09:00`);
    await settled(page);
    await page.fill("#sheet [name=title]", "Sync");
    await page.selectOption("#sheet [name=every]", "week");
    await settled(page);

    await page.reload();
    await page.locator("#sheet[inert]").waitFor();
    // This chooses as a browser without `inert` lets people do.
    await page.selectOption("#sheet [name=ends_at]", "12:00", { force: true });
    await page.evaluate("releasePosts()");

    await until(async () => (await page.inputValue("#sheet [name=title]")) === "Sync", "the draft is back");
    await page.locator("#sheet:not([aria-busy], [inert])").waitFor();
    assert.equal(await page.inputValue("#sheet [name=every]"), "week");
    assert.equal(await page.inputValue("#sheet [name=ends_at]"), "12:00");
    clean(page);
    await removeSpace("slow-draft");
  },

  async "a field that is changed before the script has loaded is taken over"() {
    const [room] = await addSpace("slow-script");
    const page = await person();
    // A service worker would serve the script from its cache.
    await page.addInitScript("delete Navigator.prototype.serviceWorker");
    await register(page);
    let release;
    const held = new Promise((resolve) => (release = resolve));
    await page.route(/\/dialog[^/]*\.js/, async (route) => {
      await held;
      await route.continue();
    });

    await page.goto(`/spaces/slow-script/book?desk=${room.id}&local_start=${day(4)}T09:00`, { waitUntil: "domcontentloaded" });
    await page.selectOption("#sheet [name=every]", "week");
    assert.equal(await page.locator("#sheet[data-enhanced]").count(), 0);
    release();
    await settled(page);
    assert.match(await buttonText(page), /Book \d+ dates/);
    clean(page);
    await removeSpace("slow-script");
  },

  async "after random steps, what is booked is what the button said"() {
    report(`seed ${SEED}; MESTO_SHEET_SEED and MESTO_SHEET_ROUNDS choose others`);
    const rooms = await addSpace("random");
    const random = randomNumbers(SEED);
    const page = await person();
    const bearer = await token(await register(page));

    for (let round = 0; round < ROUNDS; round += 1) {
      const entered = { date: day(3), from: 10, to: 11, room: rooms[0].id, isWeekly: false, people: new Set() };
      await page.goto(`/spaces/random/calendar?date=${entered.date}`);
      if (round % 2) await page.goto(`/spaces/random/book?desk=${entered.room}&local_start=${entered.date}T10:00`);
      else await clickGrid(page, 0, 10);
      await settled(page);

      const steps = Object.entries(stepsOf(page, entered, rooms, random));
      const taken = [];
      try {
        while (taken.length < STEPS) {
          const [name, step] = steps[random(steps.length)];
          taken.push(name);
          await step();
        }
        await bookAndCompare(page, bearer, entered, random(3) > 0);
      } catch (error) {
        report(`round ${round}: ${taken.join(", ")}`);
        throw error;
      }
    }
    clean(page);
    await removeSpace("random");
  },
};
