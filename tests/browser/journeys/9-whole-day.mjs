// One day in the example space, with a member, guests and the front desk. It changes the space's hours, so it runs last.
import assert from "node:assert/strict";
import { ADMIN, api, clean, cluster, kill, leader, looked, person, register, signIn, somebody, token } from "../lib.mjs";

/**
 * Moves the example space to where it is about noon now, and opens it every day so that a slot has just begun.
 * @param {string} admin
 * @returns {Promise<string[]>} When it opens and closes tomorrow, in local time.
 */
async function makeItNoon(admin) {
  const now = new Date();
  const ahead = 12 - now.getUTCHours();
  const hours = ["09", "18"].map((hour) => `${hour}:${String(now.getUTCMinutes() - (now.getUTCMinutes() % 15)).padStart(2, "0")}`);
  const time_zone = `Etc/GMT${ahead > 0 ? "-" : "+"}${Math.abs(ahead)}`;
  const opening_hours = Object.fromEntries(["mon", "tue", "wed", "thu", "fri", "sat", "sun"].map((name) => [name, hours.join("-")]));
  const rules = { days_ahead: 60, guests_per_member: 2, check_in: { opens_minutes_before: 15, release_minutes_after: 30 } };
  await api("PATCH", "/admin/spaces/nevsky", { token: admin, body: { time_zone, opening_hours, rules } });
  const tomorrow = new Date(now.getTime() + (ahead + 24) * 3600 * 1000).toISOString().slice(0, 10);
  return hours.map((time) => `${tomorrow}T${time}`);
}

/**
 * From the start page, clicks these elements in turn, and expects the result `done`.
 * @param {import("playwright-core").Page} page
 * @param {string[]} selectors
 * @param {string} done
 * @returns {Promise<void>}
 */
async function clicks(page, selectors, done) {
  await page.goto("/?space=nevsky");
  for (const selector of selectors) await page.locator(selector).first().click();
  await page.waitForURL(new RegExp(`done=${done}`));
}

/** Waits until the sheet shows the node's answer to its present values. */
const settled = (page) => page.locator("#sheet[data-current]:not([aria-busy])").waitFor();

export const alone = {
  async "a member, guests and the front desk, while the leader is killed"() {
    const [admin, lead] = [await token(ADMIN), await leader()];
    const tomorrow = await makeItNoon(admin);
    const phone = { language: "en", phone: true, at: (lead % 3) + 1 };
    const desktop = { language: "en", phone: false, at: ((lead + 1) % 3) + 1 };

    const staff = await somebody();
    await api("PATCH", `/admin/users/${staff[0]}`, { token: admin, body: { role: "front_desk", space: "nevsky" } });
    const desk = await person(desktop);
    await signIn(desk, staff);
    await desk.waitForURL(/\/admin\/today/);
    await desk.locator("[data-live=yes]").waitFor();

    // The member takes a desk for now, and checks in. The front desk sees both without reloading.
    const member = await person(phone);
    const bearer = await token(await register(member));
    const bookings = async () => (await api("GET", "/bookings?status=active", { token: bearer, at: phone.at })).items;
    await clicks(member, ["#offer", "#sheet-book"], "booked");
    const [first] = await bookings();
    assert.ok(Date.parse(first.starts_at) < Date.now(), "the running slot is booked");
    await desk.locator(`#today-expected [id="${first.id}"]`).waitFor();
    await member.goto("/?space=nevsky");
    await looked(member, phone, "day-check-in");
    await clicks(member, ["form.check-in-due button"], "here");
    await desk.locator(`#today-expected [id="${first.id}"]`).waitFor({ state: "detached" });
    await desk.click("#tab-arrived");
    await desk.locator(`#today-arrived [id="${first.id}"]`).waitFor();

    // The leader dies while a walk-in is seated.
    await desk.click("#today-add > summary");
    await desk.fill("[name='guest/name']", "Walk-in <Guest>");
    kill(lead);
    await desk.click("#walk-in button.main");
    await desk.locator(".toast", { hasText: "is seated at" }).waitFor();
    assert.equal(await desk.locator("#today-arrived li", { hasText: "Walk-in <Guest>" }).count(), 1);
    await clicks(member, ['.running-do form[action$="/move"] button'], "moved");
    assert.equal(Date.parse((await bookings())[0].ends_at), Date.parse(first.ends_at) + 3600 * 1000, "one more hour");
    await cluster("start", String(lead));

    // A room beside the desk, and a guest of the member.
    await member.goto("/spaces/nevsky?kind=room");
    await looked(member, phone, "day-rooms");
    const sheet = new URL(await member.locator("#new-booking").getAttribute("href"), member.url());
    sheet.searchParams.delete("back");
    await member.goto(sheet.href);
    await settled(member);
    await member.selectOption("[name=starts_at]", { index: (await member.locator("[name=starts_at] option").count()) - 1 });
    await member.fill("[name=title]", "Planning");
    await settled(member);
    await member.click("#sheet-book");
    await member.waitForURL(/done=booked/);
    const room = new URL(member.url()).pathname;
    await member.goto("/spaces/nevsky/guest");
    await settled(member);
    await member.fill("[name='guest/name']", "Invited Guest");
    await member.selectOption("[name=starts_at]", { index: 2 });
    await settled(member);
    await member.selectOption("[name=ends_at]", { index: 3 });
    await settled(member);
    await looked(member, phone, "day-guest");
    await member.click("#sheet-book");
    await member.waitForURL(/done=booked/);

    // The front desk finds the guest and checks them in, and cancels the room with a reason.
    await desk.goto("/admin/today?space=nevsky&q=invit");
    assert.equal(await desk.locator("#today-rows li").count(), 1);
    await desk.locator("#today-expected button").click();
    await desk.locator(".toast", { hasText: "checked in" }).waitFor();
    await looked(desk, desktop, "day-today");
    await desk.fill("#today-search [name=q]", "Planning");
    await desk.locator(`[id="${room.split("/").pop()}"] summary`).first().click();
    await desk.locator(`[id="${room.split("/").pop()}"] a.danger`).click();
    await desk.fill("[name=reason]", "The heating has failed");
    await desk.click("button.danger");
    await desk.locator(".toast", { hasText: "cancelled" }).waitFor();
    await member.goto(room);
    assert.match(await member.innerText("main"), /The heating has failed/);

    // The member leaves early, and books tomorrow.
    await clicks(member, [`#end-${first.id} > summary`, `form[action$="${first.id}/end"] button`], "ended");
    const ended = await api("GET", `/bookings/${first.id}`, { token: bearer, at: phone.at });
    assert.equal(ended.status, "past", "it ends at once");
    await member.goto("/?space=nevsky");
    await member.selectOption("#planner [name=time]", tomorrow.map((time) => time.slice(11)).join("-"));
    await member.check(`#day-${tomorrow[0].slice(0, 10)} input`);
    await member.click("#planner.answered button.main");
    await member.waitForURL(/done=booked/);
    const [next] = await bookings();
    assert.deepEqual([next.starts_at.slice(0, 16), next.ends_at.slice(0, 16)], tomorrow);
    clean(member);
    clean(desk);
  },
};
