// A month for a company of eight: the owner sells it, its people book, and the export is checked against the test's own sums.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { ADMIN, api, clean, cluster, kill, leader, looked, person, register, signIn, somebody, token } from "../lib.mjs";

const [TEAM, PLAN] = ["Brightside & Co", "Three days"];
const [DESK_DAYS, TEAM_HOURS] = [3, 20];

/** Next month, so that the whole of it can be booked whatever today is. */
const now = new Date(Date.now() + 86400000);
const MONTH = new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() + 1, 1)).toISOString().slice(0, 7);
const at = (date, hour) => `${MONTH}-${String(date).padStart(2, "0")}T${String(hour).padStart(2, "0")}:00:00Z`;
const toast = (page, text) => page.locator(".toast", { hasText: text }).waitFor();

async function addSpace(admin) {
  const hours = Object.fromEntries(["mon", "tue", "wed", "thu", "fri", "sat", "sun"].map((day) => [day, [["08:00", "20:00"]]]));
  const desks = Array.from({ length: 8 }, (_, number) => ({ label: `W-${number + 1}`, x: 100 + 140 * number, y: 100 }));
  const halls = [{ name: "Works", plan: { width: 1300, height: 600 }, desks: [...desks, { label: "Board", kind: "room", x: 300, y: 400 }] }];
  const body = { slug: "works", name: "The Works", time_zone: "UTC", slot_minutes: 60, opening_hours: hours, rules: { days_ahead: 90 }, halls };
  const places = (await api("PUT", "/admin/spaces/works", { token: admin, body })).halls[0].desks;
  return { desks: places.filter(({ label }) => label !== "Board"), room: places.find(({ label }) => label === "Board") };
}

async function create(page, path, name, [kinds, amount, unit], overage) {
  await page.goto(`${path}?open=new`);
  await page.fill("main [name=name]", name);
  await page.selectOption("[name='allowances/0/kinds']", kinds);
  await page.fill("[name='allowances/0/amount']", String(amount));
  await page.selectOption("[name='allowances/0/unit']", unit);
  await page.selectOption("[name='allowances/0/overage']", overage ? "rate" : "no");
  await looked(page, { language: "en" }, path.split("/").at(-1));
  await page.click("#new button.main");
  // A new team is a line of the statement, and a new plan is none yet.
  if (path === "/admin/teams") await page.click("#review button.main");
  await page.waitForURL(/done=saved/);
}

async function exportStatement(page) {
  await page.click("#export summary");
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name: "CSV: Statement" }).click()]);
  await page.click("#export summary");
  return download;
}

export const alone = {
  async "a company of eight, from its plan to its invoice"() {
    const admin = await token(ADMIN);
    const { desks, room } = await addSpace(admin);
    const owner = await person();
    await signIn(owner, ADMIN);
    await create(owner, "/admin/plans", PLAN, ["desk", DESK_DAYS, "days"], false);
    await create(owner, "/admin/teams", TEAM, ["room", TEAM_HOURS, "hours"], true);

    const [manager, member] = [await person(), await person({ phone: true })];
    const people = [await register(manager), await register(member)];
    while (people.length < 8) people.push(await somebody());
    const change = ([email], body) => api("PATCH", `/admin/users/${email}`, { token: admin, body });
    for (const account of people) await change(account, { plan: PLAN });
    for (const account of people.slice(2)) await change(account, { team: TEAM });
    await owner.fill("#members [name=user]", people[0][0]);
    await owner.click("#members form.inline button");
    await owner.click("#review button.main");
    await toast(owner, "is saved");
    await owner.locator("#members li", { hasText: "Somebody" }).filter({ hasNotText: "@" }).getByRole("button", { name: "Make manager" }).click();
    await toast(owner, "now manages");
    await looked(owner, { language: "en" }, "team-of-owner");

    await manager.goto("/team");
    await manager.fill("#invite [name=email]", people[1][0]);
    await manager.click("#invite form.stack button");
    await toast(manager, "is invited");
    await member.goto("/");
    await member.getByRole("link", { name: "Answer" }).click();
    await looked(member, { language: "en", phone: true }, "team-invitation");
    await member.getByRole("button", { name: "Join the team" }).click();
    await toast(member, "joined");

    // Each has a desk on up to three days, and the room for one to three hours.
    const booked = people.map(() => ({ days: 0, roomHours: 0 }));
    for (const [number, account] of people.entries()) {
      const bearer = await token(account);
      const book = ({ id }, date, hours) => api("POST", "/bookings", { token: bearer, body: { desk: id, starts_at: at(date, 9), ends_at: at(date, 9 + hours) } });
      for (booked[number].days = 0; booked[number].days < (number === 1 ? DESK_DAYS : number % 3); ) await book(desks[number], ++booked[number].days, 8);
      await book(room, 10 + number, (booked[number].roomHours = 1 + (number % 3)));
    }

    const confirm = ({ id }, date, hours) => member.goto(`/spaces/works/book?desk=${id}&starts_at=${at(date, 9)}&ends_at=${at(date, 9 + hours)}`);
    const take = () => Promise.all([member.waitForURL(/done=booked/), member.click("#sheet-book")]);
    await confirm(desks[1], 20, 8);
    await member.getByRole("alert").getByText("nothing is left").waitFor();
    const { id } = await api("GET", `/admin/users/${people[1][0]}`, { token: admin });
    await owner.goto(`/admin/users/${id}`);
    await owner.click("#passes > details > summary");
    await owner.fill("#passes [name=amount]", "5");
    await owner.click("#passes form.stack button");
    await toast(owner, "has a new pass");
    await looked(owner, { language: "en" }, "member-with-pass");
    await confirm(desks[1], 20, 8);
    assert.match(await member.innerText("#uses"), /Uses 1 day \(pass, .*leaves 4 days/);
    await take();

    await confirm(room, 21, 8);
    const left = TEAM_HOURS - booked.reduce((sum, { roomHours }) => sum + roomHours, 0);
    // The words depend on whether another journey has entered a price.
    assert.match(await member.innerText("#uses.overage"), new RegExp(`${8 - left}\\sh in .* (would be over the allowance|is not included)`));
    await looked(member, { language: "en", phone: true }, "overage-warning");
    const first = await leader();
    if (first !== 1) kill(first);
    await take();
    booked[1].roomHours += 8;
    await member.goto(`/spaces/works/again?desk=${room.id}&starts_at=${at(22, 9)}&ends_at=${at(22, 10)}`);
    await member.locator("#sheet[data-current]").waitFor();
    await member.fill("[name=until]", `${MONTH}-23`);
    await member.locator(".sheet .uses.overage").waitFor();
    await looked(member, { language: "en", phone: true }, "overage-of-series");
    await member.goto("/membership");
    await looked(member, { language: "en", phone: true }, "membership");

    await manager.goto(`/spaces/works/for-team?date=${MONTH}-25`);
    await manager.selectOption("[name=user]", { label: people[3][0] });
    await looked(manager, { language: "en" }, "book-for-team");
    await manager.click("#sheet-book");
    await toast(manager, `booked for ${people[3][0]}`);
    booked[3].days += 1;
    assert.equal(await manager.locator("#members .rows > li").count(), 8);
    await looked(manager, { language: "en" }, "team-of-manager");
    await manager.setViewportSize({ width: 360, height: 740 });
    await looked(manager, { language: "en", phone: true }, "team-of-manager");

    const roomHours = booked.reduce((sum, it) => sum + it.roomHours, 0);
    await owner.goto(`/admin/statement?month=${MONTH}`);
    assert.match(await owner.locator("summary.payer-row", { hasText: TEAM }).innerText(), new RegExp(`\\+${roomHours - TEAM_HOURS}\\sh`));
    await looked(owner, { language: "en" }, "statement");
    const download = await exportStatement(owner);
    await owner.click("#payers a[href$='by=team']");
    await owner.waitForURL(/by=team/);
    const row = owner.locator("#results > details", { hasText: TEAM });
    if ((await row.getAttribute("open")) === null) await row.locator("summary").click();
    await row.getByRole("link", { name: "Bookings" }).click();
    await owner.locator("h1 small").waitFor();
    assert.match(await owner.innerText("#payers .total"), new RegExp(`\\+${roomHours - TEAM_HOURS}\\sh`));
    const ofTeam = await exportStatement(owner);
    assert.doesNotMatch(readFileSync(await ofTeam.path(), "utf8"), /@/, "a team's file names no other payer");
    await owner.click(`#${id} > summary`);
    await owner.locator(`#${id}`).getByRole("link", { name: "Bookings" }).click();
    await owner.getByRole("link", { name: "Board" }).first().waitFor();
    await looked(owner, { language: "en" }, "statement-of-member");

    const [header, ...rows] = readFileSync(await download.path(), "utf8").trim().split("\r\n").map((line) => line.split(","));
    const lines = rows.map((cells) => Object.fromEntries(header.map((name, column) => [name, cells[column]]))).filter(({ team }) => team === TEAM);
    const sum = (item, column) => lines.filter((line) => line.item === item).reduce((total, line) => total + Number(line[column]), 0);
    assert.deepEqual(
      [sum("plan", "used"), sum("plan_allowance", "included"), sum("plan_allowance", "used"), sum("pass_used", "used"), sum("team_allowance", "used"), sum("team_allowance", "overage")],
      [8, 8 * DESK_DAYS, booked.reduce((total, { days }) => total + days, 0), 1, TEAM_HOURS, roomHours - TEAM_HOURS],
    );
    for (const page of [owner, manager, member]) clean(page);
    if (first !== 1) await cluster("start", first);
    await api("DELETE", "/admin/spaces/works", { token: admin, body: { cancel_bookings: true } });
  },
};
