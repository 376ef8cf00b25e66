// What journeys have in common: browsers, people, the cluster, and what must hold on every page.
import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import { execFile } from "node:child_process";
import { mkdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { connect, createServer } from "node:net";
import { promisify } from "node:util";
import { chromium } from "playwright-core";

const env = (name, otherwise) => process.env[name] ?? otherwise;
const port = Number(env("MESTO_HTTP_BASE", "8100"));
/** Where pictures go that somebody asked for; what a journey leaves when it fails goes to target/browser if nobody did. */
const album = env("MESTO_SHOTS_DIR", "");
export const MEMBER = ["member@example.com", "member-example-password"];
export const ADMIN = ["admin@example.com", "admin-example-password"];
export const PASSWORD = "a few unrelated words";
const PATIENCE = Number(env("MESTO_PATIENCE_MS", "45000"));

/** Where node N serves. */
export const node = (number) => `http://127.0.0.1:${port + number}`;

const browser = await chromium.launch({
  executablePath: env("MESTO_CHROMIUM", "/usr/bin/chromium"),
  args: [
    "--headless",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
  ],
});

/** What belongs to the journey that is under way: several may be. */
const journey = new AsyncLocalStorage();

/** Runs a journey with browsers and a log of its own; answers what it said, and what went wrong. */
export async function travel(title, walk) {
  const own = { open: [], said: [] };
  const began = Date.now();
  const error = await journey.run(own, async () => {
    try {
      await walk();
      return null;
    } catch (error) {
      await evidence(failed(title));
      return error;
    } finally {
      for (const { context, after } of own.open) {
        await context.close();
        await after?.();
      }
    }
  });
  return { title, error, said: own.said, seconds: (Date.now() - began) / 1000 };
}

/** Says something beside the outcome of a journey. */
export const report = (line) => journey.getStore().said.push(`     ${line}`);

/** A person with a browser: a page of a fresh profile, in which nothing may go wrong unnoticed. */
export async function person({ language = "en", dark = false, phone = false, scripts = true, at = 1, still = true, line = null } = {}) {
  const context = await browser.newContext({
    baseURL: line?.address ?? node(at),
    locale: { ru: "ru-RU", de: "de-DE" }[language] ?? "en-GB",
    colorScheme: dark ? "dark" : "light",
    viewport: phone ? { width: 360, height: 740 } : { width: 1280, height: 860 },
    deviceScaleFactor: phone ? 2 : 1,
    hasTouch: phone,
    javaScriptEnabled: scripts,
    reducedMotion: still ? "reduce" : "no-preference",
  });
  // Nobody waits that long who gets what they wait for; a machine with other things to do may.
  context.setDefaultTimeout(PATIENCE);
  const page = await context.newPage();
  page.wrong = [];
  page.on("pageerror", (error) => page.wrong.push(`script: ${error.message}`));
  page.on("console", (message) => {
    const text = message.text();
    // Answers that are no success, and a node that is away, are part of some journeys; a refused script or style never is.
    if (message.type() === "error" && !/Failed to load resource|net::ERR_/.test(text)) page.wrong.push(text);
  });
  page.on("request", (request) => {
    const { hostname, protocol } = new URL(request.url());
    if (hostname !== "127.0.0.1" && protocol !== "data:" && protocol !== "blob:") page.wrong.push(`asks ${request.url()}`);
  });
  journey.getStore().open.push({ context, page, after: line?.close });
  return page;
}

/** Nothing went wrong unnoticed. */
export function clean(page) {
  assert.deepEqual(page.wrong, [], "scripts, styles and requests are all in order");
}

/** A picture of the page as it stands, for whoever asked for pictures. */
export async function pictured(page, name, whole = true) {
  if (album) await page.screenshot({ path: `${album}/${name}.png`, fullPage: whole });
}

/** What was on every open page when a journey failed. */
async function evidence(name) {
  const folder = album || "target/browser";
  mkdirSync(folder, { recursive: true });
  let number = 0;
  for (const { page } of journey.getStore().open) {
    await page.screenshot({ path: `${folder}/${name}${number || ""}.png`, fullPage: true }).catch(() => {});
    number += 1;
  }
}
const failed = (title) => `failed-${title.replace(/[^a-z0-9]+/gi, "-")}`;

export async function signIn(page, [email, password] = MEMBER) {
  await page.goto("/sign-in");
  await page.fill("[name=email]", email);
  await page.fill("[name=password]", password);
  await Promise.all([page.waitForURL((url) => !url.pathname.startsWith("/sign-in")), page.click("main button.main")]);
}

let people = 0;
/** Registers somebody new, through the page; they are signed in then, and admitted unless they are to stay a stranger. */
export async function register(page, { isStranger = false } = {}) {
  people += 1;
  const email = `somebody-${process.pid}-${people}@example.com`;
  await page.goto("/register");
  await page.fill("[name=email]", email);
  await page.fill("[name=display_name]", `Somebody ${people}`);
  await page.fill("[name=password]", PASSWORD);
  await Promise.all([page.waitForURL((url) => !url.pathname.startsWith("/register")), page.click("main button.main")]);
  if (!isStranger) {
    await admit(email);
    await page.reload();
  }
  return [email, PASSWORD];
}

async function admit(email) {
  await api("PATCH", `/admin/users/${email}`, { token: await token(ADMIN), body: { admitted: true } });
}

const today = Date.now() + 3 * 3600 * 1000;
/**
 * A day that is so many days ahead; journeys take one each, so that they do not stand in each other's way. The space is open
 * on all of them but `CLOSED`: see `prepare`.
 */
export const day = (ahead) => new Date(today + ahead * 86400 * 1000).toISOString().slice(0, 10);
export const CLOSED = day(59);

/** Closes the example space on one day, and has it take bookings up to then. */
export async function prepare() {
  const body = { closures: [{ date: CLOSED, reason: "New Year" }], rules: { days_ahead: 60 } };
  await api("PATCH", "/admin/spaces/nevsky", { token: await token(ADMIN), body });
}

/**
 * Waits until the hour has turned, if it is about to: what is offered from the next hour on, or chosen for it, could not be
 * booked any more a moment later. Some seconds must do for what comes between.
 */
export async function withinTheHour(seconds = 15) {
  const hour = 3600 * 1000;
  const left = hour - (Date.now() % hour);
  if (left < seconds * 1000) await new Promise((done) => setTimeout(done, left + 1000));
}

/** The plan of a day, from one hour to another. */
export const plan = (date, from = "10:00", to = "12:00") => `/spaces/nevsky?date=${date}&from=${from}&to=${to}`;

/** Chooses a time on Find a desk, and waits until the page is for it. `fields` may name `from`, `to` and `end_day`. */
export async function chooseTime(page, fields) {
  await page.click("#time-fold summary");
  for (const [name, value] of Object.entries(fields)) await page.selectOption(`#time-fold [name=${name}]`, value);
  await page.click("#time-fold button.main");
  await page.locator("#find-when", { hasText: new RegExp(`${fields.from ?? ""}.*${fields.to ?? ""}$`) }).waitFor();
}

/** Waits for the message that a plan shows after a booking, and returns its text. */
export async function bookedOnPlan(page) {
  await page.locator("#find-note .own").waitFor();
  const text = await page.innerText(".toast");
  await page.waitForLoadState();
  return text;
}

/** Books the desk that is chosen on the plan, and goes on to the booking's page. */
export async function bookAndOpen(page) {
  await page.click("#desk-form button");
  await bookedOnPlan(page);
  await page.click("#find-note .own a");
  await page.waitForURL(/\/bookings\/bkg_/);
}

/** Waits until the booking sheet shows the node's answer to its present values. */
export const sheetSettled = (page) => page.locator("#sheet[data-current]:not([aria-busy], [inert])").waitFor();

/** The path of the booking that a page shows. */
export const shown = (page) => new URL(page.url()).pathname;

export async function api(method, path, { token, body, at = 1 } = {}) {
  const response = await fetch(`${node(at)}/api/v1${path}`, {
    method,
    headers: { ...(token && { Authorization: `Bearer ${token}` }), ...(body && { "Content-Type": "application/json" }) },
    body: body && JSON.stringify(body),
  });
  const text = await response.text();
  assert.ok(response.ok, `${method} ${path}: ${response.status} ${text}`);
  return text ? JSON.parse(text) : null;
}

export async function token([email, password]) {
  return (await api("POST", "/sessions", { body: { email, password } })).access_token;
}

/** Somebody new, who is not seen in any browser. */
export async function somebody() {
  people += 1;
  const email = `somebody-${process.pid}-${people}@example.com`;
  await api("POST", "/users", { body: { email, password: PASSWORD } });
  await admit(email);
  return [email, PASSWORD];
}

/** Takes a desk by its label, at a time of a day; answers the booking. */
export async function taken(account, label, date, from = "10:00", to = "12:00") {
  const bearer = await token(account);
  const { halls } = await api("GET", "/spaces/nevsky", { token: bearer });
  const desk = halls.flatMap((hall) => hall.desks).find((desk) => desk.label === label);
  const at = (time) => `${date}T${time}:00+03:00`;
  return api("POST", "/bookings", { token: bearer, body: { desk: desk.id, starts_at: at(from), ends_at: at(to) } });
}

const run = promisify(execFile);

/** Runs scripts/cluster. */
export async function cluster(...words) {
  const { stdout } = await run(env("MESTO_CLUSTER", "scripts/cluster"), words, { encoding: "utf8", timeout: 180000 });
  return stdout;
}

/** Adds the large example, though other journeys have registered accounts. */
export async function addLargeExample() {
  const binary = env("MESTO_BIN", `${env("CARGO_TARGET_DIR", "target")}/release/mesto`);
  await run(binary, ["demo", "--large", "--force", "--config", `${env("MESTO_DATA", "data")}/cluster.toml`], { timeout: 180000 });
}

/** Kills node N this very moment; the script waits until it is gone, by when another may lead. */
export function kill(number) {
  const pid = readFileSync(`${env("MESTO_DATA", "data")}/run/node-${number}.pid`, "utf8");
  process.kill(Number(pid), "SIGKILL");
}

/** The number of the node that leads, waiting until one does and all are up. */
export async function leader() {
  let status;
  const settled = async () => {
    status = JSON.parse(await cluster("status", "--json"));
    return status.leader && status.nodes.every((one) => one.up);
  };
  await until(settled, "one node leads, and all are up");
  return status.leader;
}

/** Until something holds. */
export async function until(holds, what, patience = PATIENCE) {
  const deadline = Date.now() + patience;
  while (!(await holds())) {
    assert.ok(Date.now() < deadline, `in time: ${what}`);
    await new Promise((done) => setTimeout(done, 50));
  }
}

/**
 * A line to a node that counts what comes over it. Answers of the kind `slow` come in pieces of so many bytes with a pause
 * after each, the others at once.
 */
export async function line({ at = 1, slow = /^$/, piece = 500, pause = 30 } = {}) {
  const counted = { bytes: 0 };
  const wait = () => new Promise((done) => setTimeout(done, pause));
  const ends = new Set();
  const server = createServer((near) => {
    const far = connect(port + at, "127.0.0.1");
    for (const end of [near, far]) {
      ends.add(end);
      end.on("error", () => {});
      end.on("close", () => (ends.delete(end), near.destroy(), far.destroy()));
    }
    near.pipe(far);
    (async () => {
      let crawls = false;
      for await (const chunk of far) {
        counted.bytes += chunk.length;
        const [, kind] = chunk.toString("latin1", 0, 4000).match(/^HTTP\/1\.1 [^]*?\r\ncontent-type: ([^\r;]+)/i) ?? [];
        if (kind) crawls = slow.test(kind);
        for (let from = 0; from < chunk.length; from += crawls ? piece : chunk.length) {
          near.write(chunk.subarray(from, crawls ? from + piece : undefined));
          if (crawls) await wait();
        }
      }
      near.end();
    })().catch(() => {});
  });
  await new Promise((done) => server.listen(0, "127.0.0.1", done));
  const close = async () => {
    for (const end of ends) end.destroy();
    await new Promise((done) => server.close(done));
  };
  return { address: `http://127.0.0.1:${server.address().port}`, counted, close };
}

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const tags = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];
/** What of all that axe looks at changes with the colours alone. */
const ofColours = ["color-contrast", "link-in-text-block"];

async function nothingWrong(page, name, runOnly, covered) {
  const violations = await page.evaluate(async ([runOnly, covered]) => {
    const { violations } = await window.axe.run(covered ? { exclude: covered } : document, { runOnly, resultTypes: ["violations"] });
    return violations.map((one) => ({ id: one.id, help: one.help, nodes: one.nodes.map((at) => `${at.html.slice(0, 160)} ${at.failureSummary?.split("\n")[1] ?? ""}`) }));
  }, [runOnly, covered]);
  const said = violations.map((one) => `${name}: ${one.id}: ${one.help}\n    ${one.nodes.slice(0, 4).join("\n    ")}`);
  assert.equal(said.join("\n"), "", `axe finds nothing on ${name}`);
}

/** Every kind of reader for whom pages are looked at; each in light and dark. */
export const readers = ["en", "ru"].flatMap((language) => [false, true].map((phone) => ({ language, phone })));
export const called = ({ language, phone }) => `${phone ? "phone" : "desktop"}-${language}`;

/** The visible texts that are drawn smaller than 11 px, also by the scale of a drawing. The editor's canvas has a zoom of its own. */
const smallTexts = (page) =>
  page.evaluate(() => {
    const hasText = (it) => [...it.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.data.trim());
    const shown = [...document.body.querySelectorAll("*")].filter((it) => hasText(it) && it.checkVisibility({ visibilityProperty: true }) && !it.closest(".vh, #canvas"));
    const size = (it, scale = it.getScreenCTM?.()) => parseFloat(getComputedStyle(it).fontSize) * (scale ? Math.hypot(scale.a, scale.b) : 1);
    return shown.filter((it) => size(it) < 10.95).map((it) => `${it.closest("svg")?.parentElement.className ?? ""} ${it.tagName}.${it.getAttribute("class")} "${it.textContent.slice(0, 20)}" ${size(it).toFixed(1)} px`);
  });

/** Looks at a page as it stands: its width, the size of its text, and in light and in dark axe, and a picture for whoever asked for them.
 * `covered` selects a part behind a popup's backdrop, where axe would take a half-hidden button for a small one. */
export async function looked(page, how, name, covered) {
  await page.evaluate(() => document.fonts.ready);
  const width = await page.evaluate(() => document.documentElement.scrollWidth);
  assert.ok(width <= page.viewportSize().width, `${name} is ${width} wide`);
  assert.deepEqual((await smallTexts(page)).slice(0, 5), [], `${name} has no text under 11 px`);
  await page.evaluate(axe);
  for (const theme of ["light", "dark"]) {
    await page.emulateMedia({ colorScheme: theme });
    await pictured(page, `${called(how)}-${theme}-${name}`);
    await nothingWrong(page, `${name}, ${theme}`, theme === "light" ? { type: "tag", values: tags } : { type: "rule", values: ofColours }, covered);
  }
  await page.emulateMedia({ colorScheme: "light" });
}
