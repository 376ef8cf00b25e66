// A space's own website shows what is free, once the owner has named it. Another website cannot.
import assert from "node:assert/strict";
import { createServer } from "node:http";
import { once } from "node:events";
import { ADMIN, api, clean, day, looked, node, person, signIn, token } from "../lib.mjs";

/** Serves an empty page on a port of its own, which makes it an origin of its own. */
async function website() {
  const server = createServer((_, response) => {
    response.setHeader("Content-Type", "text/html");
    response.end("<!doctype html><title>Our rooms</title>");
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return `http://127.0.0.1:${server.address().port}`;
}

/** What a script on a website gets from a node: a status, or that the browser has blocked it. */
async function fetched(page, origin, path, options = {}) {
  await page.goto(origin);
  const read = ([url, init]) => fetch(url, init).then((response) => response.status, () => "blocked");
  return page.evaluate(read, [`${node(2)}/api/v1${path}`, options]);
}

export const journeys = {
  async "a named origin reads availability, and another cannot"() {
    const [ours, other] = [await website(), await website()];
    const free = `/spaces/nevsky/availability?date=${day(2)}`;
    const visitor = await person();
    assert.equal(await fetched(visitor, ours, free), "blocked");

    const owner = await person({ phone: true });
    await signIn(owner, ADMIN);
    await owner.goto("/admin/settings");
    await owner.locator("#websites summary").click();
    await owner.getByLabel("Websites that may show").fill(`${ours}/rooms`);
    await owner.locator("#websites").getByRole("button", { name: "Save" }).click();
    await owner.locator("#websites").getByText(ours, { exact: true }).first().waitFor();
    await looked(owner, { language: "en", phone: true }, "websites");
    clean(owner);

    // This read waits until the second node has the setting too.
    const admin = await token(ADMIN);
    await api("GET", "/admin/settings", { token: admin, at: 2 });

    assert.equal(await fetched(visitor, ours, free), 200);
    assert.equal(await fetched(visitor, ours, free, { headers: { "Content-Type": "application/json" } }), 200);
    assert.equal(await fetched(visitor, other, free), "blocked");
    assert.equal(await fetched(visitor, ours, free, { credentials: "include" }), "blocked");
    assert.equal(await fetched(visitor, ours, free, { headers: { Authorization: `Bearer ${admin}` } }), "blocked");
  },
};
