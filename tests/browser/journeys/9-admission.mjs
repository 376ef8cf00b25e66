// Somebody registers, books a free desk, and gets the door code once the owner has admitted them.
import assert from "node:assert/strict";
import { ADMIN, api, clean, day, looked, person, register, signIn, taken, token } from "../lib.mjs";

const CODE = "Side door, code 4711";

export const journeys = {
  async "a newcomer waits, and is admitted in one click from Today"() {
    const admin = await token(ADMIN);
    await api("PATCH", "/admin/spaces/nevsky/messages", { token: admin, body: { arrival_instructions: CODE } });

    const newcomer = await person({ phone: true });
    const account = await register(newcomer, { isStranger: true });
    assert.match(await newcomer.innerText("#not-admitted"), /Staff have yet to admit you/);
    await looked(newcomer, { language: "en", phone: true }, "home-of-a-stranger");

    const booking = await taken(account, "A-01", day(27));
    await newcomer.goto(`/bookings/${booking.id}`);
    assert.doesNotMatch(await newcomer.innerText("main"), /4711/);

    const owner = await person({ phone: true });
    await signIn(owner, ADMIN);
    await owner.goto("/admin/today");
    await owner.locator('#attention a[href="#waiting"]').click();
    await looked(owner, { language: "en", phone: true }, "today-with-a-newcomer");
    await owner.locator("#waiting li", { hasText: account[0] }).getByRole("button").click();
    await owner.getByText("is admitted.").waitFor();

    await newcomer.reload();
    assert.equal(await newcomer.innerText("#arrival"), CODE);

    await api("PATCH", "/admin/spaces/nevsky/messages", { token: admin, body: { arrival_instructions: null } });
    clean(newcomer, owner);
  },
};
