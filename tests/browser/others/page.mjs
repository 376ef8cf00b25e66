// What a person does in a browser. WebDriver waits for nothing, so each step is tried until the page is ready for it.
import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { By } from "selenium-webdriver";
import { PATIENCE_MS } from "./engines.mjs";

export const WIDE = { width: 1366, height: 800 };
/** Firefox makes no window narrower. The pages have their layout for phones there. */
export const NARROW = { width: 500, height: 844 };

/**
 * Repeats an attempt until it does not throw.
 * @template T
 * @param {() => Promise<T>} attempt
 */
export async function eventually(attempt) {
  const deadline = Date.now() + PATIENCE_MS;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (Date.now() > deadline) throw error;
      await sleep(100);
    }
  }
}

export class Page {
  /**
   * @param {import("selenium-webdriver").WebDriver} driver
   * @param {string} engine
   * @param {string} site the address at which the pages are
   */
  constructor(driver, engine, site) {
    this.driver = driver;
    this.engine = engine;
    this.site = site;
  }

  /** @param {string} path */
  open(path) {
    return this.driver.get(this.site + path);
  }

  /** Opens a tab and goes there. WebKit's driver leaves a new tab hidden, so there it is a window. */
  addTab() {
    return this.driver.switchTo().newWindow(this.engine === "webkit" ? "window" : "tab");
  }

  /**
   * Sizes the window so that the page has this much room.
   * @param {{ width: number, height: number }} size
   */
  async resize({ width, height }) {
    const window = this.driver.manage().window();
    const measure = () => this.driver.executeScript(() => ({ width: innerWidth, height: innerHeight }));
    const outer = await window.getRect();
    const inner = await measure();
    if (inner.width === width && inner.height === height) return;

    await window.setRect({ width: width + outer.width - inner.width, height: height + outer.height - inner.height });
    await eventually(async () => assert.deepEqual(await measure(), { width, height }));
  }

  /**
   * Acts on the first element that matches, once there is one.
   * @template T
   * @param {string} selector
   * @param {(element: import("selenium-webdriver").WebElement) => Promise<T>} act
   */
  on(selector, act) {
    return eventually(async () => {
      const [element] = await this.driver.findElements(By.css(selector));
      assert.ok(element, `the page has ${selector}`);
      return act(element);
    });
  }

  /**
   * Waits until an element is there, and its visible text matches.
   * @param {string} selector
   * @param {RegExp} [text]
   */
  shows(selector, text = /^/) {
    const read = (/** @type {HTMLElement} */ element) => element.innerText ?? element.textContent;
    return this.on(selector, async (element) => assert.match((await this.driver.executeScript(read, element)).replaceAll("\u2060", ""), text));
  }

  /** @param {string} selector */
  lacks(selector) {
    return eventually(async () => assert.equal((await this.driver.findElements(By.css(selector))).length, 0, `the page lacks ${selector}`));
  }

  /**
   * @param {string} selector
   * @param {string} value
   */
  holds(selector, value) {
    return this.on(selector, async (field) => assert.equal(await field.getProperty("value"), value));
  }

  /** @param {string} selector */
  click(selector) {
    return this.on(selector, (element) => element.click());
  }

  /**
   * Clicks a point of an element with the mouse. Unlike `click`, this also works within a drawing.
   * @param {string} selector
   * @param {number} down the share of the element's height that is above the point
   */
  point(selector, down = 0.5) {
    return this.on(selector, async (element) => {
      const box = await this.driver.executeScript((/** @type {Element} */ found) => found.getBoundingClientRect().toJSON(), element);
      await this.driver.actions().move({ x: Math.round(box.x + box.width / 2), y: Math.round(box.y + box.height * down) }).press().release().perform();
    });
  }

  /**
   * @param {string} selector
   * @param {...string} keys
   */
  type(selector, ...keys) {
    return this.on(selector, (field) => field.sendKeys(...keys));
  }

  /**
   * @param {string} selector
   * @param {string} value
   */
  select(selector, value) {
    return this.click(`${selector} option[value="${value}"]`);
  }

  /**
   * Checks that an element can be pressed without scrolling, and that the page is no wider than the window.
   * @param {string} selector
   */
  hasInView(selector) {
    const look = (/** @type {Element} */ element) => {
      const { left, top, right, bottom } = element.getBoundingClientRect();
      const isOnTop = (/** @type {number} */ y) => element.contains(document.elementFromPoint((left + right) / 2, y));
      return { isInView: isOnTop(top + 2) && isOnTop(bottom - 2), fits: document.documentElement.scrollWidth <= innerWidth };
    };
    return this.on(selector, async (element) => assert.deepEqual(await this.driver.executeScript(look, element), { isInView: true, fits: true }));
  }

  /**
   * Saves a picture of the window, if there is a folder for it.
   * @param {string} name
   */
  async picture(name, folder = process.env.MESTO_SHOTS_DIR) {
    if (!folder) return;
    mkdirSync(folder, { recursive: true });
    writeFileSync(`${folder}/${this.engine}-${name}.png`, await this.driver.takeScreenshot(), "base64");
  }
}
