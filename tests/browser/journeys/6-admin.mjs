// Those who run a space: drawing a hall, two who draw the same one, the keyboard alone, a finger, the cluster; and every
// page of theirs for axe, on a small phone, and as a picture.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { ADMIN, api, called, clean, day, leader, looked, person, pictured, readers, register, shown, signIn, token, until } from "../lib.mjs";
import { inBoth } from "../words.mjs";

// The module as browsers get it; by its ending alone Node would take it for something older.
const source = readFileSync(new URL("../../../src/pages/assets/floor.js", import.meta.url), "utf8");
const reckoning = await import(`data:text/javascript,${encodeURIComponent(source)}`);

const admin = async (how) => {
  const page = await person(how);
  await signIn(page, ADMIN);
  return page;
};

/** Where a point of the plan is on the screen. */
const onScreen = (page, x, y) =>
  page.evaluate(([x, y]) => {
    const at = new DOMPoint(x, y).matrixTransform(document.getElementById("canvas").getScreenCTM());
    return [at.x, at.y];
  }, [x, y]);
const click = async (page, x, y, how) => page.mouse.click(...(await onScreen(page, x, y)), how);
const drag = async (page, from, to) => {
  await page.mouse.move(...(await onScreen(page, ...from)));
  await page.mouse.down();
  await page.mouse.move(...(await onScreen(page, (from[0] + to[0]) / 2, (from[1] + to[1]) / 2)));
  await page.mouse.move(...(await onScreen(page, ...to)));
  await page.mouse.up();
};
const tool = (page, name) => page.click(`[data-tool=${name}]`);
const labels = (page) => page.locator("#canvas .desk .label").allTextContents();
const save = async (page) => {
  const answered = page.waitForResponse((response) => response.request().method() === "PUT");
  await page.click("[data-act=save]");
  return (await answered).status();
};
let halls = 0;
/** A hall of its own, through the page: a desk at 300, 300 and one at 500, 300. */
async function drawn(page, name) {
  halls += 1;
  await page.goto("/admin/spaces/nevsky/new-hall");
  await page.fill("#hall-name", `${name} ${process.pid % 1000}-${halls}`);
  await tool(page, "desk");
  await click(page, 300, 300);
  await click(page, 500, 300);
  await tool(page, "select");
  assert.equal(await save(page), 200);
  await page.waitForURL(/\/halls\/hal_/);
  await page.locator("#editor").waitFor();
}

const editing = {
  ...inBoth("a hall is drawn, saved, and a desk of it booked", async (language) => {
    const page = await admin({ language });
    await page.goto("/admin/spaces/nevsky/new-hall");
    await page.fill("#hall-name", `Studio ${language} ${process.pid % 1000}`);
    await tool(page, "wall");
    await drag(page, [600, 0], [600, 500]);
    await tool(page, "word");
    await click(page, 900, 120);
    await page.fill("#word-text", "Lounge");
    await tool(page, "desk");
    for (const [x, y] of [[203, 204], [402, 196], [204, 398], [400, 400]]) await click(page, x, y);
    assert.deepEqual(await labels(page), ["A-1", "A-2", "A-3", "A-4"]);
    await tool(page, "select");
    // Drawn over all four, and numbered anew in a zone of their own.
    await page.click("[data-act=zone]");
    // The space at its end is no part of a name, for the node neither.
    await page.fill("#zones .zone-name", "Quiet side ");
    await drag(page, [120, 90], [480, 480]);
    await page.fill("#number-first", "S-08");
    await page.click("[data-act=number]");
    assert.deepEqual(await labels(page), ["S-08", "S-09", "S-10", "S-11"]);
    await page.selectOption("#desk-zone", { label: "Quiet side" });
    await page.locator(".inspector .chip", { has: page.locator("[data-feature=lamp]") }).click();
    await page.click("[data-act=turn-right]");
    // One of them is dragged, and has it back.
    await drag(page, [400, 400], [700, 600]);
    await page.keyboard.press("Control+z");
    await pictured(page, `editor-${language}`);
    assert.equal(await save(page), 200);
    await page.waitForURL(/\/halls\/hal_/);
    const id = shown(page).split("/").at(-1);
    const floor = JSON.parse(await page.evaluate((id) => fetch(`/admin/spaces/nevsky/halls/${id}/floor.json`).then((answer) => answer.text()), id));
    const places = floor.desks.map(({ label, x, y, rotation, features }) => [label, x, y, rotation, features.join()]);
    assert.deepEqual(places, [["S-08", 200, 200, 90, "lamp"], ["S-09", 400, 200, 90, "lamp"], ["S-10", 200, 400, 90, "lamp"], ["S-11", 400, 400, 90, "lamp"]]);
    assert.deepEqual(floor.plan.walls.at(-1), { x1: 600, y1: 0, x2: 600, y2: 500 });

    const member = await person({ language });
    const bearer = await token(await register(member));
    await member.goto(`/spaces/nevsky?date=${day(language === "en" ? 8 : 9)}&from=10:00&to=12:00&hall=${id}`);
    await member.locator("a.desk.free", { hasText: "S-10" }).click();
    await member.locator("#desk-form button").click();
    await member.locator(".toast", { hasText: "S-10" }).waitFor();
    await member.locator("a.desk.mine", { hasText: "S-10" }).waitFor();
    const { items } = await api("GET", "/bookings", { token: bearer });
    assert.deepEqual(items.map((booking) => booking.desk), [floor.desks[2].id]);
    clean(page);
    clean(member);
  }),

  async "the keyboard alone draws, moves, turns, undoes and saves"() {
    const page = await admin();
    await page.goto("/admin/spaces/nevsky/new-hall");
    await page.fill("#hall-name", `Keys ${process.pid % 1000}`);
    await page.focus("#canvas");
    const press = async (...keys) => {
      for (const key of keys) await page.keyboard.press(key);
    };
    const heard = (what) => until(async () => (await page.innerText("#editor-say")).includes(what), `"${what}" is said`);
    await press("d", "Enter");
    await heard("A-1");
    await press(...Array(20).fill("ArrowRight"), "Enter");
    await press("w", "Enter", ...Array(10).fill("ArrowDown"), "Enter");
    await heard("Wall");
    await press("v", "]", "]");
    await heard("Desk A-2 at 400, 200");
    await press("ArrowDown", "Shift+ArrowRight", "r");
    await heard("90°");
    await press("Control+d");
    await heard("A-3");
    await press("Control+z", "Control+y", "[", "Delete");
    await heard("Removed");
    await press("Control+z");
    await heard("Undone");
    await pictured(page, "editor-keys", false);
    await press("Control+s");
    await page.waitForURL(/\/halls\/hal_/);
    const floor = JSON.parse(await page.evaluate(() => fetch(`${location.pathname}/floor.json`).then((answer) => answer.text())));
    assert.deepEqual(floor.desks.map(({ label, x, y, rotation }) => [label, x, y, rotation]), [["A-1", 200, 200, 0], ["A-2", 401, 210, 90], ["A-3", 421, 230, 90]]);
    clean(page);
  },

  async "two who draw one hall lose nothing"() {
    const first = await admin();
    await drawn(first, "Both");
    const second = await admin({ language: "ru" });
    await second.goto(first.url());
    // What has been saved before must not make the next request look like the one that was refused.
    await second.fill("#hall-name", `Twice ${process.pid}`);
    assert.equal(await save(second), 200);
    await first.reload();
    await drag(first, [300, 300], [300, 500]);
    assert.equal(await save(first), 200);
    await drag(second, [500, 300], [700, 300]);
    assert.equal(await save(second), 412);
    await until(() => second.locator("#editor-trouble").isVisible(), "the conflict is shown");
    await pictured(second, "editor-clash-ru", false);
    await second.click("[data-act=merge]");
    await until(async () => (await second.locator("#editor-trouble").isHidden()), "the trouble is settled");
    assert.equal(await save(second), 200);
    const floor = JSON.parse(await second.evaluate(() => fetch(`${location.pathname}/floor.json`).then((answer) => answer.text())));
    assert.deepEqual(floor.desks.map(({ x, y }) => [x, y]), [[300, 500], [700, 300]]);
    clean(first);
    clean(second);
  },

  async "what is drawn while a save is on its way is not lost"() {
    const page = await admin();
    /** Saves, and draws while the answer is awaited. */
    const saving = async (meanwhile) => {
      let release;
      const gate = new Promise((done) => (release = done));
      const sent = page.waitForRequest((request) => request.method() === "PUT");
      await page.route(/floor\.json$/, async (route) => (await gate, route.continue()));
      await page.click("[data-act=save]");
      await sent;
      await meanwhile();
      const answered = page.waitForResponse((response) => response.request().method() === "PUT");
      release();
      assert.equal((await answered).status(), 200);
      await page.unroute(/floor\.json$/);
    };
    const saved = async () => {
      const floor = JSON.parse(await page.evaluate(() => fetch(`${location.pathname}/floor.json`).then((answer) => answer.text())));
      return floor.desks.map(({ label, x, y, active }) => [label, x, y, active]);
    };
    // A new hall: the page changes under the drawing hand.
    await page.goto("/admin/spaces/nevsky/new-hall");
    await page.fill("#hall-name", `Meanwhile ${process.pid % 1000}`);
    await tool(page, "desk");
    await click(page, 300, 300);
    await saving(() => click(page, 500, 300));
    await page.waitForURL(/\/halls\/hal_/);
    await until(async () => (await labels(page)).length === 2, "the second desk is there");
    assert.deepEqual(await saved(), [["A-1", 300, 300, true]]);
    assert.equal(await save(page), 200);
    await until(async () => (await page.innerText("#editor-state")) === "", "all is saved");
    // A desk that is new, one that is moved, and one that is taken away again.
    await tool(page, "desk");
    await click(page, 700, 300);
    await tool(page, "select");
    await saving(async () => {
      await drag(page, [300, 300], [300, 500]);
      await click(page, 700, 300);
      await page.keyboard.press("Delete");
    });
    await until(async () => (await page.innerText("#editor-state")) === "Unsaved changes", "the rest waits to be saved");
    assert.equal(await save(page), 200);
    assert.deepEqual(await saved(), [["A-1", 300, 500, true], ["A-2", 500, 300, true], ["A-3", 700, 300, false]]);
    clean(page);
  },

  async "who saves again after a lost answer undoes nothing that came between"() {
    const first = await admin();
    await drawn(first, "Lost");
    const second = await admin();
    await second.goto(first.url());
    await drag(first, [300, 300], [300, 500]);
    let tries = 0;
    await first.route(/floor\.json$/, async (route) => {
      tries += 1;
      if (tries > 1) return route.continue();
      assert.equal((await route.fetch()).status(), 200);
      await second.reload();
      await drag(second, [300, 500], [300, 700]);
      assert.equal(await save(second), 200);
      await route.abort();
    });
    await first.click("[data-act=save]");
    await until(async () => (await first.innerText("#editor-state")) === "", "it is saved");
    assert.equal(tries, 2);
    await first.unroute(/floor\.json$/);
    await drag(first, [500, 300], [700, 300]);
    assert.equal(await save(first), 200);
    const floor = JSON.parse(await first.evaluate(() => fetch(`${location.pathname}/floor.json`).then((answer) => answer.text())));
    assert.deepEqual(floor.desks.map(({ x, y }) => [x, y]), [[300, 700], [700, 300]]);
    clean(first);
    clean(second);
  },

  async "a drawing outlives a new session, and answers that are not the editor's"() {
    const page = await admin();
    await drawn(page, "Session");
    const other = await page.context().newPage();
    await other.goto("/profile");
    await other.locator("form[action='/sign-out'] button").first().click();
    await other.waitForURL((url) => url.pathname === "/" || url.pathname === "/sign-in");
    await drag(page, [300, 300], [300, 500]);
    await page.click("[data-act=save]");
    await page.locator("#editor-trouble", { hasText: "You've been signed out" }).waitFor();
    await signIn(other, ADMIN);
    await page.click("[data-act=save]");
    await until(async () => (await page.innerText("#editor-state")) === "", "it is saved in the new session");
    const strange = [
      { status: 502, contentType: "text/html", body: "<h1>Bad gateway</h1>" },
      { status: 503, contentType: "application/problem+json", body: JSON.stringify({ title: "Busy", retryable: true }) },
    ];
    await page.route(/floor\.json$/, (route) => (strange.length ? route.fulfill(strange.shift()) : route.continue()));
    await drag(page, [500, 300], [700, 300]);
    await page.click("[data-act=save]");
    await until(async () => (await page.innerText("#editor-state")) === "", "it is saved after all");
    assert.equal(strange.length, 0);
    assert.ok(await page.locator("#editor-trouble").isHidden());
    clean(page);
  },

  async "who leaves with unsaved changes is asked"() {
    const page = await admin();
    await drawn(page, "Leaving");
    await drag(page, [300, 300], [300, 400]);
    const asked = new Promise((done) => page.once("dialog", (dialog) => (done(dialog.type()), dialog.dismiss())));
    await page.locator(".brand").click();
    assert.equal(await asked, "beforeunload");
    assert.match(page.url(), /halls/);
    page.on("dialog", (dialog) => dialog.accept());
    clean(page);
  },

  async "a saved desk that is removed goes out of service, and the floor's picture stays when the hall is saved"() {
    const page = await admin();
    await drawn(page, "Off");
    await click(page, 300, 300);
    await page.click("[data-of=desk] [data-act=remove]");
    assert.equal(await page.locator("#canvas .desk.shut").count(), 1);
    await page.keyboard.press("Escape");
    await click(page, 900, 700);
    const png = "iVBORw0KGgoAAAANSUhEUgAAAAIAAAACCAIAAAD91JpzAAAAEElEQVR4nGM4IScHRAwQCgAfJgQRoo8irwAAAABJRU5ErkJggg==";
    await page.setInputFiles("#picture", { name: "plan.png", mimeType: "image/png", buffer: Buffer.from(png, "base64") });
    const picture = page.locator("#canvas .floor-image image");
    await picture.waitFor();
    assert.equal(await save(page), 200);
    await page.reload();
    assert.equal(await picture.evaluate((image) => fetch(image.getAttribute("href")).then((answer) => answer.headers.get("content-type"))), "image/png");
    await page.click("#picture-off");
    await picture.waitFor({ state: "detached" });
    // A new hall is saved first.
    await page.goto("/admin/spaces/nevsky/new-hall");
    await page.setInputFiles("#picture", { name: "plan.png", mimeType: "image/png", buffer: Buffer.from(png, "base64") });
    await page.waitForURL(/\/halls\/hal_/);
    await picture.waitFor();
    clean(page);
  },

  async "a finger places and moves"() {
    const page = await admin({ phone: true });
    await page.goto("/admin/spaces/nevsky/new-hall");
    const tap = async (x, y) => {
      await page.locator("#canvas").scrollIntoViewIfNeeded();
      await page.touchscreen.tap(...(await onScreen(page, x, y)));
    };
    await page.tap("[data-tool=desk]");
    await tap(300, 300);
    await tap(800, 300);
    assert.deepEqual(await labels(page), ["A-1", "A-2"]);
    await page.tap("[data-tool=select]");
    await tap(300, 300);
    assert.equal(await page.locator("#canvas .desk.chosen .label").textContent(), "A-1");
    await page.tap("[data-of=desk] [data-act=turn-right]");
    assert.match(await page.locator("#canvas .desk.chosen > g").getAttribute("transform"), /90/);
    // A real finger, which the browser may take for one that scrolls.
    const finger = await page.context().newCDPSession(page);
    await page.locator("#canvas").scrollIntoViewIfNeeded();
    for (const [type, at] of [["touchStart", [300, 300]], ["touchMove", [340, 380]], ["touchMove", [380, 460]], ["touchMove", [400, 500]], ["touchEnd", null]]) {
      const touchPoints = [];
      if (at) {
        const [x, y] = await onScreen(page, ...at);
        touchPoints.push({ x, y });
      }
      await finger.send("Input.dispatchTouchEvent", { type, touchPoints });
    }
    assert.notEqual(await page.inputValue("#desk-y"), "300");
    page.on("dialog", (dialog) => dialog.accept());
    clean(page);
  },

  async "a hall takes its outline along"() {
    const page = await admin();
    await page.goto("/admin/spaces/nevsky/new-hall");
    for (const width of ["900", "2000"]) {
      await page.fill("#hall-width", width);
      await page.press("#hall-width", "Tab");
      assert.equal(await page.inputValue("#hall-width"), width);
    }
    page.on("dialog", (dialog) => dialog.accept());
    clean(page);
  },

  async "what is reckoned about a hall"() {
    assert.deepEqual(["A-9", "B", "07", "S-09b"].map(reckoning.after), ["A-10", "B-1", "08", "S-10b"]);
    assert.equal(reckoning.freeLabel([{ label: "A-1" }, { label: "A-2" }], "A-1"), "A-3");
    const at = (label, x, y) => ({ label, x, y, rotation: 0 });
    const read = reckoning.inReadingOrder([at("c", 0, 100), at("b", 50, 5), at("a", 0, 10)]);
    assert.deepEqual(read.map((desk) => desk.label), ["a", "b", "c"]);
    const wall = (x1) => ({ x1, y1: 0, x2: 9, y2: 9 });
    const body = {
      name: "Hall", version: 1, zones: [{ id: "z", name: "Zone", kind: "open", rules: {} }],
      plan: { width: 100, height: 100, walls: [wall(1)], labels: [] },
      desks: ["a", "b", "c"].map((id) => ({ id, label: id, x: 1, y: 1, rotation: 0, zone: "z", features: [], active: true })),
    };
    const base = reckoning.opened(body);
    const mine = structuredClone(base);
    mine.desks[0].x = 5;
    mine.walls = [{ key: 998, ...wall(3) }];
    mine.desks.push({ key: 999, label: "new", x: 9, y: 9, rotation: 0, zone: mine.zones[0].key, features: [], active: true });
    const theirs = structuredClone(body);
    theirs.desks[0].y = 7;
    theirs.desks[0].active = false;
    theirs.plan.walls.push(wall(2));
    theirs.desks[1].x = 8;
    theirs.zones[0].name = "Renamed";
    const both = reckoning.merged(base, mine, reckoning.opened(theirs));
    assert.deepEqual(both.desks.map(({ label, x, y }) => [label, x, y]), [["a", 5, 7], ["b", 8, 1], ["c", 1, 1], ["new", 9, 9]]);
    assert.equal(both.desks[0].active, false, "who moves a broken desk does not put it back into service");
    assert.deepEqual(both.walls.map(({ x1 }) => x1), [2, 3], "theirs stays, mine is added, and what one of us took away is gone");
    assert.equal(both.zones[0].name, "Renamed");
    assert.ok(both.desks.every((desk) => desk.zone === both.zones[0].key));
    // Saved while it was drawn on: what was new is known by its id, what was taken away is out of service.
    const fresh = (label) => ({ key: label, label, x: 1, y: 1, rotation: 0, zone: mine.zones[0].key, features: [], active: true });
    const sent = { ...structuredClone(base), zones: structuredClone(mine.zones), desks: [...structuredClone(mine.desks.slice(0, 3)), fresh("d"), fresh("e")] };
    const drawn = structuredClone(sent);
    drawn.desks.splice(4, 1);
    drawn.desks[3].x = 7;
    const answer = { ...body, desks: sent.desks.map((desk) => ({ ...desk, id: desk.id ?? `id-${desk.label}`, zone: "z" })) };
    for (const desk of answer.desks) delete desk.key;
    const saved = reckoning.opened(answer, sent);
    assert.deepEqual(saved.desks.map((desk) => desk.key), sent.desks.map((desk) => desk.key), "what is chosen stays chosen");
    assert.ok(reckoning.isAsIn(reckoning.goneOn(sent, sent, saved), saved), "nothing has changed since");
    const on = reckoning.goneOn(drawn, sent, saved).desks.slice(3);
    assert.deepEqual(on.map(({ id, x, active }) => [id, x, active]), [["id-d", 7, true], ["id-e", 1, false]]);
    // The answer was lost, and somebody else has saved before it came: theirs is what there is, and only what is newer goes on top.
    const later = structuredClone(answer);
    later.desks[1].x = 8;
    later.desks[3].y = 6;
    later.desks[4].label = "renamed";
    const now = reckoning.opened(later, sent);
    const onTop = reckoning.goneOn({ ...drawn, desks: [...drawn.desks, sent.desks[4]] }, sent, now);
    assert.deepEqual(onTop.desks.map(({ id, label, x, y }) => [id, label, x, y]), [
      ["a", "a", 5, 1], ["b", "b", 8, 1], ["c", "c", 1, 1], ["id-d", "d", 7, 6], ["id-e", "renamed", 1, 1],
    ]);
    const history = new reckoning.History({ value: 1 });
    history.change().value = 2;
    history.change("drag").value = 3;
    history.change("drag").value = 4;
    assert.ok(history.undo() && history.now.value === 2, "two of a kind are one step");
    assert.ok(history.undo() && history.now.value === 1 && !history.undo());
    assert.ok(history.redo() && history.redo() && history.now.value === 4 && !history.redo());
  },
};

const leading = {
  ...inBoth("the cluster page is live, and hands leadership over", async (language) => {
    const before = await leader();
    const page = await admin({ language });
    await page.goto("/admin/cluster");
    await until(async () => (await page.locator("#chart-requests path").getAttribute("d").catch(() => null))?.includes("L"), "rates are drawn");
    await pictured(page, `cluster-live-${language}`);
    await page.click('form[action="/admin/cluster/transfer"] button');
    await page.waitForURL(/done=handed/);
    await until(async () => (await leader()) !== before, "another leads");
    await until(async () => (await page.getAttribute("#cluster-now", "data-leader")) !== String(before), "the page shows it");
    clean(page);
  }),

};

const managing = {
  ...inBoth("a webhook is made, tried, changed and removed", async (language) => {
    const page = await admin({ language, scripts: language === "en" });
    const press = (action) => page.locator(`main form[action$="${action}"] button`).first().click();
    await page.goto("/admin/webhooks");
    if (!(await page.locator("details.new[open]").count())) await page.locator("details.new summary").click();
    const url = `https://receiver-${language}.invalid/in`;
    await page.fill("[name=url]", url);
    await press("/admin/webhooks");
    assert.match(await page.locator(".banner input[readonly]").inputValue(), /^whsec_/);
    const heading = () => page.locator(".verdict strong").innerText();
    assert.match(await heading(), /No deliveries yet|Доставок ещё не было/);
    await page.goto("/admin/webhooks");
    await page.locator("a", { hasText: url }).click();
    await press("/ping");
    await page.waitForURL(/done=pinged/);
    // Nobody has that name, which is known after a moment, and only then.
    await until(async () => (await page.reload(), /Deliveries failing|Ошибки доставки/.test(await heading())), "it fails");
    await page.selectOption("[name=which]", "some");
    await page.locator(".kinds .chip").first().click();
    await page.locator("form.settings button.main").click();
    await page.waitForURL(/done=saved/);
    assert.equal(await page.locator("[name=which]").inputValue(), "some");
    await press("/off");
    await page.waitForURL(/done=off/);
    await page.locator("details.sure summary").click();
    await press("/remove");
    await page.waitForURL(/done=removed/);
    assert.equal(await page.locator("a", { hasText: url }).count(), 0);
    clean(page);
  }),

  async "books for somebody and bars nobody by accident, without scripts"() {
    const somebody = await person();
    const [email] = await register(somebody);
    const page = await admin({ scripts: false });
    await page.goto(`/admin/spaces/nevsky/book?date=${day(10)}`);
    await page.fill("#sheet [name=user]", email);
    await page.selectOption("[name=starts_at]", { index: 1 });
    await page.selectOption("[name=ends_at]", { index: 2 });
    await page.click("#sheet-book");
    await page.locator(".toast", { hasText: "booked for" }).waitFor();
    await page.goto(`/admin/bookings?space=nevsky&user=${encodeURIComponent(email)}`);
    assert.equal(await page.locator("main tbody tr").count(), 1);
    await page.locator('main tbody a[href*="/cancel"]').click();
    await page.fill("[name=reason]", "The hall is closed");
    await page.click("main form[method=post] button.danger");
    await page.locator(".toast", { hasText: "cancelled" }).waitFor();
    await page.goto(`/admin/users?email=${encodeURIComponent(email)}`);
    await page.locator(".directory tbody th a").click();
    await page.getByRole("link", { name: "Details and access" }).click();
    await page.click("#suspend summary");
    await page.click("#suspend button");
    await page.locator(".toast", { hasText: "is suspended" }).waitFor();
    await somebody.goto("/bookings");
    assert.match(somebody.url(), /sign-in/);
    clean(page);
  },
};

const pages = {
  spaces: "/admin/spaces",
  space: "/admin/spaces/nevsky",
  "space-rules": "/admin/spaces/nevsky?tab=rules",
  "space-questions": "/admin/spaces/nevsky?tab=questions",
  "space-details": "/admin/spaces/nevsky?tab=details",
  places: "/admin/spaces/nevsky/places",
  desks: "/admin/spaces/nevsky/places?tab=desk",
  floors: "/admin/spaces/nevsky/places?tab=floors",
  assignments: "/admin/spaces/nevsky/assignments",
  "new-hall": "/admin/spaces/nevsky/new-hall",
  blocks: "/admin/spaces/nevsky/blocks?new=yes",
  holidays: "/admin/spaces/nevsky/holidays",
  codes: "/admin/spaces/nevsky/codes",
  book: `/admin/spaces/nevsky/book?date=${day(3)}`,
  clear: "/admin/spaces/nevsky/clear",
  bookings: "/admin/bookings",
  today: "/admin/today",
  users: "/admin/users",
  member: "/admin/users/member@example.com",
  "member-details": "/admin/users/member@example.com?tab=details",
  "member-desk": "/admin/users/member@example.com/membership/desk",
  statistics: "/admin/spaces/nevsky/statistics",
  audit: "/admin/audit",
  cluster: "/admin/cluster",
  settings: "/admin/settings",
  invites: "/admin/invites",
  letters: "/admin/letters",
  mail: "/admin/mail",
  "mail-microsoft": "/admin/mail?provider=microsoft",
  webhooks: "/admin/webhooks",
};
const seen = Object.fromEntries(
  readers.map((how) => [
    `axe and width, ${called(how)}`,
    async () => {
      const session = await token(ADMIN);
      const { halls } = await api("GET", "/spaces/nevsky", { token: session });
      const { id } = await api("POST", "/admin/webhooks", { token: session, body: { url: "https://example.com/mesto", events: ["booked", "moved"] } });
      const page = await admin(how);
      const own = { webhook: `/admin/webhooks/${id}`, editor: `/admin/spaces/nevsky/halls/${halls[0].id}`, desk: `/admin/spaces/nevsky/places/${halls[0].desks[0].id}` };
      for (const [name, path] of Object.entries({ ...pages, ...own })) {
        await page.goto(path);
        if (name === "cluster") await page.locator("#cluster-live:not(:empty)").waitFor();
        if (name === "editor") {
          await page.focus("#canvas");
          for (const key of ["]", "]"]) await page.keyboard.press(key);
        }
        await looked(page, how, `admin-${name}`);
      }
      clean(page);
    },
  ]),
);

export const journeys = { ...editing, ...managing, ...seen };
export const alone = leading;
