// Daily work in a space of a real size, with every click counted. It adds a space to the shared cluster, so it comes last.
import assert from "node:assert/strict";
import { ADMIN, MEMBER, addLargeExample, api, clean, cluster, day, kill, leader, looked, node, person, pictured, register, report, signIn, token } from "../lib.mjs";

const SCREEN = { width: 1366, height: 800 };
const PHONE = { width: 390, height: 844 };
const TODAY = "/admin/today?space=foundry";

async function open(account, { phone = false, ...how } = {}) {
  const page = await person({ phone, ...how });
  await page.setViewportSize(phone ? PHONE : SCREEN);
  await signIn(page, account);
  return page;
}

/** Runs steps that click with `click`, and fails if they need more than `most` clicks. */
async function counted(what, most, steps) {
  let clicks = 0;
  await steps((locator) => (clicks++, locator.click()));
  report(`${what}: ${clicks} clicks`);
  assert.ok(clicks <= most, `${what} takes ${clicks} clicks`);
}

async function onFirstScreen(locator) {
  const box = await locator.boundingBox();
  return box !== null && box.y >= 0 && box.y + box.height <= SCREEN.height;
}

async function findMember(page, click, typed, name) {
  await click(page.locator("#find-member input"));
  await page.keyboard.type(typed);
  await click(page.getByRole("option", { name }));
  await page.getByRole("heading", { level: 1, name }).waitFor();
}

const toast = (page, text) => page.locator(".toast", { hasText: text });

/** Waits until the sheet shows the node's answer to its present values. */
const settled = (page) => page.locator("#sheet[data-current]:not([aria-busy])").waitFor();

/** Removes the spaces of other journeys, and cancels the example member's bookings of the coming days, as in a new cluster. */
async function tidy() {
  const [admin, member] = [await token(ADMIN), await token(MEMBER)];
  for (const { slug } of (await api("GET", "/spaces", { token: admin })).items) {
    if (slug !== "nevsky") await api("DELETE", `/admin/spaces/${slug}`, { token: admin, body: { cancel_bookings: true } });
  }
  for (const { id, starts_at } of (await api("GET", "/bookings?status=active&limit=100", { token: member })).items) {
    if (Date.parse(starts_at) > Date.now() + 3600 * 1000) await api("POST", `/bookings/${id}/cancel`, { token: admin });
  }
}

export const alone = {
  async "the example is added, and only once"() {
    await tidy();
    await register(await person());
    const admin = await token(ADMIN);
    const money = () => Promise.all(["invoicing", "prices"].map((name) => api("GET", `/admin/${name}`, { token: admin })));
    const owners = await money();
    await addLargeExample();
    assert.deepEqual((await money())[0], owners[0], "a cluster in use keeps its currency, rates and numbers");
    const priced = ({ items }) => items.filter(({ amount }) => amount);
    assert.deepEqual(priced((await money())[1]), priced(owners[1]), "and its prices");

    const lists = ["bookings?space=foundry", "devices", "teams", "plans"];
    const ids = () => Promise.all(lists.map(async (list) => (await api("GET", `/admin/${list}`, { token: admin })).items.map(({ id }) => id)));
    const before = await ids();
    await addLargeExample();
    assert.deepEqual(await ids(), before);
    const { halls } = await api("GET", "/spaces/foundry", { token: await token(MEMBER) });
    assert.equal(halls.flatMap(({ desks }) => desks).length, 205);
  },

  async "a newcomer sees a busy space, has bookings, and is offered a desk for today"() {
    const busy = async (page) => {
      await page.goto("/");
      assert.match(await page.innerText(".hero-plan figcaption"), /^Foundry Coworking/);
      assert.ok((await page.locator(".hero-plan .desk:not(.free)").count()) > 20, "many desks are taken");
    };
    await busy(await person());
    const page = await open(MEMBER);
    await page.goto("/");
    await page.locator("#today .stub:is(.mine, :has-text('You could take'))").first().waitFor();
    assert.equal(await page.innerText("#planner [name=desk] :checked"), "G-09 · your usual");
    await page.goto("/bookings");
    await page.locator("main", { hasText: "Weekly review" }).waitFor();

    const { items } = await api("GET", "/bookings?limit=100", { token: await token(MEMBER) });
    for (const label of ["G-09", "Bellows"]) {
      const starts = items.filter(({ desk_label }) => desk_label === label).map(({ starts_at }) => Date.parse(starts_at));
      assert.ok(Math.min(...starts) < Date.now() && Math.max(...starts) > Date.now(), `${label} is booked in the past and in the future`);
    }
    clean(page);
  },

  async "Book a room is on a phone's first screen"() {
    const page = await person({ phone: true });
    await page.setViewportSize(PHONE);
    await register(page);
    await page.goto("/");
    const { y, height } = await page.locator("#offers > summary").boundingBox();
    report(`Book a room is ${Math.round(y)} px down`);
    assert.ok(y + height <= PHONE.height, `${y} px down`);
    clean(page);
  },

  async "staff find requests, a display, and teams that have used hours"() {
    const page = await open(ADMIN);
    await page.goto("/admin/requests");
    const requests = await page.locator(".request", { hasText: "Anvil" }).allInnerTexts();
    assert.equal(requests.length, 5);
    for (const name of ["Mikhail Member", "Anna Adams", "Nora Lindqvist"]) assert.ok(requests.some((text) => text.includes(name)), name);

    await page.goto("/admin/devices");
    await page.getByRole("button", { name: "Pair a tablet: Bellows" }).click();
    const code = await page.innerText(".pairing-code");
    await page.goto("/display");
    await page.fill("[name=code]", code);
    await page.getByRole("button", { name: "Pair this tablet" }).click();
    await page.locator("#display", { hasText: "Weekly review" }).waitFor();

    const headers = { Authorization: `Bearer ${await token(ADMIN)}` };
    const statement = await (await fetch(`${node(1)}/api/v1/admin/exports/statement?format=csv`, { headers })).text();
    const [columns, ...rows] = statement.trim().split("\r\n").map((line) => line.split(","));
    const using = rows.filter((row) => row.includes("team_allowance") && Number(row[columns.indexOf("used")]) > 0);
    for (const team of ["Northlight Studio", "Juniper Labs"]) assert.ok(using.some((row) => row.includes(team)), team);
    assert.ok(using.length >= 6, `${using.length} teams have used hours`);
    clean(page);
  },

  async "staff's Bookings is at most four screens long on a phone"() {
    const page = await open(ADMIN, { phone: true });
    await page.goto("/admin/bookings?space=foundry");
    assert.equal(await page.locator("#booking-list tbody tr").count(), 25);
    const height = await page.evaluate(() => document.documentElement.scrollHeight);
    report(`Bookings is ${height} px long`);
    assert.ok(height <= 4 * PHONE.height, `${height} px`);
    clean(page);
  },

  async "people are found, changed and booked for in a few clicks"() {
    // How much of his hours is left depends on the date.
    await api("PATCH", "/admin/users/farid.fischer@foundry.example", { token: await token(ADMIN), body: { plan: "Unlimited" } });
    const page = await open(ADMIN);
    await page.goto("/admin/settings");
    await counted("opening a member", 2, (click) => findMember(page, click, "fis", "Farid Fischer"));

    await page.goto("/admin/settings");
    await counted("booking for a member next Tuesday", 5, async (click) => {
      await findMember(page, click, "fis", "Farid Fischer");
      await click(page.getByRole("link", { name: "Book in Nevsky" }));
      const tuesday = [2, 3, 4, 5, 6, 7, 8].map((ahead) => day(ahead)).find((date) => new Date(date).getUTCDay() === 2);
      await settled(page);
      await click(page.locator("#sheet [name=date]"));
      await page.fill("#sheet [name=date]", tuesday);
      await settled(page);
      await page.selectOption("[name=kind]", "parking");
      await page.locator("[name=desk] option", { hasText: "P-1" }).waitFor({ state: "attached" });
      await click(page.locator("#sheet-book"));
      await toast(page, "booked for Farid Fischer").waitFor();
      assert.equal(new URL(page.url()).searchParams.get("date"), tuesday);
    });

    const onPlan = async () => (await api("GET", "/admin/users?plan=Flex%20100&limit=100", { token: await token(ADMIN) })).items.length;
    const before = await onPlan();
    const shown = Math.min(before, 50);
    assert.ok(shown >= 30, `${before} members have that plan`);
    await counted(`changing the plan of ${shown} members`, 6, async (click) => {
      await click(page.locator(".sections a", { hasText: "People" }));
      assert.ok(await onFirstScreen(page.locator(".directory tbody tr").nth(14)), "15 members are on the first screen");
      await click(page.locator("[name=plan]").first());
      await page.keyboard.press("Escape");
      await page.selectOption(".filter [name=plan]", { label: "Flex 100" });
      await page.waitForURL(/plan=/);
      await click(page.locator("[data-select-all]"));
      await click(page.getByRole("button", { name: "No plan" }));
      await click(page.locator("#review button.main"));
      await toast(page, `for ${shown} people`).waitFor();
    });
    assert.equal(await onPlan(), before - shown);
    await page.getByRole("button", { name: "Undo" }).click();
    await toast(page, "undone").waitFor();
    assert.equal(await onPlan(), before);
    clean(page);
  },

  async "the front desk works on one screen while the leader dies"() {
    const first = await leader();
    const page = await open(ADMIN, { at: (first % 3) + 1 });
    await page.goto(TODAY);
    for (const part of ["#today-add", "#today-rows", ".today .plan", "#today-rooms"]) assert.ok(await onFirstScreen(page.locator(part)), part);
    await page.click("#today-add > summary");
    assert.ok(await onFirstScreen(page.locator("#walk-in")));
    await page.fill("[name='guest/name']", "Walter Walk-in");
    await page.getByRole("button", { name: "Seat guest" }).click();
    await toast(page, /Walter Walk-in is seated at [GFS]-\d+/).waitFor();
    assert.ok(await onFirstScreen(page.locator(".toast")));

    const row = page.locator("#today-expected li:has(details)").last();
    const [id, name] = [await row.getAttribute("id"), await row.locator("b").innerText()];
    await row.scrollIntoViewIfNeeded();
    const scrolled = () => page.locator("#today-rows").evaluate(({ scrollTop }) => scrollTop);
    const place = await scrolled();
    kill(first);
    await row.getByRole("button", { name: "Check in" }).click();
    await toast(page, `${name} checked in`).waitFor();
    // The row has left the list. If it was the last, the list no longer scrolls as far.
    const end = await page.locator("#today-rows").evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight);
    const expected = Math.min(place, end);
    assert.ok(expected > 0 && Math.abs((await scrolled()) - expected) < 2, `the list keeps its place at ${expected} px`);
    await page.getByRole("button", { name: "Undo" }).click();
    await page.locator(`#today-expected #${id}`).waitFor();
    await cluster("start", first);

    await page.fill("#today-search [name=q]", "G-01");
    await page.locator("#today-assigned", { hasText: "G-01" }).waitFor();
    const absent = { email: "absent@foundry.example", password: "not-here-today-at-all", display_name: "Abel Absent" };
    await api("POST", "/users", { body: absent });
    await page.fill("#today-search [name=q]", "abel absent");
    await page.locator("#today-others", { hasText: "Abel Absent" }).waitFor();
    await page.click("#today-day > summary");
    await page.getByRole("link", { name: "Tomorrow" }).click();
    await page.getByRole("heading", { level: 1, name: "Tomorrow" }).waitFor();
  },

  async "edits on a member's page outlast its other forms and say that they are unsaved, and rooms are counted in hours"() {
    const page = await open(ADMIN);
    const [{ id }] = (await api("GET", "/admin/users?q=farid.fischer", { token: await token(ADMIN) })).items;
    await page.goto(`/admin/users/${id}`);
    await page.click("#passes details:has([name=unit]) > summary");
    await page.selectOption("#passes [name=kinds]", "room");
    assert.equal(await page.inputValue("#passes [name=unit]"), "hours");
    await page.locator("#passes form:has([name=unit]) button").click();
    await page.locator("#passes li", { hasText: "1 h" }).waitFor();

    await page.getByRole("link", { name: "Details and access" }).click();
    await page.click("#role summary");
    await page.selectOption("[name=role]", "admin");
    await page.fill("[name=note]", "Owes a key");
    await page.click("#details button");
    await toast(page, "saved").waitFor();
    await page.locator("#role").getByText("Not saved yet").waitFor();
    assert.equal(await page.inputValue("[name=role]"), "admin");

    await page.goto(`/admin/spaces/foundry/book?kind=room&date=${day(10)}`);
    const timeIn = async (name) => Date.parse(`${day(10)}T${await page.inputValue(`#sheet [name=${name}]`)}Z`);
    const length = async () => (await timeIn("ends_at")) - (await timeIn("starts_at"));
    await settled(page);
    assert.equal(await length(), 3600 * 1000);
    await page.selectOption("[name=starts_at]", { index: 8 });
    await settled(page);
    assert.equal(await length(), 3600 * 1000, "To follows From");
    clean(page);
  },

  async "a meeting moves by the keyboard, and the members' pages fit both screens"() {
    const page = await open(MEMBER);
    const bearer = await token(MEMBER);
    const { items } = await api("GET", "/bookings?status=active&order=-start", { token: bearer });
    const meeting = items.find(({ title }) => title === "Weekly review");
    const calendar = `/spaces/foundry/calendar?date=${meeting.starts_at.slice(0, 10)}`;
    await page.goto(calendar);
    await page.locator(`#grid a[href="/bookings/${meeting.id}"]`).press("Enter");
    await page.locator("#edit").press("Enter");
    await settled(page);
    const earliest = await page.locator("[name=starts_at] option").first().getAttribute("value");
    await page.locator("[name=starts_at]").press("Home");
    await page.locator("#total", { hasText: "Replaces" }).waitFor();
    await page.locator("#sheet-book").press("Enter");
    await page.waitForURL(/done=moved/);
    const moved = await api("GET", `/bookings/${meeting.id}`, { token: bearer });
    assert.equal(moved.starts_at.slice(0, 16), `${meeting.starts_at.slice(0, 10)}T${earliest}`);

    const pages = { home: "/", rooms: "/?kind=room", plan: "/spaces/foundry", room: `/desks/${meeting.desk}`, sheet: `/bookings/${meeting.id}/edit?scope=later`, request: "/spaces/foundry/request" };
    for (const view of ["day", "week", "month", "mine"]) pages[view] = `${calendar}&view=${view}`;
    for (const how of [{ language: "de", phone: false }, { language: "ru", phone: true }]) {
      const reader = await open(MEMBER, how);
      for (const [name, path] of Object.entries(pages)) {
        assert.ok((await reader.goto(path)).ok(), name);
        await pictured(reader, `large-${name}-${how.language}`, false);
        await looked(reader, how, `large-${name}`);
      }
      clean(reader);
    }
  },

  async "a member zooms the plan and books any free desk on a phone"() {
    const page = await open(MEMBER, { phone: true });
    await page.goto("/spaces/foundry");
    const width = async () => (await page.locator("#plan a.desk .top").first().boundingBox()).width;
    const [before, { x, y, width: wide, height }] = [await width(), await page.locator("#plan").boundingBox()];
    const session = await page.context().newCDPSession(page);
    const fingers = (apart) => [-apart, apart].map((aside) => ({ x: x + wide / 2 + aside, y: y + height / 2 }));
    await session.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: fingers(30) });
    for (const apart of [50, 70, 90]) await session.send("Input.dispatchTouchEvent", { type: "touchMove", touchPoints: fingers(apart) });
    await session.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
    assert.ok((await width()) > 2 * before, "two fingers zoom the plan");
    await page.getByRole("button", { name: "Book any free desk" }).click();
    await page.waitForURL(/\/bookings\/.*done=booked/);
    clean(page);
  },

  async "a day that is ticked while the total is on its way stays so"() {
    const page = await open(MEMBER, { phone: true });
    const monday = [7, 8, 9, 10, 11, 12, 13].map((ahead) => day(ahead)).find((date) => new Date(date).getUTCDay() === 1);
    await page.goto(`/spaces/foundry/again?date=${monday}&week=1`);
    await settled(page);
    await page.route("**/series", async (route) => (await new Promise((done) => setTimeout(done, 600)), route.continue()));
    const chip = (name) => page.locator(`.chip:has([name=weekday][value=${name}])`);
    for (const name of ["sat", "sun"]) await chip(name).click();
    await settled(page);
    assert.equal(await page.locator("[name=weekday]:is([value=sat], [value=sun]):checked").count(), 2);
  },

  async "a hall takes the shape of its picture, and a row of desks is placed by dragging"() {
    const page = await open(ADMIN);
    await page.goto("/admin/setup/halls?space=foundry");
    const png = await page.evaluate(() => Object.assign(document.createElement("canvas"), { width: 2400, height: 1400 }).toDataURL().split(",")[1]);
    await page.fill("#new-hall [name=name]", "Annex");
    await page.fill("#new-hall [name=desk_count]", "60");
    await page.setInputFiles("#new-hall [name=image]", { name: "floor.png", mimeType: "image/png", buffer: Buffer.from(png, "base64") });
    await page.locator("#new-hall button").click();
    await page.getByRole("link", { name: /: Annex$/ }).click();
    await page.locator("#canvas [data-key]").first().waitFor();
    const [width, height] = [await page.inputValue("#hall-width"), await page.inputValue("#hall-height")];
    assert.ok(Math.abs(width / height - 2400 / 1400) < 0.01, `${width} by ${height}`);

    await page.click("[data-tool=desk]");
    const [box, desks] = [await page.locator("#canvas").boundingBox(), page.locator("#canvas [data-key]")];
    await page.mouse.move(box.x + box.width * 0.1, box.y + 30);
    await page.mouse.down();
    await page.mouse.move(box.x + box.width * 0.6, box.y + 35, { steps: 5 });
    await page.mouse.up();
    assert.ok((await desks.count()) >= 65, `${await desks.count()} desks`);
    await page.keyboard.press("Control+z");
    assert.equal(await desks.count(), 60, "one step undoes the row");
    clean(page);
  },

  async "staff pages are accessible and fit both screens"() {
    const { items } = await api("GET", "/admin/users?q=fischer", { token: await token(ADMIN) });
    const pages = { today: TODAY, people: "/admin/users", member: `/admin/users/${items[0].id}`, book: "/admin/spaces/foundry/book", audit: "/admin/audit" };
    for (const how of [{ language: "en", phone: false }, { language: "ru", phone: true }]) {
      const page = await open(ADMIN, how);
      for (const [name, path] of Object.entries(pages)) {
        const response = await page.goto(path);
        assert.ok((await response.body()).length < 200 * 1024, `${name} is too large`);
        await pictured(page, `large-${name}-${how.language}`, false);
        await looked(page, how, `large-${name}`);
      }
      clean(page);
    }
  },
};
