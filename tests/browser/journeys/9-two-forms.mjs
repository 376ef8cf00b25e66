// No page loses what is typed into one form when another is sent. The pages are found by their links, so a new one is tested too.
import assert from "node:assert/strict";
import { ADMIN, MEMBER, clean, person, register, report, signIn } from "../lib.mjs";

/** Downloads, and what is no page of ours. */
const NOT_A_PAGE = /^\/api\/|\/exports?\b|\.(csv|ics|json)\b|\bformat=/;
/** A form that shows saved values, so that sending it changes nothing. */
const SHOWS_SAVED = "#main form[method=post]:is(:has([name=version]), [action='/profile/letters']):has(.field)";
/** The form that every page has. */
const FOOTER = ".foot form";

/** Addresses that differ only in an id, a date or a filter have the same kind of page. */
function kindOf({ pathname, searchParams }) {
  const path = pathname.replace(/\b[a-z]+_[0-9a-z]{8,}/g, "ID").replace(/\/spaces\/(?!new\b)[^/]+/, "/spaces/SLUG");
  return `${path} ${searchParams.get("tab") ?? ""}`;
}

/** Opens one page of each kind that links lead to from `start`. */
async function* pagesFrom(page, start, isWanted) {
  const waiting = [start];
  const seen = new Set();
  for (const address of waiting) {
    await page.goto(address);
    const links = await page.evaluate(() => [...document.querySelectorAll("a[href]:not([download], svg a)")].map((link) => link.href));
    for (const link of links.map((href) => new URL(href))) {
      const isOurs = link.origin === new URL(page.url()).origin && !NOT_A_PAGE.test(link.pathname + link.search);
      if (!isOurs || !isWanted(link.pathname) || seen.has(kindOf(link))) continue;
      seen.add(kindOf(link));
      waiting.push(link.pathname + link.search);
    }
    yield address;
  }
}

/** Types a text of its own into each field outside the form `other`. Returns the texts with the names of their fields. */
const typeBeside = (page, other) =>
  page.evaluate((other) => {
    const texts = ":is(textarea, input:is([type=text], [type=email], [type=tel], [type=url], [type=number]))";
    const fields = document.querySelectorAll(`#main form[method=post] ${texts}[name]:enabled:not([readonly], [autocomplete=one-time-code])`);
    const beside = [...fields].filter((field) => field.form !== document.querySelector(other));
    return beside.map((field, number) => [(field.value = String(7100 + number)), field.name]);
  }, other);

/** Sends a form, and waits for the page that answers it. */
async function send(page, form) {
  await page.evaluate((selector) => {
    const found = document.querySelector(selector);
    document.getElementById("main").dataset.isOld = "yes";
    found.requestSubmit(found.querySelector("[name=theme][aria-pressed=true]"));
  }, form);
  await page.locator("#main:not([data-is-old])").waitFor();
  await page.waitForLoadState();
}

/** Returns the names of the fields that lose their text when the form `other` is sent; `null` if the page has no such pair. */
async function lostBy(page, address, other) {
  if (!(await page.evaluate((selector) => document.querySelector(selector)?.checkValidity(), other))) return null;
  const typed = await typeBeside(page, other);
  if (!typed.length) return null;

  // A form may lead to another page. The texts must then be there on the way back.
  const path = new URL(page.url()).pathname;
  await send(page, other);
  if (new URL(page.url()).pathname !== path) await page.goto(address);
  const values = await page.evaluate(() => [...document.querySelectorAll("input, textarea")].map((field) => field.value));
  await page.goto(address);
  return typed.filter(([text]) => !values.includes(text)).map(([, name]) => name);
}

async function checkEveryPage(account, start, isWanted, expected) {
  const page = await person();
  await signIn(page, account);

  const lost = [];
  const tested = [];
  for await (const address of pagesFrom(page, start, isWanted)) {
    for (const other of [SHOWS_SAVED, FOOTER]) {
      const names = await lostBy(page, address, other);
      if (names) tested.push(address);
      if (names?.length) lost.push(`${address}, ${other === FOOTER ? "by the footer" : "by saving"}: ${names.join(", ")}`);
    }
  }

  report(`${tested.length} pairs of forms on ${new Set(tested).size} pages`);
  assert.deepEqual(lost, []);
  for (const address of expected) assert.ok(tested.includes(address), `${address} was found`);
  clean(page);
}

const isStaffs = (path) => path.startsWith("/admin");

export const journeys = {
  "Profile says that a typed name is not saved, and keeps it from the next user": async () => {
    const page = await person();
    await register(page);
    await page.goto("/profile");
    await page.fill("[name=display_name]", "Typed Name");
    await page.fill("[name=current_password]", "never stored");
    await page.click("form[action='/profile/letters'] button");
    await page.waitForURL(/done=/);
    await page.locator(".field:has([name=display_name])").getByText("Not saved yet").waitFor();
    assert.equal(await page.inputValue("[name=display_name]"), "Typed Name");
    assert.equal(await page.inputValue("[name=current_password]"), "");

    // This form is refused, and its answer takes the page's place without a load.
    await page.fill("[name=display_name]", "x".repeat(500));
    const topic = page.locator("[name=topic]").first();
    await topic.uncheck();
    await page.click("form[action='/profile/name'] button");
    await page.locator("[name=display_name][aria-invalid]").waitFor();
    assert.equal(await topic.isChecked(), false);

    await page.locator("form[action='/sign-out'] button").first().click();
    await page.waitForURL((url) => !url.pathname.startsWith("/profile"));
    await signIn(page, MEMBER);
    await page.goto("/profile");
    assert.equal(await page.locator(".unsaved").count(), 0);
    clean(page);
  },
};

export const alone = {
  "no page of a member loses typed text": () => checkEveryPage(MEMBER, "/", (path) => !isStaffs(path), ["/profile"]),
  "no page of staff loses typed text": () => checkEveryPage(ADMIN, "/admin/today", isStaffs, ["/admin/plans", "/admin/invoicing"]),
};
