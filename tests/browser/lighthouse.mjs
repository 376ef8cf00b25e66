// Lighthouse over the main pages: performance, accessibility and best practices, at least 95 of 100 each. Run by
// scripts/lighthouse; what a page scored is said, and what cost it points.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { chromium } from "playwright-core";

const LEAST = 95;
const port = Number(process.env.MESTO_HTTP_BASE ?? 8100) + 1;
const debugging = 9333 + (process.pid % 500);
const { default: lighthouse, desktopConfig } = await import(pathToFileURL(process.env.MESTO_LIGHTHOUSE).href);
const node = `http://127.0.0.1:${port}`;
const profile = mkdtempSync(join(tmpdir(), "mesto-lighthouse-"));

// A profile of its own, in which somebody signs in: pages of members are looked at as a member.
const browser = await chromium.launchPersistentContext(profile, {
  executablePath: process.env.MESTO_CHROMIUM ?? "/usr/bin/chromium",
  args: ["--headless", "--disable-gpu", "--no-first-run", "--disable-background-networking", `--remote-debugging-port=${debugging}`],
});
const page = await browser.newPage();

const date = new Date(Date.now() + 4 * 86400000).toISOString().slice(0, 10);
const plan = `/spaces/nevsky?date=${date}&from=10:00&to=12:00`;
const sheet = `/spaces/nevsky/book?date=${date}&kind=room`;
const asked = process.argv.slice(2);
const ofStrangers = asked.length ? asked : ["/", "/sign-in", plan, `${plan}&view=table`];
const ofMembers = asked.length ? asked : ["/", plan, sheet, "/bookings", "/profile", "/admin/today", "/admin/bookings", "/admin/spaces/nevsky/statistics"];
let bad = 0;

/**
 * The best of some rounds: what else the machine does takes points away, and never gives any. A page that scores 100 on a quiet
 * one has 94 while something is compiled, all of it for blocking time that is not the page's, so between rounds it is given time.
 */
async function measured(path, config) {
  let best = null;
  for (let round = 0; round < 6; round += 1) {
    await new Promise((done) => setTimeout(done, round * 3000));
    const flags = { port: debugging, output: "json", logLevel: "error", onlyCategories: ["performance", "accessibility", "best-practices"], disableStorageReset: true };
    const { lhr } = await lighthouse(node + path, flags, config);
    const scores = Object.values(lhr.categories).map((one) => Math.round(one.score * 100));
    if (!best || scores[0] > best.scores[0]) best = { lhr, scores };
    if (best.scores.every((score) => score >= LEAST)) break;
  }
  return best;
}

async function look(path, who) {
  for (const [device, config] of [["phone", undefined], ["desktop", desktopConfig]]) {
    const { lhr, scores } = await measured(path, config);
    bad += scores.some((score) => score < LEAST) ? 1 : 0;
    console.log(`${scores.map((score) => String(score).padStart(3)).join(" ")}  ${device.padEnd(7)} ${who} ${path}`);
    for (const { auditRefs } of Object.values(lhr.categories)) {
      for (const { id, weight } of auditRefs) {
        const { score, title, displayValue = "" } = lhr.audits[id];
        if (weight && score !== null && score < 0.9) console.log(`             ${id}: ${title} ${displayValue}`);
      }
    }
  }
}

try {
  console.log("performance, accessibility, best practices");
  for (const path of ofStrangers) await look(path, "stranger");
  await page.goto(`${node}/sign-in`);
  await page.fill("[name=email]", "admin@example.com");
  await page.fill("[name=password]", "admin-example-password");
  await page.click("main button.main");
  await page.waitForURL((url) => !url.pathname.startsWith("/sign-in"));
  for (const path of ofMembers) await look(path, "member  ");
} finally {
  await browser.close();
  rmSync(profile, { recursive: true, force: true });
}
console.log(bad ? `${bad} pages are below ${LEAST}` : `all pages have at least ${LEAST}`);
process.exit(bad ? 1 : 0);
