// An owner says that rooms cost 20 an hour and that a plan includes 4, and sells a pass from the price list.
import assert from "node:assert/strict";
import { ADMIN, api, clean, looked, person, signIn, somebody, token } from "../lib.mjs";

/** @typedef {import("playwright-core").Page} Page */

const desktop = { language: "en" };
const phone = { language: "en", phone: true };

/** @param {Page} page */
const saved = (page) => page.locator(".toast", { hasText: "Saved" }).waitFor();

/**
 * Runs a journey with a plan that one member has, and then takes the rates and prices away, which the other journeys do not expect.
 * @param {string} name The name of the plan.
 * @param {(ids: { plan: string, member: string }) => Promise<void>} walk
 */
async function withPlan(name, walk) {
  const admin = await token(ADMIN);
  /** @type {(method: string, path: string, body?: object) => Promise<any>} */
  const call = (method, path, body) => api(method, `/admin/${path}`, { token: admin, body });

  const plan = await call("POST", "plans", { name });
  const [email] = await somebody();
  const member = await call("PATCH", `users/${email}`, { plan: name });
  try {
    await walk({ plan: plan.id, member: member.id });
  } finally {
    await call("PATCH", "invoicing", { rates: [] });
    for (const { code, from } of (await call("GET", "prices")).items) await call("DELETE", `prices/${code}/${from}`);
  }
}

/**
 * Types the rate of rooms, and the currency if the form asks for it.
 * @param {Page} page
 * @param {(selector: string) => Promise<void>} click
 */
async function saveRoomRate(page, click) {
  await click("#rate-room > summary");
  await page.locator("#rate-room [name=amount]:focus").waitFor();
  await page.keyboard.type("20");
  if (await page.locator("#rate-room [name=currency]").count()) {
    await click("#rate-room [name=currency]");
    await page.keyboard.type("eur");
  }
  await click("#rate-room button.main");
  await click("#review button.main");
  await page.getByText("Rooms cost €20 an hour.").waitFor();
}

export const alone = {
  "a rate and included hours take ten clicks at most": () =>
    withPlan("Flex Four", async ({ plan }) => {
      const owner = await person();
      await signIn(owner, ADMIN);
      await owner.goto("/admin/today");

      let clicks = 0;
      /** @param {string} selector */
      const click = (selector) => {
        clicks += 1;
        return owner.click(selector);
      };
      await click("nav.sections a[href='/admin/plans']");
      await saveRoomRate(owner, click);
      await looked(owner, desktop, "plans-and-prices");

      await click(`#plan-list a[href$='${plan}']`);
      await click("#plan-included > summary");
      await click("[name='allowances/1/amount']");
      await owner.keyboard.type("4");
      await looked(owner, desktop, "plan-each-month");
      await click("#plan-included button.main");
      await click("#review button.main");
      await owner.getByText("Includes 4 room hours; more costs the standard rate.").waitFor();
      assert.ok(clicks <= 10, `${clicks} clicks`);
      clean(owner);
    }),

  "saving one form keeps what is typed in another": () =>
    withPlan("Flex Kept", async ({ plan }) => {
      const owner = await person({ phone: true });
      await signIn(owner, ADMIN);
      await owner.goto(`/admin/plans/${plan}`);

      await owner.click("#plan-included > summary");
      await owner.fill("[name='allowances/1/amount']", "4");
      await owner.selectOption("[name='allowances/1/overage']", "own");
      await owner.fill("[name='allowances/1/price']", "15");
      await owner.selectOption("#plan-included [name=terms_from]", "next");

      // A rate that stays as it is has no review, so the page stays too.
      await owner.click("#rate-room > summary");
      await owner.click("#rate-room button.main");
      await saved(owner);

      assert.equal(await owner.inputValue("[name='allowances/1/price']"), "15");
      assert.equal(await owner.inputValue("#plan-included [name=terms_from]"), "next");
      await looked(owner, phone, "plan-with-own-price");
      clean(owner);
    }),

  "a pass goes from the price list to a member, without scripts": () =>
    withPlan("Flex Pass", async ({ member }) => {
      const owner = await person({ scripts: false });
      await signIn(owner, ADMIN);
      await owner.goto("/admin/prices?open=new");

      await owner.fill("#new [name=description]", "Ten days");
      await owner.fill("#new [name=amount]", "180");
      await owner.click("#new .listed-pass > summary");
      await owner.selectOption("#new [name='pass/kinds']", "desk");
      await owner.fill("#new [name='pass/amount']", "10");
      await owner.click("#new button.main");
      await saved(owner);

      await owner.goto(`/admin/users/${member}`);
      await owner.click("#listed-passes > summary");
      await owner.click("#listed-passes button");
      await owner.locator("#passes li", { hasText: "Ten days" }).waitFor();
    }),
};
