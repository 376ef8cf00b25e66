// Holds the rows of the settings, emails, branding, webhooks, identity providers and the setup guide.

import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";

import { PICTURE } from "./business.mjs";
import { REFUSED_DOMAIN } from "./mail-server.mjs";
import { providerBody, sampleOf } from "./samples.mjs";

/** @import { Business } from "./business.mjs" */
/** @import { Rows } from "./call.mjs" */

const WEBHOOK = "/admin/webhooks/{id}";
const DELIVERY_DEADLINE_MS = 20_000;

/**
 * Deletes all records of a list after the row.
 * @param {Business} business
 * @param {string} list
 * @returns {void}
 */
function emptyAfterwards(business, list) {
  business.afterwards(async () => {
    for (const { id } of await business.admin.list(list)) await business.admin.api("DELETE", `${list}/${id}`);
  });
}

/**
 * @param {Business} business
 * @returns {Promise<{ id: string, message: string, index: number }>} A webhook that has delivered a message.
 */
async function delivered(business) {
  const id = await sampleOf(business, "webhooks", "id");
  const { headers } = await business.admin.request("GET", `/api/v1/admin/webhooks/${id}`);
  const signal = AbortSignal.timeout(DELIVERY_DEADLINE_MS);
  const [[message]] = await Promise.all([once(business.outside, "message", { signal }), business.book()]);
  return { id, message, index: Number(headers.get("mesto-index")) };
}

/**
 * @param {Business} business
 * @returns {Promise<{ id: string }>} A confirmation that the mail server has refused.
 */
async function refusedEmail(business) {
  const { admin } = business;
  const user = await business.create("users", { email: business.name("person") + REFUSED_DOMAIN });
  await business.book({ user }, admin);

  for (const deadline = Date.now() + DELIVERY_DEADLINE_MS; Date.now() < deadline; await sleep(50)) {
    const [email] = await admin.list("/admin/outbox");
    if (email) return email;
  }
  throw new Error("the outbox lists no refused email");
}

/** @type {Rows} */
export const SETTINGS = {
  "POST /admin/settings": (call, business) => {
    business.afterwards(() => business.admin.api("PATCH", "/admin/settings", { default_plan: null }));
    const fields = { default_plan: business.plan.id };
    return call.submit({ having: "default_plan", fields, variant: "a default plan" });
  },
  "PATCH /api/v1/admin/settings": async (call, business) => {
    business.afterwards(() => business.admin.api("PATCH", "/admin/settings", { default_plan: null }));
    await call.reviewAndSend({ body: { default_plan: business.plan.id }, variant: "a default plan" });
  },

  // Emails.
  "POST /admin/mail": (call, business) => call.submit({ fields: { from: business.address() } }),
  "POST /admin/mail/test": (call) => call.submit({ from: "/admin/mail", status: 200 }),
  "POST /admin/letters/{id}/{action}": async (call, business) =>
    call.submit({ from: "/admin/letters", at: await refusedEmail(business) }),
  "POST /api/v1/admin/outbox/{id}/retry": async (call, business) =>
    call.send({ at: await refusedEmail(business) }),
  "DELETE /api/v1/admin/outbox/{id}": async (call, business) =>
    call.send({ at: await refusedEmail(business) }),

  // Branding.
  "POST /admin/branding": (call, business) => call.submit({ fields: { name: business.name("Brand") } }),
  "PUT /api/v1/admin/branding": (call, business) => call.send({ body: { name: business.name("Brand") } }),
  "PUT /api/v1/admin/branding/logo": (call) => call.send({ body: PICTURE }),
  "DELETE /api/v1/admin/branding/logo": async (call, { admin }) => {
    await admin.api("PUT", "/admin/branding/logo", PICTURE);
    await call.send();
  },

  // Webhooks.
  "POST /admin/webhooks": (call, business) => {
    emptyAfterwards(business, "/admin/webhooks");
    return call.submit({ fields: { url: business.outside.url }, status: 200 });
  },
  "POST /api/v1/admin/webhooks": (call, business) => {
    emptyAfterwards(business, "/admin/webhooks");
    return call.send({ body: { url: business.outside.url } });
  },
  "POST /admin/webhooks/{id}": (call, { outside }) => call.submit({ fields: { url: `${outside.url}/new` } }),
  "PATCH /api/v1/admin/webhooks/{id}": (call, { outside }) =>
    call.send({ body: { url: `${outside.url}/new` } }),
  "POST /admin/webhooks/{id}/rotate": (call) => call.submit({ from: WEBHOOK, status: 200 }),
  "POST /api/v1/admin/webhooks/{id}/rotate-secret": (call) => call.send({ body: {} }),
  "POST /admin/webhooks/{id}/{action}": async (call, business) => {
    const id = await sampleOf(business, "webhooks", "id");
    for (const action of ["ping", "off", "remove"]) {
      await call.submit({ from: WEBHOOK, at: { id, action }, variant: action });
    }
  },
  "POST /api/v1/admin/webhooks/{id}/ping": (call) => call.send(),
  "DELETE /api/v1/admin/webhooks/{id}": (call) => call.send(),
  "POST /admin/webhooks/{id}/replay": async (call, business) =>
    call.submit({ from: WEBHOOK, at: await delivered(business) }),
  "POST /api/v1/admin/webhooks/{id}/replay": async (call, business) => {
    const at = await delivered(business);
    await call.send({ at, body: { from_index: at.index } });
  },
  "POST /api/v1/admin/webhooks/{id}/messages/{message}/replay": async (call, business) =>
    call.send({ at: await delivered(business) }),

  // Single sign-on.
  "POST /admin/identity-providers": (call, business) => {
    emptyAfterwards(business, "/admin/identity-providers");
    return call.submit({ fields: providerBody(business) });
  },
  "POST /api/v1/admin/identity-providers": (call, business) => {
    emptyAfterwards(business, "/admin/identity-providers");
    return call.send({ body: providerBody(business) });
  },
  "POST /admin/identity-providers/{id}": (call) => call.submit({ fields: { name: "Company" } }),
  "PATCH /api/v1/admin/identity-providers/{id}": (call) => call.send({ body: { name: "Company" } }),
  "POST /admin/identity-providers/{id}/delete": (call) =>
    call.submit({ from: "/admin/identity-providers/{id}" }),
  "DELETE /api/v1/admin/identity-providers/{id}": (call) => call.send(),
  "POST /admin/password-sign-in": async (call, business) => {
    await sampleOf(business, "identity-providers", "id");
    await call.submit({ from: "/admin/identity-providers", fields: { enabled: "true" } });
  },
  "PUT /api/v1/admin/password-sign-in": (call) => call.send({ body: { enabled: true } }),

  // The setup guide.
  "POST /admin/setup/brand": (call, business) => call.submit({ fields: { name: business.name("Brand") } }),
  "POST /admin/setup/access": (call) => call.submit(),
  "POST /admin/setup/halls": (call, business) => {
    const name = business.name("Hall");
    return call.submit({ having: "name", fields: { name, prefix: `${name}-`, desk_count: 20 } });
  },
  "POST /admin/setup/space": (call, business) => call.submit({ fields: { name: business.name("Space") } }),
};
