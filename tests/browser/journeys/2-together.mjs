// Several people, and several nodes.
import assert from "node:assert/strict";
import { api, bookedOnPlan, clean, cluster, day, kill, leader, node, person, plan, register, report, sheetSettled, token, until } from "../lib.mjs";
import { inBoth, words } from "../words.mjs";

const state = (page, id) => page.locator(`#${id}`).getAttribute("class");

/** Picks a desk by its number on the plan, and answers its id. */
async function pick(page, number) {
  const desk = page.locator("a.desk.free").nth(number);
  const id = await desk.getAttribute("id");
  await desk.click();
  return id;
}

export const journeys = {
  ...inBoth("two want one desk: one gets it, the other the nearest", async (language, say) => {
    const date = day(language === "en" ? 7 : 8);
    const [anna, boris] = [await person({ language, at: 1 }), await person({ language, at: 2 })];
    await register(anna);
    await register(boris);
    await Promise.all([anna.goto(plan(date)), boris.goto(plan(date))]);
    const id = await pick(anna, 6);
    await boris.locator(`#${id}`).click();

    // Neither form arrives before both are on their way, or the live plan would warn the slower one.
    const held = [];
    for (const page of [anna, boris]) {
      await page.route("**/bookings", (route) => (held.length < 2 ? held.push(route) : route.continue()));
      await page.locator("#desk-form button").click();
    }
    await until(() => held.length === 2, "both forms are on their way");
    await Promise.all(held.map((route) => route.continue()));

    const over = (page) => page.locator("dialog[open] .sheet-refusal, .toast").first().waitFor();
    await Promise.all([over(anna), over(boris)]);
    const lost = [];
    for (const page of [anna, boris]) if (await page.locator(".sheet-refusal").count()) lost.push(page);
    assert.equal(lost.length, 1, "exactly one has the desk");
    const [loser] = lost;
    assert.equal(await loser.innerText(".sheet-refusal strong"), say.quicker);

    const nearest = loser.locator(".alternatives button").first();
    const label = await nearest.innerText();
    await nearest.click();
    await loser.locator(".sheet-refusal").waitFor({ state: "detached" });
    await sheetSettled(loser);
    await loser.click("#sheet-book");
    assert.ok((await bookedOnPlan(loser)).includes(`${say.booked} ${label}`));
    assert.match(await state(loser, id), /taken/);
    assert.match(await state(loser === anna ? boris : anna, id), /mine/);
    clean(anna);
    clean(boris);
  }),

  async "a booking on another node changes the plan before your eyes"() {
    const date = day(9);
    const watcher = await person({ at: 3 });
    await watcher.goto(plan(date));
    await watcher.locator(".find[data-live=yes]").waitFor();
    const other = await person({ at: 2 });
    await register(other);
    await other.goto(plan(date));
    const id = await pick(other, 3);
    await watcher.locator(`#${id}`).click();
    assert.match(await state(watcher, id), /free/);
    const before = watcher.url();
    await other.locator("#desk-form button").click();
    await bookedOnPlan(other);
    const began = Date.now();
    await until(async () => /taken/.test(await state(watcher, id)), "the desk is taken on the watcher's plan");
    report(`seen on the other node after ${Date.now() - began} ms`);
    assert.equal(watcher.url(), before);
    assert.equal(await watcher.textContent("#desk-state"), "Booked");
    assert.ok(await watcher.isHidden("#desk-link"), "it is no longer offered");
    await other.locator("#find-note .own a").click();
    // A node that cannot say at once what has changed is asked again, and not all the time.
    const asked = [];
    await watcher.route(/day\.json/, async (route) => {
      asked.push(Date.now());
      if (asked.length > 3) await route.continue();
      else await route.fulfill({ status: 503, body: "" });
    });
    await other.locator('.ticket form[action$="/cancel"] button').click();
    await other.waitForURL(/done=cancelled/);
    await until(async () => /free/.test(await state(watcher, id)), "and free again");
    assert.ok(asked.length >= 4 && asked[3] - asked[0] > 2000, `asked after ${asked.map((at) => at - asked[0])} ms`);
    clean(watcher);
  },
};

const offline = {
  async "the offline page looks again after ever longer pauses"() {
    const page = await person();
    await page.addInitScript(() => (navigator.serviceWorker.register = async () => {}));
    const body = await (await fetch(`${node(1)}/offline`)).text();
    // The time between two loads includes the loading itself, so it is the page's timers that are compared.
    const timers = [];
    await page.exposeFunction("noteTimer", (delay) => timers.push(delay));
    await page.addInitScript(() => {
      const start = setTimeout;
      window.setTimeout = (handler, delay, ...rest) => {
        if (delay >= 1000) window.noteTimer(delay);
        return start(handler, delay, ...rest);
      };
    });
    const loads = [];
    // Somebody answers, and the page cannot be had all the same.
    await page.route(/\/bookings/, async (route) => {
      loads.push(Date.now());
      await route.fulfill({ contentType: "text/html", body });
    });
    await page.goto("/bookings");
    await until(async () => loads.length >= 4, "it has looked three times");
    assert.deepEqual(timers.slice(0, 3), [1000, 2000, 4000]);
    assert.ok(loads[3] - loads[2] > 3900, `the third pause was ${loads[3] - loads[2]} ms`);
  },

  async "the offline page speaks the language that its reader has chosen since"() {
    const page = await person();
    await page.goto("/find");
    await page.evaluate(() => navigator.serviceWorker.ready.then(() => true));
    await page.locator(".choices button[lang=ru]").click();
    await page.locator("html[lang=ru]").waitFor({ state: "attached" });
    const kept = () => page.evaluate(async () => (await (await caches.match("/offline")).text()).includes('<html lang="ru"'));
    await until(kept, "it is kept anew");
    clean(page);
  },
};
Object.assign(journeys, offline);

export const alone = {
  ...inBoth("the leader is killed in the middle of a booking", async (language, say) => {
    const lead = await leader();
    const page = await person({ language, at: (lead % 3) + 1 });
    const account = await register(page);
    await page.goto(plan(day(language === "en" ? 10 : 11)));
    await pick(page, 5);
    // The form is on its way when the leader dies.
    await page.route("**/bookings", async (route) => {
      kill(lead);
      await route.continue();
    });
    await page.locator("#desk-form button").click();
    const message = await bookedOnPlan(page);
    await page.unroute("**/bookings");
    assert.ok(message.includes(say.booked), message);
    await cluster("start", String(lead));
    const mine = await api("GET", "/bookings", { token: await token(account), at: lead });
    assert.equal(mine.items.length, 1, "it counted once");
    clean(page);
  }),

  ...inBoth("the node that a browser talks to is killed, and comes back", async (language, say) => {
    const lead = await leader();
    const own = (lead % 3) + 1;
    const page = await person({ language, at: own });
    const account = await register(page);
    await page.goto(plan(day(language === "en" ? 14 : 15)));
    await pick(page, 8);
    await cluster("kill", String(own));
    await page.locator("#desk-form button").click();
    await page.locator(".note", { hasText: say.noAnswer }).waitFor();
    await cluster("start", String(own));
    assert.ok((await bookedOnPlan(page)).includes(say.waited));
    const mine = await api("GET", "/bookings", { token: await token(account), at: lead });
    assert.equal(mine.items.length, 1, "it counted once");
  }),

  async "without a majority the page says so, and goes on by itself"() {
    const lead = await leader();
    const others = [1, 2, 3].filter((one) => one !== lead);
    const page = await person({ at: lead });
    await register(page);
    for (const other of others) await cluster("kill", String(other));
    await page.goto("/bookings");
    await page.locator(".banner.stale").waitFor();
    assert.match(await page.innerText(".banner.stale"), /Reconnecting… This page may be slightly out of date/);
    for (const other of others) await cluster("start", String(other));
    await until(async () => (await page.locator("main h1").count()) === 1 && (await page.locator(".banner.stale").count()) === 0, "the page is fresh again");
    await leader();
  },

  async "where nobody answers the offline page stands in, and goes on by itself"() {
    const page = await person({ at: 2 });
    await page.goto("/find");
    await page.evaluate(() => navigator.serviceWorker.ready.then(() => true));
    await page.reload();
    await cluster("kill", "2");
    await page.goto("/find");
    assert.equal(await page.locator("h1").innerText(), words.en.offline);
    await cluster("start", "2");
    await page.locator("h1", { hasText: "Find a desk" }).waitFor();
    await leader();
  },
};
