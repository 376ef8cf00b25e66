// A company phones for a room on a closed Saturday in ten weeks.
import assert from "node:assert/strict";
import { ADMIN, api, clean, looked, person, sheetSettled, signIn, somebody, token } from "../lib.mjs";

const DAY_MS = 86400000;
const weekdays = (from, to) => Object.fromEntries(["mon", "tue", "wed", "thu", "fri"].map((day) => [day, [[from, to]]]));

async function addSpace(admin, slug) {
  const desks = [{ label: "Oak", kind: "room", x: 200, y: 300 }, { label: "Elm", kind: "room", x: 600, y: 300 }];
  const halls = [{ name: "Hall", plan: { width: 900, height: 600 }, desks }];
  const body = { slug, name: `Space ${slug}`, time_zone: "UTC", slot_minutes: 60, opening_hours: weekdays("09:00", "18:00"), halls };
  return (await api("PUT", `/admin/spaces/${slug}`, { token: admin, body })).halls[0].desks;
}

function saturdayInTenWeeks() {
  const date = new Date(Date.now() + 70 * DAY_MS);
  return new Date(date.getTime() + (6 - date.getUTCDay()) * DAY_MS).toISOString().slice(0, 10);
}

export const journeys = {
  async "a company gets a room on a closed Saturday, and it outlasts new hours and the receptionist"() {
    const admin = await token(ADMIN);
    await addSpace(admin, "phoned");
    const receptionist = await somebody();
    await api("PATCH", `/admin/users/${receptionist[0]}`, { token: admin, body: { role: "front_desk", space: "phoned" } });

    const owner = await person();
    await signIn(owner, ADMIN);
    await owner.goto("/admin/spaces/phoned?tab=details");
    await owner.getByLabel("Arrival instructions").fill("Side door, code 4711");
    await looked(owner, { language: "en" }, "arrival-instructions");
    await owner.click("#arrival button.main");
    await owner.waitForURL(/done=saved/);

    const desk = await person({ phone: true });
    await signIn(desk, receptionist);
    const saturday = saturdayInTenWeeks();
    await desk.goto("/admin/spaces/phoned/book");
    await desk.selectOption("#sheet [name=for]", "customer");
    await desk.fill("#sheet [name='guest/name']", "Quokka Ltd");
    await desk.fill("#sheet [name=date]", saturday);
    await sheetSettled(desk);
    await desk.getByLabel("Book anyway").check();
    await sheetSettled(desk);
    await desk.selectOption("#sheet [name=starts_at]", "19:00");
    await sheetSettled(desk);
    await desk.selectOption("#sheet [name=ends_at]", "22:00");
    await sheetSettled(desk);
    assert.match(await desk.innerText("#sheet-anyway"), /Outside opening hours; Too far in advance/);
    await looked(desk, { language: "en", phone: true }, "book-anyway");
    await desk.click("#sheet-book");
    await desk.locator(".toast", { hasText: "Quokka Ltd" }).waitFor();

    await owner.goto("/admin/spaces/phoned");
    await owner.getByRole("switch", { name: "Friday" }).press("Space");
    await owner.click("#add-holiday summary");
    await owner.locator("#add-holiday").getByLabel("First day").fill("2099-01-01");
    await owner.click("#add-holiday button.main");
    // The old page has the mark too, and the new one gets its edits back once it has loaded.
    await owner.waitForURL(/done=saved/);
    await owner.locator("#hours").getByText("Not saved yet").waitFor();
    assert.equal(await owner.getByRole("switch", { name: "Friday" }).isChecked(), false);
    await owner.getByRole("button", { name: "Save hours" }).click();
    await owner.locator("#hours").getByText("Not saved yet").waitFor({ state: "detached" });
    await api("DELETE", `/admin/users/${receptionist[0]}`, { token: admin });

    await owner.goto(`/spaces/phoned/calendar?date=${saturday}`);
    await owner.locator("article.entry", { hasText: "Quokka Ltd" }).waitFor();
    const { items } = await api("GET", "/admin/bookings?space=phoned", { token: admin });
    await owner.goto(`/bookings/${items[0].id}`);
    assert.match(await owner.innerText("#arrival"), /code 4711/);
    assert.doesNotMatch(await owner.innerText("main"), /Closed at this time/);
    await looked(owner, { language: "en" }, "customer-booking");

    const { lines } = await api("GET", `/admin/statements/${saturday.slice(0, 7)}`, { token: admin });
    assert.equal(lines.find((line) => line.name === "Quokka Ltd").quantity, 3);
    clean(owner);
    clean(desk);
  },
};
