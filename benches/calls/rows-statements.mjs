// Holds the rows that write prices, extras, invoices and customers, and that close a month.

import { irreversible } from "./measure.mjs";

/** @import { Business } from "./business.mjs" */
/** @import { Rows } from "./call.mjs" */

const MAIN_CODE = "FLEX-40";

let lastFee = 110;

/** @returns {string} An amount that the main plan does not cost yet. */
function newFee() {
  return `${++lastFee}`;
}

/**
 * @param {Business} business
 * @returns {Promise<string>} The code of a new price that nobody uses.
 */
async function unusedPrice(business) {
  const code = business.name("UNUSED");
  await business.admin.api("PUT", `/admin/prices/${code}`, { amount: "5" });
  return code;
}

/**
 * @param {Business} business
 * @returns {Promise<{ id: string }>} A booking whose charge is waived.
 */
async function waived(business) {
  const { id } = await business.book();
  await business.admin.api("POST", `/bookings/${id}/waive`, { reason: "Goodwill" });
  return { id };
}

/**
 * @param {Business} business
 * @returns {Promise<string>} The page of extras of a member who has one by the month.
 */
async function pageWithExtra(business) {
  const user = business.takeMember().id;
  await business.create("sales", { code: "LOCKER", user, from: business.calendar.day(0) });
  return `/admin/extras?user=${user}`;
}

/**
 * @param {Business} business
 * @returns {Promise<object>} A visit of yesterday, as the API takes it.
 */
async function pastVisit(business) {
  const { calendar } = business;
  const desk = (await business.spareRoom()).id;
  return {
    desk,
    ...calendar.hours(10, 11, calendar.day(-1)),
    user: business.takeMember().id,
    record_visit: true,
  };
}

/** @type {Rows} */
export const STATEMENTS = {
  // The month's end.
  "POST /admin/statements/{month}/close": irreversible((call) =>
    call.submit({ from: "/admin/statement?month={month}" }),
  ),
  "POST /api/v1/admin/statements/{month}/close": irreversible(async (call, { admin, calendar }) => {
    await admin.api("GET", `/admin/statements/${calendar.lastMonth}`);
    await call.send();
  }),
  "POST /admin/statement": (call, business) => {
    const fields = { invoice_names_days: 60 + business.smallNumber() };
    return call.submit({
      from: "/admin/settings",
      instead: "/admin/settings",
      having: "invoice_names_days",
      fields,
    });
  },

  // Prices and terms.
  "POST /admin/prices": async (call, business) => {
    const fields = { code: business.name("UNUSED"), amount: "5", description: "Parcel" };
    await call.submit({ fields, variant: "a code that nobody uses" });
    await call.submit({
      having: `code=${MAIN_CODE}`,
      fields: { amount: newFee() },
      isReviewed: true,
      variant: "the main plan's fee",
    });
  },
  "PUT /api/v1/admin/prices/{code}": async (call, business) => {
    const codes = { "a code that nobody uses": business.name("UNUSED"), "the main plan's fee": MAIN_CODE };
    for (const [variant, code] of Object.entries(codes)) {
      await call.reviewAndSend({ at: { code }, body: { amount: newFee() }, variant });
    }
  },
  "POST /admin/prices/delete": async (call, business) =>
    call.submit({ having: `code=${await unusedPrice(business)}`, from: "/admin/prices" }),
  "DELETE /api/v1/admin/prices/{code}/{month}": async (call, business) => {
    const code = await unusedPrice(business);
    const { from } = (await business.admin.list("/admin/prices")).find((price) => price.code === code);
    await call.send({ at: { code, month: from } });
  },
  "POST /admin/rates/{kind}": (call) =>
    call.submit({ from: "/admin/plans", at: { kind: "desk" }, fields: { amount: newFee() } }),
  "POST /admin/invoicing": async (call, { admin }) => {
    const { prorate } = await admin.api("GET", "/admin/invoicing");
    const fields = { prorate: prorate ? [] : "yes" };
    await call.submit({ having: "currency", fields, isReviewed: true, variant: "switching prorating" });
  },
  "PATCH /api/v1/admin/invoicing": async (call, { admin }) => {
    const { prorate } = await admin.api("GET", "/admin/invoicing");
    await call.reviewAndSend({ body: { prorate: !prorate }, variant: "switching prorating" });
  },
  "POST /admin/invoicing/accounting": (call, business) =>
    call.submit({ from: "/admin/invoicing", fields: { account: business.name("Sales") } }),

  // One payer.
  "POST /admin/invoice/{payer}": async (call, business) => {
    const at = { payer: business.takeMember().id };
    await call.submit({ at, having: "preview", status: 200, variant: "preview" });
    await call.submit({ at, variant: "issue" });
  },
  "POST /api/v1/admin/invoices": (call, business) => call.send({ body: { payer: business.takeMember().id } }),
  "POST /admin/billing/{payer}": (call, business) =>
    call.submit({ fields: { "billing/name": business.name("Firm") } }),
  "POST /admin/charges/{payer}": (call) =>
    call.submit({ fields: { kind: "charge", description: "Key", amount: "10" } }),
  "POST /admin/extras": (call, { veteran }) =>
    call.submit({ query: { user: veteran.id }, fields: { code: "CATERING" } }),
  "POST /admin/extras/end": async (call, business) => call.submit({ from: await pageWithExtra(business) }),
  "POST /admin/extras/delete": async (call, business) => call.submit({ from: await pageWithExtra(business) }),
  "POST /api/v1/admin/sales": (call, { veteran }) =>
    call.send({ body: { code: "CATERING", user: veteran.id } }),
  "PATCH /api/v1/admin/sales/{sale}": (call, { calendar }) =>
    call.send({ body: { until: calendar.lastDay(1) } }),
  "DELETE /api/v1/admin/sales/{sale}": (call) => call.send(),

  // One booking.
  "POST /admin/bookings/{id}/amount": (call) => call.submit({ fields: { agreed_amount: "3" } }),
  "POST /admin/bookings/{id}/waive": (call) => call.submit({ fields: { reason: "Goodwill" } }),
  "POST /admin/bookings/{id}/waive/delete": async (call, business) =>
    call.submit({ from: "/bookings/{id}", at: await waived(business) }),
  "POST /api/v1/bookings/{id}/waive": (call, { admin }) =>
    call.send({ as: admin, body: { reason: "Goodwill" } }),
  "DELETE /api/v1/bookings/{id}/waive": async (call, business) =>
    call.send({ as: business.admin, at: await waived(business) }),
  "GET /admin/bookings/{id}/correct": async (call, business) =>
    call.send({ at: await business.book(await pastVisit(business), business.admin) }),
  "POST /admin/bookings/{id}/correct": async (call, business) =>
    call.submit({
      at: await business.book(await pastVisit(business), business.admin),
      fields: { ends_at: "12:00" },
    }),
  "POST /admin/spaces/{space}/visit": async (call, business) => {
    const { desk, user } = await pastVisit(business);
    await call.submit({
      fields: { desk, user, date: business.calendar.day(-1), starts_at: "10:00", ends_at: "11:00" },
    });
  },

  // Outside customers.
  "POST /admin/customers/{id}": (call, business) => call.submit({ fields: { name: business.name("Firm") } }),
  "POST /admin/customers/{id}/delete": (call) => call.submit({ from: "/admin/customers/{id}" }),
  "POST /admin/customers/{id}/merge": (call) => call.submit({ query: { q: "muller" } }),
  "PATCH /api/v1/admin/customers/{id}": (call, business) =>
    call.send({ body: { name: business.name("Firm") } }),
  "DELETE /api/v1/admin/customers/{id}": (call) => call.send(),
  "POST /api/v1/admin/customers/{id}/merge": async (call, business) =>
    call.send({ body: { into: await business.customer() } }),
  "GET /admin/bookings/{id}/guest": async (call, business) =>
    call.send({ at: await business.guestBooking() }),
  "POST /admin/bookings/{id}/guest": async (call, business) =>
    call.submit({ at: await business.guestBooking(), fields: { "guest/name": business.name("Guest") } }),
};
