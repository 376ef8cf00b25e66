// How fast it is: reported, and held to generous bounds.
import assert from "node:assert/strict";
import { ADMIN, api, clean, day, line, person, plan, register, report, signIn, token } from "../lib.mjs";

/** What the yardstick below takes on the machine that the bounds are meant for, in milliseconds. */
const YARDSTICK_MS = 110;

/** A hall with five hundred desks. */
async function large() {
  const desks = [];
  for (let row = 0; row < 20; row += 1) {
    for (let at = 0; at < 25; at += 1) {
      desks.push({ label: `L-${row * 25 + at + 1}`, x: 100 + at * 150, y: 120 + row * 120, rotation: row % 2 ? 180 : 0, features: at % 3 ? ["monitor"] : ["lamp"] });
    }
  }
  const hours = Object.fromEntries(["mon", "tue", "wed", "thu", "fri", "sat", "sun"].map((one) => [one, [["08:00", "22:00"]]]));
  const body = {
    slug: "large",
    name: "A large hall",
    time_zone: "Europe/Moscow",
    visibility: "public",
    opening_hours: hours,
    halls: [{ name: "Hangar", plan: { width: 3900, height: 2600, walls: [], labels: [] }, zones: [], desks }],
  };
  await api("PUT", "/admin/spaces/large", { token: await token(ADMIN), body });
}

/** How large the newest answer about a day was, in KiB. */
const answerSize = (page) =>
  page.evaluate(() => performance.getEntriesByType("resource").filter((one) => one.name.includes("day.json")).at(-1).decodedBodySize / 1024);

/** Adds up by how much a page moves by itself, and says what moved. */
const watchMoves = (page) =>
  page.addInitScript(() => {
    window.moved = [];
    const called = (node) => (node ? `${node.nodeName.toLowerCase()}${node.id && `#${node.id}`}.${node.className?.baseVal ?? node.className ?? ""}` : "what is gone");
    new PerformanceObserver((list) => {
      for (const one of list.getEntries()) if (!one.hadRecentInput) window.moved.push(`${one.value.toFixed(4)}: ${one.sources.map(({ node }) => called(node)).join(", ")}`);
    }).observe({ type: "layout-shift", buffered: true });
  });

/** Nothing has moved, once all that was painted has been looked at by the observer. */
async function stands(page, what) {
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(done, 50)))));
  assert.deepEqual(await page.evaluate(() => window.moved), [], `${what} stands still`);
}

export const alone = {
  async "the first view weighs little, with all that is kept for later"() {
    for (const [language, path] of [["en", "/"], ["ru", "/"], ["ru", plan(day(3))]]) {
      const counting = await line();
      const page = await person({ language, line: counting });
      await watchMoves(page);
      await page.goto(path);
      const first = await page.evaluate(() => performance.getEntriesByType("navigation")[0].responseStart);
      const seen = counting.counted.bytes;
      await page.evaluate(() => navigator.serviceWorker.ready.then(() => true));
      const { bytes } = counting.counted;
      report(`${path} (${language}): ${(bytes / 1024).toFixed(1)} KiB on the line, ${(seen / 1024).toFixed(1)} until it was loaded; first byte after ${first.toFixed(0)} ms`);
      await stands(page, path);
      assert.ok(bytes > 20 * 1024, `${bytes} bytes cannot be all`);
      assert.ok(bytes < 100 * 1000, `${bytes} bytes`);
      clean(page);
    }
  },

  async "nothing moves, however late its parts come"() {
    const strangers = ["/", "/sign-in", plan(day(3)), `${plan(day(3))}&view=table`, `${plan(day(3))}&view=timeline`];
    const members = ["/", "/bookings", "/profile", "/admin/spaces", "/admin/spaces/nevsky", "/admin/bookings", "/admin/spaces/nevsky/statistics", "/admin/cluster"];
    members.push("/admin/today?space=nevsky", `/spaces/nevsky/book?date=${day(3)}`);
    // The page itself comes slowly, so that a browser could show half of it; or what makes it look as it does.
    for (const [phone, slow] of [[false, /html/], [true, /html/], [false, /css|font|javascript/]]) {
      const page = await person({ phone, line: await line({ slow }) });
      await watchMoves(page);
      const look = async (path) => {
        // As if for the first time.
        await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
        await page.goto(path);
        await stands(page, `${path}${phone ? " on a phone" : ""}, while ${slow.source} is slow,`);
      };
      for (const path of strangers) await look(path);
      await signIn(page, ADMIN);
      for (const path of members) await look(path);
      clean(page);
    }
  },

  async "the time to render"() {
    const page = await person();
    await register(page);
    for (const path of ["/", plan(day(3)), `${plan(day(3))}&view=timeline`, "/bookings", "/profile"]) {
      const times = [];
      for (let round = 0; round < 7; round += 1) {
        await page.goto(path);
        times.push(await page.evaluate(() => { const [one] = performance.getEntriesByType("navigation"); return one.responseEnd - one.requestStart; }));
      }
      times.sort((a, b) => a - b);
      report(`${path}: median ${times[3].toFixed(1)} ms, most ${times[6].toFixed(1)} ms`);
      assert.ok(times[3] < 200, `${path}: ${times[3]} ms`);
    }
  },

  async "five hundred desks"() {
    await large();
    const page = await person();
    await page.goto(`/spaces/large?date=${day(3)}&from=10:00&to=12:00`);
    await page.locator(".find[data-live=yes]").waitFor();
    assert.equal(await page.locator("a.desk").count(), 500);
    // What the browser's main thread worked for it: on a machine that has other things to do, the clock on the wall says
    // more about those than about the page. Scripts, styles, layout and painting are all on that thread.
    const cdp = await page.context().newCDPSession(page);
    await cdp.send("Performance.enable", { timeDomain: "threadTicks" });
    const worked = async () => (await cdp.send("Performance.getMetrics")).metrics.find((one) => one.name === "TaskDuration").value * 1000;
    const measured = async (act) => {
      const before = await worked();
      const wall = await act();
      return { wall, work: (await worked()) - before };
    };
    // Machines differ, and fifty milliseconds are meant for one that lays out this many words in YARDSTICK_MS.
    const layOut = () =>
      page.evaluate(() => {
        const words = document.createElement("p");
        words.append(...Array.from({ length: 8000 }, (_, number) => Object.assign(document.createElement("span"), { textContent: `${number} ` })));
        document.body.append(words);
        const height = words.offsetHeight;
        words.remove();
        return height;
      });
    const yardsticks = [];
    for (let round = 0; round < 9; round += 1) yardsticks.push((await measured(layOut)).work);
    await page.click("#filter-fold summary");
    const sift = () =>
      page.evaluate(async () => {
        const began = performance.now();
        document.querySelector("#filter-fold .chip input").click();
        await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
        return performance.now() - began;
      });
    const rounds = [];
    for (let round = 0; round < 7; round += 1) {
      // The answer about the other desks comes behind it, and is not part of the next round.
      const answered = page.waitForResponse(/day\.json/).then((response) => response.finished());
      rounds.push(await measured(sift));
      await answered;
      await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done, 50))));
    }
    const text = (list) => list.map((one) => one.toFixed(1)).join(", ");
    const median = (list) => [...list].sort((a, b) => a - b)[Math.floor(list.length / 2)];
    const sifts = rounds.map((one) => one.work);
    const yardstick = median(yardsticks);
    const most = 50 * Math.max(1, yardstick / YARDSTICK_MS);
    report(`the yardstick takes ${yardstick.toFixed(1)} ms of work: at most ${most.toFixed(0)} ms for each of these`);
    report(`filter, until painted: ${text(sifts)} ms of work, median ${median(sifts).toFixed(1)}; by the clock ${text(rounds.map((one) => one.wall))} ms`);
    const account = await register(await person());
    const bearer = await token(account);
    const desk = await page.locator("a.desk.free").nth(77).getAttribute("id");
    // The page itself tells when the desk has changed: a test that looks again and again would be work too.
    await page.evaluate((id) => {
      const desk = document.getElementById(id);
      window.painted = new Promise((done) => new MutationObserver(() => desk.matches(".taken") && requestAnimationFrame(() => setTimeout(done))).observe(desk, { attributes: true }));
    }, desk);
    const change = await measured(async () => {
      await api("POST", "/bookings", { token: bearer, body: { desk, starts_at: `${day(3)}T10:00:00+03:00`, ends_at: `${day(3)}T12:00:00+03:00` } });
      await page.evaluate(() => window.painted);
    });
    report(`live change, until painted: ${change.work.toFixed(1)} ms of work, its answer of ${(await answerSize(page)).toFixed(0)} KiB included`);
    // Work alone would not show a wait for a timer or for the network.
    assert.ok(Math.min(...rounds.map((one) => one.wall)) < 200, "far from a frozen page");
    assert.ok(median(sifts) < most, `a filter of five hundred desks takes ${median(sifts)} ms of work`);
    assert.ok(change.work < most, `a live change among five hundred desks takes ${change.work} ms of work`);
    clean(page);
  },
};
