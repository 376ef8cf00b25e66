// Runs the core journeys in each browser. A journey also fails if a script of any of its pages had an error.
import assert from "node:assert/strict";
import { engines, start } from "./engines.mjs";
import { journeys } from "./journeys.mjs";
import { Page, WIDE, eventually } from "./page.mjs";
import { PLANTED, startRelay } from "./watch.mjs";

/**
 * Checks that no script had an error. A planted one must arrive first, so the check can fail.
 * @param {Page} page
 * @param {string[]} errors
 */
async function hadNoErrors(page, errors) {
  await page.driver.executeScript(() => dispatchEvent(new Event("plant")));
  await eventually(async () => assert.ok(errors.some((error) => error.includes(PLANTED)), "a page's errors are reported"));
  assert.deepEqual(errors.filter((error) => !error.includes(PLANTED)), [], "no script has an error");
}

/**
 * Walks a journey, which begins signed out. The relay's port is new, so the pages find no storage and no service worker.
 * @param {import("selenium-webdriver").WebDriver} driver
 * @param {string} engine
 * @param {string} name
 */
async function travel(driver, engine, name) {
  const relay = await startRelay();
  const page = new Page(driver, engine, relay.address);
  try {
    await page.open("/sign-in");
    await driver.manage().deleteAllCookies();
    await page.resize(WIDE);

    await journeys[name](page);
    await hadNoErrors(page, relay.errors);
  } catch (error) {
    for (const line of relay.errors) console.log(`     ${line}`);
    await page.picture(`failed-${name.replace(/\W+/g, "-")}`, process.env.MESTO_SHOTS_DIR || "target/browser").catch(() => {});
    throw error;
  } finally {
    relay.close();
  }
}

// The browser is ended on exit, which a signal would skip.
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));

const wanted = process.argv.slice(2);
const isWanted = (/** @type {string} */ title) => wanted.length === 0 || wanted.some((part) => title.includes(part));
const failures = [];
let count = 0;

for (const engine of Object.keys(engines)) {
  const names = Object.keys(journeys).filter((name) => isWanted(`${engine}: ${name}`));
  if (names.length === 0) continue;
  count += names.length;

  const { driver, printed, stop } = await start(engines[engine]);
  console.log(`${engine} ${(await driver.getCapabilities()).getBrowserVersion()}`);
  for (const name of names) {
    const began = Date.now();
    try {
      await travel(driver, engine, name);
      console.log(`ok   ${engine}: ${name} (${((Date.now() - began) / 1000).toFixed(1)} s)`);
    } catch (error) {
      console.log(`FAIL ${engine}: ${name}\n${error.stack}\n${printed.splice(0).slice(-10).join("\n")}`);
      failures.push(`FAIL ${engine}: ${name}: ${error.message.split("\n")[0]}`);
    }
  }
  await stop();
}

if (count === 0) {
  console.log(`no journey is called ${wanted.join(" or ")}`);
  process.exit(2);
}
console.log(failures.length > 0 ? `${failures.length} of ${count} journeys failed:\n${failures.join("\n")}` : `all ${count} journeys went well`);
process.exit(failures.length > 0 ? 1 : 0);
