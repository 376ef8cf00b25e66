// Holds the rows of the GET routes that need a query, another caller, or several variants.

import { PICTURE } from "./business.mjs";
import { SPACE } from "./fill.mjs";

/** @import { Business } from "./business.mjs" */
/** @import { Options, Row, Rows } from "./call.mjs" */

const IMPORT_LISTS = ["members", "desks", "bookings"];
const MONTHLY_EXPORTS = ["usage", "charges", "statement", "invoices"];

/**
 * A row that sends a request for each variant.
 * @param {(business: Business) => Record<string, Options>} variants The plain one has an empty name.
 * @returns {Row}
 */
function each(variants) {
  return async (call, business) => {
    for (const [variant, options] of Object.entries(variants(business)))
      await call.send({ variant, ...options });
  };
}

/** @type {Row} */
const redirect = (call) => call.send({ status: 303 });
/** @type {Row} */
const asAdmin = (call, { admin }) => call.send({ as: admin });
/** @type {Row} */
const asStranger = (call, business) => call.send({ as: business.stranger() });
/** @type {Row} */
const ofRoom = (call, { room }) => call.send({ at: { desk: room.id } });
/** @type {Row} */
const atFreeDesk = (call, { desk, calendar }) => call.send({ query: { desk: desk.id, ...calendar.hours() } });
/** @type {Row} */
const ofLastMonth = (call, { calendar }) =>
  call.send({ query: { month: calendar.lastMonth }, variant: "last month" });
/** @type {Row} */
const ofYear = (call, { calendar }) =>
  call.send({ query: { from: calendar.month(-11), to: calendar.thisMonth }, variant: "a year" });

const search = each(() => ({ "a search": { query: { q: "muller" } } }));
const listAndSearch = each(() => ({ "": {}, "a search": { query: { q: "muller" } } }));
const ofBothMembers = each(({ frequentMember }) => ({
  "": {},
  "150 bookings a month": { as: frequentMember },
}));

/** @type {Row} */
async function exportEach(call, { calendar }) {
  const last = call.template.startsWith("/api/") ? "until" : "to";
  const periods = {
    members: {},
    desks: {},
    bookings: { from: calendar.firstDay(-1), [last]: calendar.lastDay(-1) },
  };
  for (const list of [...IMPORT_LISTS, ...MONTHLY_EXPORTS]) {
    const period = periods[list] ?? { month: calendar.lastMonth };
    for (const format of ["csv", "xlsx"]) {
      await call.send({ at: { list }, query: { format, ...period }, variant: `${list}, ${format}` });
    }
  }
  await call.send({ at: { list: "bookings" }, variant: "bookings of all time, csv" });
}

/** @type {Row} */
async function ofHallWithImage(call, { admin, hall }) {
  await admin.api("PUT", `/admin/spaces/${SPACE}/halls/${hall.id}/image`, PICTURE);
  await call.send();
}

/** @type {Row} */
async function byInvitationLink(call, business) {
  await call.send({ as: business.stranger(), query: { token: (await business.invitationLink()).token } });
}

/** @type {Rows} */
export const READS = {
  // Members.
  "GET /": ofBothMembers,
  "GET /bookings": ofBothMembers,
  "GET /membership": ofBothMembers,
  "GET /api/v1/bookings": ofBothMembers,
  "GET /api/v1/me/plan": ofBothMembers,
  "GET /api/v1/me/export": ofBothMembers,
  "GET /people.json": search,
  "GET /find": redirect,
  "GET /calendar": redirect,
  "GET /bookings/{id}/move": redirect,
  "GET /spaces/{space}/room": redirect,
  "GET /spaces/{space}/near": (call, { desk, calendar }) =>
    call.send({ query: { desk: desk.id, ...calendar.hours() }, status: 303 }),
  "GET /sign-in": asStranger,
  "GET /register": asStranger,
  "GET /spaces/{space}/request": asStranger,
  "GET /spaces/{space}/book": atFreeDesk,
  "GET /spaces/{space}/guest": atFreeDesk,
  "GET /spaces/{space}/again": atFreeDesk,
  "GET /spaces/{space}/for-team": atFreeDesk,
  "GET /spaces/{space}/wait": atFreeDesk,
  "GET /desks/{desk}": ofRoom,
  "GET /desks/{desk}/photo": ofRoom,
  "GET /desks/{desk}/calendar": (call, { admin, room }) => call.send({ as: admin, at: { desk: room.id } }),
  "GET /spaces/{space}/halls/{hall}/image": ofHallWithImage,
  "GET /api/v1/spaces/{space}/halls/{hall}/image": ofHallWithImage,
  "GET /api/v1/spaces/{space}/availability": (call, { calendar }) =>
    call.send({ query: { date: calendar.day(0) } }),
  "GET /api/v1/desks/{desk}/calendar.ics": asAdmin,
  "GET /attendance": byInvitationLink,
  "GET /attendance/unsubscribe": byInvitationLink,

  "GET /api/v1/branding/logo": async (call, { admin }) => {
    await admin.api("PUT", "/admin/branding/logo", PICTURE);
    await call.send();
  },
  "GET /api/v1/me/calendar.ics": async (call, { member }) => {
    const { token } = await member.api("POST", "/me/calendar-token");
    await call.send({ query: { token } });
  },
  "GET /api/v1/desks/{desk}/busy.ics": async (call, { admin, room }) => {
    const { token } = await admin.api("POST", `/desks/${room.id}/calendar-token`);
    await call.send({ at: { desk: room.id }, query: { token } });
  },
  "GET /requests/confirm": async (call, business) =>
    call.send({ as: business.stranger(), query: { token: await business.publicRequest() } }),

  // Staff.
  "GET /admin": redirect,
  "GET /admin/space": redirect,
  "GET /admin/space/{page}": redirect,
  "GET /admin/statistics": redirect,
  "GET /admin/spaces/{space}/halls/{hall}/desks/{desk}/edit": redirect,
  "GET /admin/today/day.json": (call) => call.send({ query: { space: SPACE } }),
  "GET /admin/extras": (call, { veteran }) => call.send({ query: { user: veteran.id } }),
  "GET /admin/today": listAndSearch,
  "GET /admin/bookings": listAndSearch,
  "GET /admin/users": listAndSearch,
  "GET /admin/customers": listAndSearch,
  "GET /admin/people.json": search,
  "GET /admin/customers.json": search,
  "GET /api/v1/admin/users": listAndSearch,
  "GET /api/v1/admin/customers": listAndSearch,
  "GET /admin/spaces/{space}/places": each(() => ({ "": {}, desks: { query: { tab: "desk" } } })),
  "GET /admin/spaces/{space}/halls/{hall}/image": ofHallWithImage,
  "GET /api/v1/admin/spaces/{slug}/analytics": ofYear,
  "GET /admin/imports/{list}": each(() =>
    Object.fromEntries(IMPORT_LISTS.map((list) => [list, { at: { list } }])),
  ),
  "GET /admin/exports/{list}": exportEach,
  "GET /api/v1/admin/exports/{list}": exportEach,
  "GET /api/v1/admin/users/{user}/membership/end": (call, { calendar }) =>
    call.send({ query: { until: calendar.lastDay(0) } }),
  "GET /admin/users/{user}/membership/{action}": each(() =>
    Object.fromEntries(
      ["plan", "team", "desk", "pause", "end"].map((action) => [action, { at: { action } }]),
    ),
  ),
  "GET /admin/mailbox": async (call, business) => {
    // Only an example without a mail server has this page.
    await business.operator.api("PATCH", "/cluster/config", { "mail.transport": "file" });
    business.afterwards(() => business.operator.api("PATCH", "/cluster/config", business.mail.settings));
    await call.send();
  },

  // Money.
  "GET /admin/statement": each(({ calendar }) => ({
    "this month": { query: { month: calendar.thisMonth } },
    "last month (Month's end)": { query: { month: calendar.lastMonth } },
    "a closed month": { query: { month: calendar.month(-2) } },
  })),
  "GET /admin/statement/{user}": ofLastMonth,
  "GET /admin/usage": ofLastMonth,
  "GET /admin/usage.csv": ofLastMonth,
  "GET /membership/charges": ofLastMonth,
  "GET /api/v1/me/charges": ofLastMonth,
  "GET /api/v1/admin/usage": ofLastMonth,
  "GET /api/v1/admin/invoices": each(({ calendar, veteran }) => ({
    "last month": { query: { month: calendar.lastMonth } },
    "one member": { query: { month: calendar.lastMonth, payer: veteran.id } },
  })),
};
