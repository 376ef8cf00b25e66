// An owner on a phone corrects yesterday's booking, pauses a membership, ends it while the leader is killed, and takes both back.
import assert from "node:assert/strict";
import { ADMIN, api, clean, cluster, kill, leader, looked, person, register, signIn, token } from "../lib.mjs";

const DAY_MS = 86400000;
const phone = { language: "en", phone: true };
const dayFromNow = (days) => new Date(Date.now() + days * DAY_MS).toISOString().slice(0, 10);
const toast = (page, text) => page.locator(".toast", { hasText: text }).waitFor();

async function addSpace(admin) {
  const hours = Object.fromEntries(["mon", "tue", "wed", "thu", "fri", "sat", "sun"].map((day) => [day, [["08:00", "20:00"]]]));
  const desks = [{ label: "Salon", kind: "room", charge_percent: 200, x: 300, y: 300 }];
  const halls = [{ name: "Mews", plan: { width: 600, height: 600 }, desks }];
  const body = { slug: "mews", name: "The Mews", time_zone: "UTC", slot_minutes: 60, opening_hours: hours, halls };
  return (await api("PUT", "/admin/spaces/mews", { token: admin, body })).halls[0].desks[0];
}

export const alone = {
  async "a booking is corrected, and a membership ends and is kept after all"() {
    const admin = await token(ADMIN);
    const room = await addSpace(admin);
    const owner = await person({ phone: true });
    const member = await person({ phone: true });
    await signIn(owner, ADMIN);
    const [email] = await register(member);

    const yesterday = dayFromNow(-1);
    const allowances = [{ unit: "hours", amount: 20, kinds: ["room"] }];
    await api("POST", "/admin/plans", { token: admin, body: { name: "Mews", allowances } });
    const { id } = await api("PATCH", `/admin/users/${email}`, { token: admin, body: { plan: "Mews", plan_from: yesterday } });
    const book = (date, more) => {
      const body = { user: email, desk: room.id, starts_at: `${date}T09:00:00Z`, ends_at: `${date}T12:00:00Z`, ...more };
      return api("POST", "/bookings", { token: admin, body });
    };
    const past = await book(yesterday, { record_visit: true });
    const later = await book(dayFromNow(5));
    const status = async () => (await api("GET", `/bookings/${later.id}`, { token: admin })).status;

    await owner.goto(`/bookings/${past.id}`);
    await owner.getByRole("link", { name: "Correct" }).click();
    await owner.fill("main [name=ends_at]", "10:00");
    await looked(owner, phone, "correct-booking");
    await owner.getByRole("button", { name: "Save" }).click();
    await toast(owner, "Corrected");

    await member.goto(`/membership?month=${yesterday.slice(0, 7)}`);
    await member.click(".itemised summary");
    assert.match(await member.innerText(".itemised li"), /Salon \(200 %\): 2\sh/);
    await looked(member, phone, "itemised-line");

    await owner.goto(`/admin/users/${id}`);
    await looked(owner, phone, "member-with-dates");
    const change = async (action, fields) => {
      await owner.getByRole("link", { name: action, exact: true }).click();
      for (const [name, value] of Object.entries(fields)) await owner.fill(`main [name=${name}]`, value);
      await looked(owner, phone, `${action}-form`);
      await owner.getByRole("button", { name: "Review the change" }).click();
      await owner.locator("#review").getByText("1 booking will be cancelled").waitFor();
      await looked(owner, phone, `${action}-review`);
    };

    await change("Pause", { from: dayFromNow(3), until: dayFromNow(70) });
    await owner.getByRole("link", { name: "Back" }).click();
    assert.equal(await owner.inputValue("main [name=until]"), dayFromNow(70));
    await owner.getByRole("button", { name: "Review the change" }).click();
    await owner.waitForSelector("#review");
    await owner.goBack();
    assert.equal(await owner.inputValue("main [name=until]"), dayFromNow(70));
    await owner.getByRole("button", { name: "Review the change" }).click();
    await owner.click("#review button.main");
    await toast(owner, "is saved");
    await owner.getByRole("button", { name: "Undo" }).click();
    await toast(owner, "Bookings restored: 1");

    await change("End", { until: dayFromNow(2) });
    const first = await leader();
    if (first !== 1) kill(first);
    await owner.click("#review button.main");
    await toast(owner, "is saved");
    assert.equal(await status(), "cancelled");

    await owner.getByRole("button", { name: "Withdraw" }).click();
    await owner.locator("#review").getByText("1 booking will be restored").waitFor();
    await owner.click("#review button.main");
    await owner.locator("#membership").getByText("No end date").waitFor();
    assert.equal(await status(), "active");

    for (const page of [owner, member]) clean(page);
    if (first !== 1) await cluster("start", first);
    await api("DELETE", "/admin/spaces/mews", { token: admin, body: { cancel_bookings: true } });
  },
};
