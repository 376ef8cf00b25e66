// A meeting from an outsider's request to its early end at the room's display, while the leader is killed.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { ADMIN, api, clean, cluster, kill, leader, looked, person, register, signIn, somebody, token, until } from "../lib.mjs";

const QUARTER_MS = 15 * 60000;
const [DESKTOP, PHONE] = [{ language: "en" }, { language: "en", phone: true }];
const toast = (page, text) => page.locator(".toast", { hasText: text }).waitFor();
/** Waits until the sheet shows the node's answer to its present values. */
const settled = (page) => page.locator("#sheet[data-current]:not([aria-busy])").waitFor();
const clock = (ms) => new Date(ms).toISOString().slice(11, 16);

/**
 * A private space in a time zone where it is about noon. Its first slot starts at the next whole minute that is far enough away for the
 * request and its approval.
 */
async function addSpace(admin) {
  const starts = Math.ceil((Date.now() + 45000) / 60000) * 60000;
  const west = new Date(starts).getUTCHours() - 12;
  const local = (ms) => clock(ms - west * 3600000);
  const hours = Object.fromEntries(["mon", "tue", "wed", "thu", "fri", "sat", "sun"].map((day) => [day, [[local(starts), local(starts + 24 * QUARTER_MS)]]]));
  const room = (label, capacity, x) => ({ label, kind: "room", capacity, x, y: 200 });
  const halls = [
    { name: "Ground floor", plan: { width: 1200, height: 500 }, desks: [room("Boardroom", 10, 300), { label: "G-1", x: 800, y: 200 }] },
    { name: "Attic", plan: { width: 1200, height: 500 }, desks: [room("Nook", 4, 300)] },
  ];
  const rules = { approval: true, public_requests: true, questions: [{ key: "purpose", label: "Purpose", type: "text", required: true }] };
  const time_zone = `Etc/GMT${west < 0 ? "" : "+"}${west}`;
  const body = { slug: "forum", name: "Forum", visibility: "members", time_zone, slot_minutes: 15, opening_hours: hours, rules, halls };
  await api("PUT", "/admin/spaces/forum", { token: admin, body });
  return { starts, local };
}

/** The link of a request, from the emails that node 1 has written to files. */
function emailedLink() {
  const folder = `${process.env.MESTO_DATA}/node-1/mail`;
  const files = existsSync(folder) ? readdirSync(folder, { withFileTypes: true }).filter((it) => it.isFile()) : [];
  const text = files.map(({ name }) => readFileSync(`${folder}/${name}`, "utf8")).join("\n");
  return text.replaceAll("=\r\n", "").replaceAll("=3D", "=").match(/\/requests\/confirm\?token=[\w.~%-]+/)?.[0];
}

export const alone = {
  async "an outsider's meeting, from the request to the display"() {
    const admin = await token(ADMIN);
    const [outsider, desk, owner, tablet, member] = [await person({ phone: true }), await person(), await person(), await person({ at: 2 }), await person({ phone: true })];
    const [staff, [invited]] = [await somebody(), await register(member)];
    const { starts, local } = await addSpace(admin);
    await api("PUT", `/admin/users/${staff[0]}/role`, { token: admin, body: { role: "front_desk", space: "forum" } });

    await outsider.goto("/spaces/forum/request");
    await looked(outsider, PHONE, "public-rooms");
    await outsider.getByRole("button", { name: "Ask for this room: Boardroom" }).click();
    await outsider.selectOption("[name=ends_at]", { label: local(starts + 4 * QUARTER_MS) });
    await outsider.fill("[name=name]", "Client");
    await outsider.fill("[name=email]", "client@example.org");
    await outsider.getByLabel("Purpose").fill("Workshop");
    await looked(outsider, PHONE, "public-request");
    await outsider.getByRole("button", { name: "Send the request" }).click();
    // This cluster is an example, whose emails can be read in the browser.
    await outsider.getByRole("heading", { name: "Check your email" }).waitFor();
    await outsider.waitForLoadState();
    await until(emailedLink, "the link is sent");
    await outsider.goto(emailedLink());
    await outsider.getByRole("button", { name: "Confirm the request" }).click();
    await outsider.getByText("Awaiting approval").waitFor();

    await signIn(desk, staff);
    await desk.goto("/admin/requests");
    const booking = await desk.locator(".request", { hasText: "Workshop" }).getAttribute("id");
    await looked(desk, DESKTOP, "requests");
    await desk.getByRole("button", { name: /^Approve/ }).click();
    await toast(desk, "approved");
    await desk.goto(`/bookings/${booking}`);
    await desk.click("#edit");
    await settled(desk);
    await desk.fill("[name=attendees]", `${invited}\nSpeaker <speaker@example.org>`);
    await desk.locator(".person-chip strong", { hasText: "Speaker" }).waitFor();
    await settled(desk);
    await desk.click("#sheet-book");
    await desk.getByText("Details saved").waitFor();
    await looked(desk, DESKTOP, "meeting");
    await outsider.reload();
    await looked(outsider, PHONE, "public-state");
    await member.goto("/bookings");
    await member.locator("#invitations", { hasText: "Boardroom" }).waitFor();
    await looked(member, PHONE, "invitations");

    await member.goto("/?space=forum");
    await member.click("#offers summary");
    const find = member.getByRole("form", { name: "Find a room: Forum" });
    await find.locator("[name=people]").selectOption("4");
    await find.locator("[name=at]").selectOption({ label: local(starts + 8 * QUARTER_MS) });
    await looked(member, PHONE, "find-room");
    await find.getByRole("button").click();
    await settled(member);
    assert.match(await member.innerText("#sheet [name=desk] :checked"), /^Nook/);
    assert.equal(await member.inputValue("#sheet [name=starts_at]"), local(starts + 8 * QUARTER_MS));
    await member.getByLabel("Purpose").fill("Planning");
    await looked(member, PHONE, "request-room");
    await member.getByRole("button", { name: /^Request\b/ }).click();
    await member.locator("#booking-more").waitFor();
    await looked(member, PHONE, "requested");
    await desk.goto("/spaces/forum?kind=room");
    await desk.locator("#grid").getByRole("link", { name: "Nook", exact: true }).waitFor();
    await looked(desk, DESKTOP, "rooms");

    await signIn(owner, ADMIN);
    await owner.goto("/admin/devices");
    await owner.fill("main [name=name]", "Boardroom tablet");
    await owner.selectOption("[name=place]", { label: "Display at Boardroom" });
    await owner.getByRole("button", { name: "Add a device" }).click();
    await tablet.goto("/display");
    await tablet.fill("[name=code]", await owner.innerText(".pairing-code"));
    await looked(owner, DESKTOP, "devices");
    await tablet.getByRole("button", { name: "Pair this tablet" }).click();
    await tablet.getByRole("button", { name: "Check in" }).waitFor();

    const first = await leader();
    // The tablet stays connected to a node that lives.
    await tablet.goto(tablet.url().replace(/\d(?=\/display)/, first === 2 ? "3" : "2"));
    kill(first);
    await tablet.getByRole("button", { name: "Check in" }).click();
    await tablet.getByText("Arrived").waitFor();
    await cluster("start", first);
    await leader();
    await desk.goto("/admin/today");
    await desk.getByRole("button", { name: "Check in: Speaker" }).click();
    await toast(desk, "Speaker checked in");
    await looked(desk, DESKTOP, "today-visitors");

    await tablet.getByText(`Taken until ${local(starts + 4 * QUARTER_MS)}`).waitFor({ timeout: 120000 });
    await looked(tablet, DESKTOP, "display");
    await tablet.getByRole("button", { name: local(starts + QUARTER_MS) }).click();
    await tablet.getByText("Free", { exact: true }).waitFor();
    const ended = await api("GET", `/bookings/${booking}`, { token: admin });
    assert.ok(Date.parse(ended.ends_at) <= Date.now(), ended.ends_at);
    assert.deepEqual([Date.parse(ended.charged.ends_at), ended.approval, Boolean(ended.checked_in_at)], [starts + QUARTER_MS, "approved", true]);

    await tablet.context().setOffline(true);
    await tablet.getByText("may be out of date").waitFor();
    await tablet.context().setOffline(false);
    await tablet.getByText("may be out of date").waitFor({ state: "hidden" });
    await owner.getByRole("button", { name: "Revoke: Boardroom tablet" }).click();
    await tablet.getByRole("button", { name: "Pair this tablet" }).waitFor();
    for (const page of [outsider, desk, owner, tablet, member]) clean(page);
    await api("DELETE", "/admin/spaces/forum", { token: admin, body: { cancel_bookings: true } });
  },
};
