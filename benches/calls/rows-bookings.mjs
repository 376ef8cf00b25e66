// Holds the rows that make, change and cancel bookings, series, groups and waits.

import { SPACE } from "./fill.mjs";

/** @import { Business } from "./business.mjs" */
/** @import { Caller } from "./caller.mjs" */
/** @import { Rows } from "./call.mjs" */

const BOOKING = "/bookings/{id}";
const SERIES = "/series/{id}";

/**
 * @param {Business} business
 * @returns {Record<string, string>} The query of a page that books the sample desk.
 */
function freeHour({ desk, calendar }) {
  return { desk: desk.id, ...calendar.hours() };
}

/**
 * @param {Business} business
 * @returns {Promise<{ id: string }>}
 */
async function cancelledSeries(business) {
  const { id } = await business.series();
  await business.member.api("POST", `/bookings/series/${id}/cancel`, {});
  return { id };
}

/**
 * @param {Business} business
 * @returns {Promise<{ id: string }>} A wait for which the desk is held.
 */
async function offered(business) {
  const { id, rival } = await business.wait();
  await business.admin.api("POST", `/bookings/${rival}/cancel`, {});
  return { id };
}

/**
 * @param {Business} business
 * @returns {Promise<{ as: Caller, at: { id: string } }>} A booking that has begun.
 */
function running(business) {
  return business.dueMeeting(business.calendar.runningHours());
}

/**
 * @param {Business} business
 * @returns {Promise<{ as: Caller, desk: string, code: string }>} A due booking's place, with its printed code.
 */
async function atPrintedCode(business) {
  const { as, booking } = await business.dueMeeting();
  const { code } = await business.admin.api("GET", `/admin/desks/${booking.desk}/check-in-code`);
  return { as, desk: booking.desk, code };
}

/**
 * @param {Business} business
 * @returns {string} Home, with the free day chosen.
 */
function homeOnFreeDay({ calendar }) {
  return `/?space=${SPACE}&day=${calendar.freeDay}`;
}

/** @type {Rows} */
export const BOOKINGS = {
  // Booking.
  "POST /": (call, business) => call.submit({ from: homeOnFreeDay(business) }),
  "POST /undo-days": async (call, business) =>
    call.submit({ from: await business.member.submit(homeOnFreeDay(business), "/") }),
  "POST /bookings": (call, business) =>
    call.submit({ from: "/spaces/{space}/book", query: freeHour(business) }),
  "POST /spaces/{space}/any-desk": (call, { calendar }) =>
    call.submit({ from: "/spaces/{space}", query: { date: calendar.freeDay } }),
  "POST /spaces/{space}/guest": (call, business) =>
    call.submit({ query: freeHour(business), fields: { "guest/name": "Imogen" } }),
  "POST /spaces/{space}/for-team": (call, business) => {
    const { id } = business.members.find((user) => user.team === business.member.team);
    return call.submit({ query: { ...freeHour(business), user: id } });
  },
  "POST /admin/spaces/{space}/book": (call, business) =>
    call.submit({ query: { ...freeHour(business), user: business.veteran.id } }),
  "POST /admin/today": (call, business) => call.submit({ fields: { "guest/name": business.name("Guest") } }),
  "POST /api/v1/bookings": async (call, business) => {
    await call.send({ body: freeHour(business) });
    const body = { desk: business.desk.id, ...business.calendar.hours(16) };
    await call.send({ as: business.frequentMember, body, variant: "150 bookings a month" });
  },
  "POST /api/v1/bookings/check": (call, { desk, calendar }) =>
    call.send({ body: { desk: desk.id, intervals: [calendar.hours()] } }),

  // Changing.
  "POST /bookings/{id}/move": (call) =>
    call.submit({ from: "/bookings/{id}/edit", fields: { ends_at: "12:00" } }),
  "POST /bookings/{id}/title": (call) =>
    call.submit({ from: "/bookings/{id}/edit", instead: "/bookings/{id}/move", fields: { title: "Focus" } }),
  "POST /bookings/{id}/details": (call) =>
    call.submit({ from: "/bookings/{id}/edit", instead: "/bookings/{id}/move", fields: { title: "Focus" } }),
  "PATCH /api/v1/bookings/{id}": (call, { calendar }) => call.send({ body: calendar.hours(11) }),
  "POST /bookings/{id}/undo-move": async (call, business) => {
    const path = `/bookings/${(await business.book()).id}`;
    await call.submit({
      from: await business.member.submit(`${path}/edit`, `${path}/move`, { ends_at: "12:00" }),
    });
  },

  // Cancelling, and taking that back.
  "POST /bookings/{id}/cancel": (call) => call.submit({ from: BOOKING }),
  "POST /api/v1/bookings/{id}/cancel": (call) => call.send(),
  "POST /admin/bookings/{id}/cancel": (call) => call.submit(),
  "POST /bookings/{id}/undo-new": async (call, business) => {
    const sheet = `/spaces/${SPACE}/book?${new URLSearchParams(freeHour(business))}`;
    await call.submit({ from: await business.member.submit(sheet, "/bookings") });
  },
  "POST /api/v1/bookings/{id}/undo": (call) => call.send(),
  "POST /bookings/{id}/undo": async (call, business) => {
    const path = `/bookings/${(await business.book()).id}`;
    await call.submit({ from: await business.member.submit(path, `${path}/cancel`) });
  },
  "POST /admin/bookings/{id}/undo": async (call, business) => {
    const path = `/admin/bookings/${(await business.book()).id}/cancel`;
    await call.submit({ from: await business.admin.submit(path, path) });
  },
  "POST /api/v1/bookings/{id}/restore": async (call, business) => {
    const { id } = await business.book();
    await business.member.api("POST", `/bookings/${id}/cancel`);
    await call.send({ at: { id } });
  },

  // Arriving and leaving.
  "POST /bookings/{id}/check-in": async (call, business) =>
    call.submit({ from: BOOKING, ...(await business.dueMeeting()) }),
  "POST /api/v1/bookings/{id}/check-in": async (call, business) => call.send(await business.dueMeeting()),
  "POST /admin/bookings/{id}/arrival": async (call, business) => {
    const { as, at } = await business.dueMeeting();
    await call.submit({ from: "/admin/today", query: { q: as.email }, at });
  },
  "POST /api/v1/bookings/{id}/arrival": async (call, business) =>
    call.send({ as: business.admin, at: (await business.dueMeeting()).at }),
  "GET /desks/{desk}/check-in": async (call, business) => {
    const { as, desk, code } = await atPrintedCode(business);
    await call.send({ as, at: { desk }, query: { code } });
  },
  "POST /desks/{desk}/check-in": async (call, business) => {
    const { as, desk, code } = await atPrintedCode(business);
    await call.submit({ as, at: { desk }, query: { code } });
  },
  "POST /api/v1/desks/{id}/check-in": async (call, business) => {
    const { as, desk, code } = await atPrintedCode(business);
    await call.send({ as, at: { id: desk }, body: { code } });
  },
  "POST /bookings/{id}/end": async (call, business) =>
    call.submit({ from: BOOKING, ...(await running(business)) }),
  "POST /api/v1/bookings/{id}/end": async (call, business) => call.send(await running(business)),

  // Series.
  "POST /series": (call, business) => {
    const fields = { until: business.calendar.day(30) };
    return call.submit({ from: "/spaces/{space}/again", query: freeHour(business), fields });
  },
  "POST /api/v1/bookings/series": (call, business) => call.send({ body: business.seriesBody() }),
  "POST /series/{id}/change": (call) => call.submit({ from: SERIES, fields: { every: "week" } }),
  "PATCH /api/v1/bookings/series/{id}": (call) =>
    call.send({ body: { start_time: "11:00", end_time: "12:00" } }),
  "POST /series/{id}/hand-over": (call, { admin, veteran }) =>
    call.submit({ as: admin, from: SERIES, fields: { user: veteran.email } }),
  "POST /series/{id}/cancel": (call) => call.submit({ from: SERIES }),
  "POST /api/v1/bookings/series/{id}/cancel": (call) => call.send({ body: {} }),
  "POST /series/{id}/restore": async (call, business) => {
    const path = `/series/${(await business.series()).id}`;
    await call.submit({ from: await business.member.submit(path, `${path}/cancel`) });
  },
  "POST /api/v1/bookings/series/{id}/restore": async (call, business) =>
    call.send({ at: await cancelledSeries(business), body: {} }),

  // Groups.
  "POST /api/v1/bookings/suggest": (call, { calendar }) =>
    call.send({ body: { space: SPACE, seats: 4, ...calendar.hours() } }),
  "POST /groups": (call, business) => {
    const { seats } = business.groupBody();
    const query = {
      date: business.calendar.freeDay,
      seats: 3,
      desk: seats.map((seat) => seat.desk).join(" "),
    };
    return call.submit({
      from: "/spaces/{space}/together",
      query,
      fields: { email: seats.map((seat) => seat.email ?? "") },
    });
  },
  "POST /api/v1/bookings/group": (call, business) => call.send({ body: business.groupBody() }),
  "POST /groups/{id}/cancel": (call) => call.submit({ from: "/groups/{id}" }),
  "POST /api/v1/bookings/groups/{id}/cancel": (call) => call.send(),

  // The waitlist.
  "POST /waitlist": async (call, business) => {
    await business.takeDesk();
    await call.submit({ from: "/spaces/{space}/wait", query: freeHour(business) });
  },
  "POST /api/v1/waitlist": async (call, business) => {
    await business.takeDesk();
    await call.send({ body: freeHour(business) });
  },
  "POST /admin/spaces/{space}/wait": async (call, business) => {
    await business.takeDesk();
    const { member, calendar, desk } = business;
    const time = { date: `${calendar.freeDay}`, starts_at: "10:00", ends_at: "11:00" };
    await call.submit({ fields: { user: member.email, where: desk.id, ...time } });
  },
  "POST /waitlist/{id}/leave": async (call, business) =>
    call.submit({ from: "/waitlist", at: await business.wait() }),
  "DELETE /api/v1/waitlist/{id}": (call) => call.send(),
  "POST /admin/waitlist/{id}/remove": async (call, business) =>
    call.submit({
      from: "/admin/today",
      query: { date: business.calendar.freeDay },
      at: await business.wait(),
    }),
  "POST /waitlist/{id}/confirm": async (call, business) =>
    call.submit({ from: "/waitlist", at: await offered(business) }),
  "POST /api/v1/waitlist/{id}/confirm": async (call, business) => call.send({ at: await offered(business) }),
};
