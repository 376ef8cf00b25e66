// Gives each parameter of a path a sample record, which is made anew if a call could use it up.

import { SPACE } from "./fill.mjs";

/** @import { Business } from "./business.mjs" */

/**
 * A parameter is looked up with the segment before it, and then alone.
 * @type {Record<string, (business: Business) => unknown>}
 */
const SAMPLES = {
  "{space}": () => SPACE,
  "{slug}": () => SPACE,
  "{hall}": ({ hall }) => hall.id,
  "{zone}": ({ hall }) => hall.zones[0].id,
  "{desk}": ({ desk }) => desk.id,
  "desks/{id}": ({ desk }) => desk.id,
  "{user}": ({ veteran }) => veteran.id,
  "{payer}": ({ veteran }) => veteran.id,
  "{plan}": ({ plan }) => plan.id,
  "{team}": ({ largeTeam }) => largeTeam.id,
  "{month}": ({ calendar }) => calendar.lastMonth,
  "space/{page}": () => "places",

  "bookings/{id}": async (business) => (await business.book()).id,
  "series/{id}": async (business) => (await business.series()).id,
  "groups/{id}": async (business) =>
    (await business.member.api("POST", "/bookings/group", business.groupBody())).id,
  "waitlist/{id}": async (business) => (await business.wait()).id,
  "visitors/{id}": async (business) => (await business.visitor()).id,
  "customers/{id}": (business) => business.customer(),
  "invites/{id}": (business) => business.create("invites", {}),
  "{sale}": (business) =>
    business.create("sales", { code: "LOCKER", user: business.veteran.id, from: business.calendar.day(0) }),
  "devices/{id}": (business) =>
    business.create("devices", { name: business.name("Display"), kind: "display", space: SPACE }),

  // The member's, so that both the member and the administrator can open it.
  "invoices/{id}": async ({ admin, member, calendar }) =>
    (await admin.api("GET", `/admin/invoices?month=${calendar.month(-2)}&payer=${member.id}`)).items[0].id,

  "webhooks/{id}": async (business) => {
    const id = await business.create("webhooks", { url: business.outside.url });
    business.afterwards(() => business.admin.request("DELETE", `/api/v1/admin/webhooks/${id}`));
    return id;
  },

  "identity-providers/{id}": async (business) => {
    const id = await business.create("identity-providers", providerBody(business));
    business.afterwards(() => business.admin.request("DELETE", `/api/v1/admin/identity-providers/${id}`));
    return id;
  },
};

/**
 * @param {Business} business
 * @returns {Record<string, string | string[]>}
 */
export function providerBody(business) {
  const name = business.name("provider");
  return {
    name,
    issuer: business.outside.url,
    client_id: name,
    client_secret: "a-secret",
    domains: ["staff.example"],
  };
}

/**
 * @param {Business} business
 * @param {string} before The segment before the parameter.
 * @param {string} name
 * @returns {Promise<string>}
 */
export async function sampleOf(business, before, name) {
  const sample = SAMPLES[`${before}/{${name}}`] ?? SAMPLES[`{${name}}`];
  if (!sample) throw new Error(`samples.mjs has no record for ${before}/{${name}}`);
  return sample(business);
}
