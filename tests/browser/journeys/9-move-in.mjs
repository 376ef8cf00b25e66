// Moving in: from the first start of a new cluster to a space with desks, members and a year of bookings, with every click counted.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { promisify } from "node:util";
import { PASSWORD, api, clean, looked, node, person, pictured, report, signIn, until } from "../lib.mjs";
import { registerProvider, signInThrough, startProvider } from "../provider.mjs";

/** @typedef {import("playwright-core").Page} Page */

const CLICKS_MAX = 30;
/** The new cluster takes the ports of this node, which the shared cluster does not have. */
const NODE = 9;
const OWNER = "owner@example.com";
const MEMBERS = 200;
const BOOKINGS_A_DAY = 20;

/**
 * Runs `mesto init` and `mesto serve`, as an operator does.
 * @returns {Promise<{ link: string, stop: () => Promise<void> }>} the invitation link that the first start prints
 */
async function newCluster() {
  const binary = process.env.MESTO_BIN ?? `${process.env.CARGO_TARGET_DIR ?? "target"}/release/mesto`;
  const folder = mkdtempSync(`${tmpdir()}/mesto-move-in-`);
  const { host, port } = new URL(node(NODE));
  await promisify(execFile)(binary, ["init", "--dir", folder, "--http", host, "--peer", `127.0.0.1:${Number(port) + 10}`]);
  const server = spawn(binary, ["serve", "--config", `${folder}/cluster.toml`], { stdio: ["ignore", "ignore", "pipe"] });
  const exited = once(server, "exit");
  let printed = "";
  server.stderr.on("data", (text) => (printed += text));
  const stop = async () => {
    server.kill("SIGKILL");
    await exited;
    rmSync(folder, { recursive: true });
    assert.doesNotMatch(printed, /panicked/);
  };
  const link = () => printed.match(/^http\S+invite=\S+(?=\n)/m)?.[0];
  await until(link, "the first start prints a link").catch(async (error) => {
    await stop();
    throw error;
  });
  return { link: link(), stop };
}

/**
 * @param {string} name
 * @param {string[]} lines
 */
const csv = (name, lines) => ({ name, mimeType: "text/csv", buffer: Buffer.from(`\ufeff${lines.join("\r\n")}\r\n`) });

/** @param {number} number */
const address = (number) => `member${number}@example.com`;

const members = () => csv("members.csv", ["E-Mail;Name", ...Array.from({ length: MEMBERS }, (_, at) => `${address(at)};Member Müller ${at}`)]);

/** A booking a row for the working days of the last year, as a German spreadsheet writes them. */
function yearOfBookings() {
  const rows = [];
  for (let ago = 366; ago > 1; ago -= 1) {
    const day = new Date(Date.now() - ago * 86400 * 1000);
    if ([0, 6].includes(day.getUTCDay())) continue;
    const date = day.toISOString().slice(0, 10).split("-").reverse().join(".");
    for (let seat = 0; seat < BOOKINGS_A_DAY; seat += 1) {
      const desk = rows.length % 60;
      const label = seat === 0 ? `Room ${1 + (ago % 2)}` : desk < 40 ? `A-${desk + 1}` : `B-${desk - 39}`;
      rows.push(`${address(rows.length % MEMBERS)};${label};${date} 09:00;${date} 17:00`);
    }
  }
  return rows;
}

/** A logo and a floor, drawn by the browser. */
async function pictures() {
  const page = await person();
  const draw = async (name, width, height, shapes) => {
    await page.setContent(`<svg width="${width}" height="${height}">${shapes}</svg>`);
    return { name, mimeType: "image/png", buffer: await page.locator("svg").screenshot() };
  };
  return {
    logo: await draw("logo.png", 96, 96, '<circle cx="48" cy="48" r="46" fill="#b4432b"/>'),
    floor: await draw("floor.png", 900, 700, '<path d="M8 8h884v684H8zM600 692V560h292" fill="#f3efe6" stroke="#555" stroke-width="12"/>'),
  };
}

/**
 * The only way in which the owner touches the pages. Each click, selection and choice of a file counts, and so does the click into a
 * field that does not have the focus.
 * @param {Page} page
 */
function counted(page) {
  const hand = {
    clicks: 0,
    async open(link) {
      hand.clicks += 1;
      await page.goto(link);
    },
    /** Clicks a button or a link, and waits for the next page. */
    async press(name) {
      hand.clicks += 1;
      const main = page.locator("main");
      const target = main.getByRole("button", { name, exact: true }).or(main.getByRole("link", { name, exact: true }));
      await Promise.all([page.waitForEvent("load"), target.click()]);
    },
    async type(selector, text) {
      const field = page.locator(selector);
      if (!(await field.evaluate((it) => it === document.activeElement))) hand.clicks += 1;
      await field.fill(text);
    },
    async tick(selector) {
      hand.clicks += 1;
      await page.check(selector);
    },
    async select(selector, value) {
      hand.clicks += 1;
      await page.selectOption(selector, value);
    },
    async choose(selector, file) {
      hand.clicks += 1;
      await page.setInputFiles(selector, file);
    },
  };
  return hand;
}

/**
 * Checks the page with axe at the width of a phone, and returns to the desktop's.
 * @param {Page} page
 * @param {string} name
 */
async function check(page, name) {
  const size = page.viewportSize();
  await pictured(page, `desktop-en-light-move-in-${name}`);
  await page.setViewportSize({ width: 360, height: 740 });
  await looked(page, { language: "en", phone: true }, `move-in-${name}`);
  await page.setViewportSize(size);
}

/**
 * @param {Page} page
 * @returns {Promise<number[]>} the new, updated, unchanged and refused rows
 */
const counts = async (page) => (await page.locator(".counts dd").allInnerTexts()).slice(0, 4).map(Number);

/**
 * @param {Page} page
 * @param {string} link
 * @param {string[]} bookings
 */
async function setUp(page, link, bookings) {
  const { logo, floor } = await pictures();
  const hand = counted(page);
  await hand.open(link);
  await hand.type("[name=email]", OWNER);
  await hand.type("[name=display_name]", "Olga Owner");
  await hand.type("[name=password]", PASSWORD);
  await hand.press(await page.locator("main button.main").innerText());
  await check(page, "welcome");
  await hand.press("Get started");

  await hand.type("[name=name]", "Café Süd");
  await hand.choose("[name=logo]", logo);
  await check(page, "brand");
  await hand.press("Save and continue");

  assert.equal(await page.inputValue("[name=slug]"), "cafe-sud");
  assert.equal(await page.inputValue("[name=time_zone]"), "Europe/Berlin");
  await hand.select("[name=closes]", "18:00");
  await check(page, "space");
  await hand.press("Create space");

  await hand.type("[name=desk_count]", "40");
  await hand.type("[name=room_count]", "2");
  await hand.choose("#new-hall [name=image]", floor);
  await hand.press("Add hall");
  await hand.type("[name=desk_count]", "20");
  await hand.choose("#new-hall [name=image]", floor);
  await check(page, "halls");
  // This adds the second hall too.
  await hand.press("Continue");

  await check(page, "plans");
  await hand.press("Skip this step");

  await hand.choose("[name=file]", members());
  await check(page, "members");
  await hand.press("Preview");
  assert.deepEqual(await counts(page), [MEMBERS, 0, 0, 0]);
  await hand.tick("[name=invite]");
  await check(page, "preview");
  await hand.press("Import");
  assert.equal(await page.innerText("#import-invited"), String(MEMBERS));
  await hand.press("Continue");

  await hand.choose("[name=file]", csv("bookings.csv", ["Email;Desk;Start;End", ...bookings]));
  await hand.press("Preview");
  await hand.press("Import");
  assert.deepEqual(await counts(page), [bookings.length, 0, 0, 0]);
  await hand.press("Continue");

  await check(page, "access");
  await hand.press("Save");

  assert.equal(await page.locator(".checklist .ticked").count(), 7);
  await check(page, "ready");
  await hand.press("View floor plan");
  return hand.clicks;
}

/** Without scripts: a file with unclear dates and a wrong row, and the download of that row. */
async function correctAFile(page) {
  await signIn(page, [OWNER, PASSWORD]);
  await page.goto("/admin/imports/bookings");
  const hand = counted(page);
  const rows = ["Email,Desk,Start,End", `${address(1)},A-1,04/05/2020 09:00,04/05/2020 12:00`, `${address(2)},Z-9,04/05/2020 09:00,04/05/2020 12:00`];
  await hand.choose("[name=file]", csv("more.csv", rows));
  await hand.press("Preview");
  await hand.tick("[name=date_order][value=dmy]");
  await Promise.all([page.waitForEvent("load"), page.locator("main button.main").first().click()]);
  await hand.press("Import");
  assert.deepEqual(await counts(page), [1, 0, 0, 1]);
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: "Download refused rows" }).click()]);
  assert.match(readFileSync(await download.path(), "utf8"), /Z-9.*Desk not found/);
}

export const alone = {
  async "from an empty cluster to a member's history"() {
    const { link, stop } = await newCluster();
    const provider = await startProvider([node(NODE)]);
    try {
      const page = await person({ at: NODE });
      await (await page.context().newCDPSession(page)).send("Emulation.setTimezoneOverride", { timezoneId: "Europe/Berlin" });
      await page.goto("/");
      assert.match(await page.innerText("main"), /mesto admin invite/);
      await check(page, "first-page");

      const bookings = yearOfBookings();
      const clicks = await setUp(page, link, bookings);
      report(`${clicks} clicks for 2 halls, 60 desks, 2 rooms, ${MEMBERS} members and ${bookings.length} bookings`);
      assert.ok(clicks <= CLICKS_MAX, `${clicks} clicks`);
      assert.match(await page.innerText("header"), /Café Süd/);
      const picture = await page.getAttribute("#plan image", "href");
      assert.match((await page.request.get(picture)).headers()["content-type"], /^image\//);
      await pictured(page, "desktop-en-light-move-in-plan");

      const { access_token: token } = await api("POST", "/sessions", { at: NODE, body: { email: OWNER, password: PASSWORD } });
      const { halls } = await api("GET", "/spaces/cafe-sud", { at: NODE, token });
      const count = (hall, kind) => hall.desks.filter((desk) => (desk.kind ?? "desk") === kind).length;
      assert.deepEqual(halls.map((hall) => [count(hall, "desk"), count(hall, "room")]), [[40, 2], [20, 0]]);

      await page.goto("/admin/imports");
      await check(page, "imports");
      await page.goto("/admin/imports/members");
      await page.setInputFiles("[name=file]", csv("wrong.csv", ["Email,Name,Phone", "nobody,Nobody,123"]));
      await counted(page).press("Preview");
      await check(page, "refused");
      await correctAFile(await person({ at: NODE, scripts: false }));

      await registerProvider(provider, node(NODE), token);
      const member = await person({ at: NODE });
      await signInThrough(member, address(7));
      await member.getByRole("heading", { name: /Member Müller 7/ }).waitFor();
      await member.goto("/bookings?show=past");
      let seen = 0;
      for (const more = member.locator('main a[href*="before="]'); ; await member.goto(await more.getAttribute("href"))) {
        seen += await member.locator(".booking").count();
        if (!(await more.count())) break;
      }
      assert.equal(seen, bookings.filter((row) => row.startsWith(`${address(7)};`)).length);
      clean(page);
      clean(member);
    } finally {
      await provider.close();
      await stop();
    }
  },
};
