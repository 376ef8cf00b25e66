// A weekly meeting without an end, on a phone: booked while the leader is killed, seen by a colleague, cancelled and restored.
import assert from "node:assert/strict";
import { ADMIN, api, clean, cluster, day, kill, leader, looked, person, register, token } from "../lib.mjs";

const PHONE = { language: "en", phone: true };

/** A space with one room and a booking window of 30 days, which is closed on the meeting's second date. Returns the room's id. */
async function addSpace(admin) {
  const hours = Object.fromEntries(["mon", "tue", "wed", "thu", "fri", "sat", "sun"].map((name) => [name, [["08:00", "18:00"]]]));
  const halls = [{ name: "Ground floor", plan: { width: 600, height: 400 }, desks: [{ label: "Linden", x: 300, y: 200, kind: "room", capacity: 8 }] }];
  const body = { slug: "weekly", name: "Weekly", time_zone: "UTC", opening_hours: hours, rules: { days_ahead: 30 }, halls };
  const space = await api("PUT", "/admin/spaces/weekly", { token: admin, body: { ...body, closures: [{ date: day(11) }] } });
  return space.halls[0].desks[0].id;
}

export const alone = {
  async "a meeting without an end is booked on a phone, opened by a colleague, cancelled and restored"() {
    const admin = await token(ADMIN);
    const room = await addSpace(admin);
    const first = await leader();
    const at = (first % 3) + 1;
    const organiser = await person({ phone: true, at });
    const account = await register(organiser);
    const invited = await person({ phone: true, at });
    const [address] = await register(invited);

    await organiser.goto(`/spaces/weekly/book?desk=${room}&local_start=${day(4)}T09:00&local_end=${day(4)}T10:00`);
    await organiser.selectOption("#sheet [name=every]", "week");
    await organiser.locator("#sheet[data-current]:not([aria-busy]) #total").waitFor();
    await organiser.fill("#sheet [name=until]", "");
    await organiser.locator("#sheet[data-current]:not([aria-busy])").getByText("with no end").waitFor();
    await looked(organiser, PHONE, "sheet-no-end");

    kill(first);
    try {
      await organiser.getByRole("button", { name: "Book 3 dates" }).click();
      await organiser.locator("#series-rolls").waitFor();
    } finally {
      await cluster("start", String(first));
    }
    await organiser.locator("#skipped").getByRole("button", { name: "Book this date" }).waitFor();
    await looked(organiser, PHONE, "series-rolling");

    const path = `/bookings${new URL(organiser.url()).pathname}`;
    const bearer = await token(account);
    const series = await api("PATCH", path, { token: bearer, at, body: { title: "Sync", description: "The budget", attendees: [{ email: address }] } });
    assert.deepEqual([series.rolling, series.rrule.includes("UNTIL"), series.bookings.length], [true, false, 3]);
    await invited.goto(`/bookings/${series.bookings[2].id}`);
    await invited.getByText("The budget").waitFor();
    await looked(invited, PHONE, "meeting-of-attendee");

    await organiser.reload();
    await organiser.getByRole("button", { name: "Cancel all upcoming dates" }).click();
    await organiser.locator(".toast", { hasText: "Bookings cancelled" }).getByRole("button", { name: "Undo" }).click();
    await organiser.locator(".toast", { hasText: "Bookings restored" }).waitFor();
    const restored = await api("GET", path, { token: bearer, at });
    assert.deepEqual([restored.rrule, restored.bookings.map(({ status }) => status)], [series.rrule, ["active", "active", "active"]]);

    for (const page of [organiser, invited]) clean(page);
    await api("DELETE", "/admin/spaces/weekly", { token: admin, at, body: { cancel_bookings: true } });
  },
};
