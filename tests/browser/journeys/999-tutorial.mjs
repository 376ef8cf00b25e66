// A newcomer's first minutes in a new example: the front page, both menus, and docs/tutorial.md step by step. It replaces the shared
// cluster's data, so it comes last.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { ADMIN, MEMBER, called, clean, cluster, day, leader, looked, person, signIn, until } from "../lib.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("playwright-core").Locator} Locator */

const TUTORIAL = readFileSync(new URL("../../../docs/tutorial.md", import.meta.url), "utf8");
const SCREEN = { width: 1366, height: 800 };
const WIDTHS = [{ language: "en", phone: false }, { language: "en", phone: true }];

/** Takes the tutorial's labels in their order, so that the journey fails if it does anything else than the text says. */
class Reader {
  /** Each with its stars: two for what is pressed, and one for what is seen. */
  labels = TUTORIAL.replace(/\s+/g, " ").match(/\*\*[^*]+\*\*|\*[^*]+\*/g) ?? [];

  /**
   * Presses the first visible link, button or fold whose name contains the label.
   * @param {Page | Locator} within
   * @param {string} label
   */
  async press(within, label) {
    assert.equal(this.labels.shift(), `**${label}**`);
    const name = new RegExp(label.replace("'", "['’]"));
    const named = within.getByRole("link", { name }).or(within.getByRole("button", { name }));
    await named.or(within.locator("summary", { hasText: name })).filter({ visible: true }).first().click();
  }

  /**
   * @param {Page} page
   * @param {string} text
   */
  async see(page, text) {
    assert.equal(this.labels.shift(), `*${text}*`);
    await page.locator("main").getByText(text).filter({ visible: true }).first().waitFor();
  }
}

/** @param {Parameters<typeof person>[0]} how */
async function visitor(how = {}) {
  const page = await person(how);
  if (!how.phone) await page.setViewportSize(SCREEN);
  return page;
}

/**
 * @param {string[]} account
 * @param {Parameters<typeof person>[0]} how
 */
async function open(account, how = {}) {
  const page = await visitor(how);
  await signIn(page, account);
  return page;
}

/** @param {Locator} links */
const addresses = (links) => links.evaluateAll((all) => all.map((link) => link.getAttribute("href") ?? ""));

/**
 * Opens a page, which must be neither empty nor an error, and looks at it.
 * @param {Page} page
 * @param {{ language: string, phone: boolean }} how
 * @param {string} path
 */
async function visit(page, how, path) {
  assert.ok((await page.goto(path))?.ok(), path);
  const complaints = await page.locator("main :is(.empty, .alert):visible").allInnerTexts();
  assert.deepEqual(complaints, [], `${path} on ${called(how)}`);
  await looked(page, how, `example${path.replace(/\W+/g, "-")}`);
}

/**
 * Opens the newest email to an address, and returns its first link.
 * @param {Page} page the example's emails
 * @param {string} address
 */
async function linkInEmail(page, address) {
  const email = page.locator("#mailbox details", { has: page.locator("summary", { hasText: address }) }).first();
  await until(async () => (await page.reload()) && (await email.count()), `an email to ${address}`);
  if ((await email.getAttribute("open")) === null) await email.locator("summary").click();
  return email.getByRole("link").first().innerText();
}

/** @param {Reader} reader */
async function asMember(reader) {
  const page = await open(MEMBER);
  await reader.press(page.locator("header"), "Desks");
  await reader.see(page, "Foundry Coworking");

  await page.locator(`main a[href*="date=${day(1)}"]`).first().click();
  await page.waitForURL(/date=/);
  await page.locator("a.desk.free").first().click();
  await page.locator("#desk-form", { hasText: "€" }).waitFor();
  await reader.press(page.locator("#desk-form"), "Book");
  await page.locator("#find-note .own").waitFor();

  await reader.press(page.locator("header"), "Bookings");
  await reader.see(page, "Weekly review");
  clean(page);
}

/**
 * @param {Reader} reader
 * @param {Page} page
 */
async function checkIn(reader, page) {
  await reader.press(page.locator("#today-rows"), "Check in");
  await page.locator(".toast", { hasText: "checked in" }).waitFor();
}

/**
 * @param {Reader} reader
 * @param {Page} page
 */
async function atFrontDesk(reader, page) {
  const menu = page.locator("nav.sections");
  await reader.press(page.locator("header"), "Manage");
  await checkIn(reader, page);

  await reader.press(menu, "Bookings");
  await reader.press(page.locator(".entry-tabs"), "Requests");
  await reader.see(page, "Pitch to a new client");
  await reader.press(page.locator(".request", { hasText: "Pitch to a new client" }), "Approve");
  await page.locator(".toast").waitFor();

  await reader.press(menu, "Example emails");
  await page.locator("#mailbox summary", { hasText: MEMBER[0] }).first().waitFor();
  const customer = await person();
  await customer.goto(await linkInEmail(page, "maria@kestrel.example"));
  await reader.see(customer, "Ring at the green gate");
  assert.match(await customer.innerText("main"), /€40/);
}

/**
 * @param {Reader} reader
 * @param {Page} page
 */
async function asOwner(reader, page) {
  const menu = page.locator("nav.sections");
  await reader.press(menu, "Plans and prices");
  await reader.see(page, "Rooms cost €18 an hour");

  await reader.press(menu, "Month's end");
  await reader.press(page, "review and close it");
  await page.waitForURL(/month=/);
  await reader.see(page, "Harbour Legal");
  await reader.press(page.locator("main"), "Outside customers");
  await reader.see(page, "Brightside Language School");
  await reader.press(page.locator("#close"), "Close");
  await reader.press(page.locator("#close form"), "Close");
  await page.locator("#close").waitFor({ state: "detached" });

  const download = page.waitForEvent("download");
  await reader.press(page.locator("#export"), "Export invoices");
  const file = readFileSync(await (await download).path(), "utf8");
  assert.ok(new Set(file.match(/F-\d{4}/g)).size > 200, "the invoices have numbers");
}

/** @param {Reader} reader */
async function asOperator(reader) {
  const first = await leader();
  const page = await open(ADMIN, { at: (first % 3) + 1 });
  await page.goto("/admin/statement");
  assert.match(await cluster("kill", String(first)), /is killed/);

  await reader.press(page.locator("nav.sections"), "Today");
  await checkIn(reader, page);
  await reader.press(page.locator("nav.sections"), "System");
  await page.waitForURL(/cluster/);

  await cluster("start", String(first));
  const isWhole = async () => /3 nodes have the same state/.test(await cluster("status").catch(() => ""));
  await until(isWhole, "the digests are equal");
}

export const alone = {
  async "every link on the front page works"() {
    await cluster("up", "--fresh", "--large");
    for (const how of WIDTHS) {
      const page = await visitor(how);
      await visit(page, how, "/");
      for (const path of await addresses(page.locator("main a"))) await visit(page, how, path);
      clean(page);
    }
  },

  async "a visitor asks for a room, and confirms by the email"() {
    const page = await person();
    await page.goto("/spaces/foundry/request");
    const photo = page.getByRole("img", { name: "Photo of Anvil" });
    assert.ok(await photo.evaluate((/** @type {HTMLImageElement} */ image) => image.decode().then(() => image.naturalWidth)));

    await page.getByRole("link", { name: "Next day" }).click();
    await page.getByRole("button", { name: /Anvil/ }).click();
    await page.fill("[name=name]", "Vera Visitor");
    await page.fill("[name=email]", "vera@visitor.example");
    await page.click("main button.main");
    await page.locator("#example-emails").waitFor();

    const admin = await open(ADMIN);
    await admin.goto("/admin/mailbox");
    await page.goto(await linkInEmail(admin, "vera@visitor.example"));
    await Promise.all([page.waitForEvent("load"), page.click("main button.main")]);
    await admin.goto("/admin/requests");
    await admin.locator(".request", { hasText: "Vera Visitor" }).waitFor();
  },

  async "every entry of both menus shows something"() {
    const menus = [
      { account: MEMBER, start: "/", entries: "header nav a" },
      { account: ADMIN, start: "/admin/today", entries: "nav.sections a" },
    ];
    for (const how of WIDTHS) {
      for (const { account, start, entries } of menus) {
        const page = await open(account, how);
        await page.goto(start);
        const paths = await addresses(page.locator(entries));
        assert.ok(paths.length >= 4, entries);
        for (const path of paths) await visit(page, how, path);
        clean(page);
      }
    }
  },

  async "both accounts start in the busy space"() {
    for (const account of [MEMBER, ADMIN]) {
      const page = await open(account);
      await page.locator("header").getByRole("link", { name: "Desks" }).click();
      await page.waitForURL(/spaces\/foundry/);
    }
  },

  async "the top menu fits a tablet"() {
    for (const language of ["de", "fr", "ru"]) {
      const page = await open(ADMIN, { language });
      for (const width of [641, 780, 897]) {
        await page.setViewportSize({ width, height: 1024 });
        assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width, language);
      }
    }
  },

  async "its steps lead to a month's invoices and past a killed leader"() {
    const reader = new Reader();
    await asMember(reader);
    const page = await open(ADMIN, { at: 2 });
    await atFrontDesk(reader, page);
    await asOwner(reader, page);
    await asOperator(reader);
    assert.deepEqual(reader.labels, [], "no step is left");
    clean(page);
  },
};
