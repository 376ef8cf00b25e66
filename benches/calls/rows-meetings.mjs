// Holds the rows of approvals, attendees, visitors, requests from the public, rooms' feeds and devices.

import { Caller } from "./caller.mjs";
import { SPACE } from "./fill.mjs";
import { irreversible } from "./measure.mjs";

/** @import { Business } from "./business.mjs" */
/** @import { Rows } from "./call.mjs" */

/**
 * @param {Business} business
 * @returns {Promise<any>} A series that waits for approval.
 */
function requestedSeries(business) {
  return business.series({ desk: business.boardroom.id, answers: { purpose: "Talks" } });
}

/**
 * @param {Business} business
 * @returns {Promise<{ as: Caller, at: { id: string } }>} A member who is invited to a meeting.
 */
async function attendee(business) {
  const as = await business.takeCaller();
  const { id } = await business.book({ desk: business.room.id, attendees: [{ email: as.email }] });
  return { as, at: { id } };
}

/**
 * @param {Business} business
 * @param {object} [changes]
 * @returns {Promise<{ id: string, token: string }>} A request from the public that its sender has confirmed.
 */
async function confirmedRequest(business, changes) {
  const token = await business.publicRequest(changes);
  const { id } = await business.stranger().api("POST", "/requests/confirm", { token });
  return { id, token };
}

/**
 * @param {Business} business
 * @returns {Promise<string>} The token of such a request that is approved and due.
 */
async function dueRequest(business) {
  const place = { desk: (await business.spareRoom()).id, ...business.calendar.nextHour() };
  const { id, token } = await confirmedRequest(business, place);
  await business.admin.api("POST", `/bookings/${id}/approve`);
  return token;
}

/**
 * @param {Business} business
 * @param {"display" | "door"} kind
 * @param {string} room
 * @returns {Promise<any>}
 */
function device(business, kind, room) {
  return business.admin.api("POST", "/admin/devices", {
    name: business.name(kind),
    kind,
    space: SPACE,
    desks: [room],
  });
}

/**
 * @param {Business} business
 * @returns {Promise<Caller>} A tablet at a room with a due meeting.
 */
async function tablet(business) {
  const { booking } = await business.dueMeeting();
  const { token } = await device(business, "display", booking.desk);
  const caller = business.stranger();
  await caller.submit("/display", "/display", { code: token });
  return caller;
}

/**
 * @param {Business} business
 * @returns {Promise<{ as: Caller, at: { desk: string } }>} A room whose calendar is published.
 */
async function publishedRoom({ admin, room }) {
  await admin.api("POST", `/desks/${room.id}/calendar-token`);
  return { as: admin, at: { desk: room.id } };
}

/** @type {Rows} */
export const MEETINGS = {
  // Approval.
  "POST /admin/requests": async (call, business) => {
    await requestedSeries(business);
    await call.submit({ having: "series" });
  },
  "POST /admin/bookings/{id}/approve": async (call, business) =>
    call.submit({ from: "/admin/requests", at: await business.request() }),
  "POST /admin/bookings/{id}/decline": async (call, business) =>
    call.submit({ from: "/admin/requests", at: await business.request() }),
  "POST /api/v1/bookings/{id}/approve": async (call, business) =>
    call.send({ as: business.admin, at: await business.request() }),
  "POST /api/v1/bookings/{id}/decline": async (call, business) =>
    call.send({ as: business.admin, at: await business.request(), body: {} }),
  "POST /api/v1/bookings/series/{id}/approve": async (call, business) =>
    call.send({ as: business.admin, at: await requestedSeries(business), body: {} }),
  "POST /api/v1/bookings/series/{id}/decline": async (call, business) =>
    call.send({ as: business.admin, at: await requestedSeries(business), body: {} }),

  // Attendees.
  "POST /bookings/{id}/accept": async (call, business) =>
    call.submit({ from: "/bookings/{id}", ...(await attendee(business)) }),
  "POST /bookings/{id}/decline": async (call, business) =>
    call.submit({ from: "/bookings/{id}", ...(await attendee(business)) }),
  "GET /api/v1/bookings/{id}/attendance": async (call, business) => call.send(await attendee(business)),
  "PUT /api/v1/bookings/{id}/attendance": async (call, business) =>
    call.send({ ...(await attendee(business)), body: { response: "accepted" } }),
  "DELETE /api/v1/bookings/{id}/attendance": async (call, business) => call.send(await attendee(business)),
  "POST /attendance": async (call, business) => {
    const { token } = await business.invitationLink();
    await call.submit({ as: business.stranger(), query: { token }, having: "do=accepted" });
  },
  "POST /attendance/unsubscribe": async (call, business) => {
    const { token } = await business.invitationLink();
    const body = new URLSearchParams({ "List-Unsubscribe": "One-Click" });
    await call.send({ as: business.stranger(), query: { token }, body });
  },
  "POST /api/v1/attendance": async (call, business) => {
    const { id, token } = await business.invitationLink();
    await call.send({ as: business.stranger(), body: { token, booking: id, response: "accepted" } });
  },
  "POST /api/v1/attendance/check-in": async (call, business) =>
    call.send({ as: business.stranger(), body: { token: (await business.invitationLink()).token } }),
  "POST /admin/bookings/{id}/attendees/{number}/arrival": async (call, business) => {
    const { id, email } = await business.invitationLink();
    await call.submit({ from: "/admin/today", query: { q: email }, at: { id } });
  },
  "POST /api/v1/bookings/{id}/attendees/{number}/check-in": async (call, business) =>
    call.send({ as: business.admin, at: { ...(await business.invitationLink()), number: 0 } }),

  // Visitors.
  "POST /spaces/{space}/visitors": (call, { calendar }) =>
    call.submit({ fields: { name: "Imogen", date: `${calendar.freeDay}`, expected_at: "10:00" } }),
  "POST /api/v1/spaces/{space}/visitors": (call, { calendar }) =>
    call.send({ body: { name: "Imogen", expected_at: calendar.hours().starts_at } }),
  "POST /visitors/{id}/remove": (call) => call.submit({ from: "/spaces/{space}/visitors" }),
  "DELETE /api/v1/visitors/{id}": (call) => call.send(),
  "POST /admin/visitors/{id}/arrival": async (call, business) =>
    call.submit({ from: "/admin/today", query: { q: "Imogen" }, at: await business.visitor() }),
  "POST /api/v1/visitors/{id}/check-in": (call, { admin }) => call.send({ as: admin }),

  // Requests from the public.
  "POST /spaces/{space}/request": (call, business) => {
    const { name, email, ...place } = business.publicRequestBody();
    return call.submit({ as: business.stranger(), query: place, fields: { name, email } });
  },
  "POST /api/v1/spaces/{space}/requests": (call, business) =>
    call.send({ as: business.stranger(), body: business.publicRequestBody() }),
  "POST /requests/confirm": async (call, business) =>
    call.submit({ as: business.stranger(), query: { token: await business.publicRequest() } }),
  "POST /api/v1/requests/confirm": async (call, business) =>
    call.send({ as: business.stranger(), body: { token: await business.publicRequest() } }),
  "POST /requests/withdraw": async (call, business) => {
    const { token } = await confirmedRequest(business);
    await call.submit({ as: business.stranger(), from: "/requests/confirm", query: { token } });
  },
  // A node takes only so many requests from one address, and counts anew after a restart.
  "POST /api/v1/requests/withdraw": irreversible(async (call, business) =>
    call.send({ as: business.stranger(), body: { token: (await confirmedRequest(business)).token } }),
  ),
  "POST /requests/check-in": async (call, business) =>
    call.submit({
      as: business.stranger(),
      from: "/requests/confirm",
      query: { token: await dueRequest(business) },
    }),
  "POST /api/v1/requests/check-in": async (call, business) =>
    call.send({ as: business.stranger(), body: { token: await dueRequest(business) } }),

  // A room's calendar.
  "POST /desks/{desk}/calendar": (call, { admin, room }) =>
    call.submit({ as: admin, at: { desk: room.id }, status: 200 }),
  "POST /desks/{desk}/calendar/close": async (call, business) =>
    call.submit({ from: "/desks/{desk}/calendar", ...(await publishedRoom(business)) }),
  "POST /api/v1/desks/{desk}/calendar-token": (call, { admin, room }) =>
    call.send({ as: admin, at: { desk: room.id } }),
  "DELETE /api/v1/desks/{desk}/calendar-token": async (call, business) =>
    call.send(await publishedRoom(business)),

  // Devices.
  "POST /admin/devices": (call, business) =>
    call.submit({ fields: { name: business.name("Display") }, status: 200 }),
  "POST /admin/devices/{id}/pairing": (call) => call.submit({ from: "/admin/devices", status: 200 }),
  "POST /admin/devices/{id}/titles": (call) => call.submit({ from: "/admin/devices" }),
  "POST /admin/devices/{id}/delete": async (call, business) =>
    call.submit({ from: "/admin/devices", at: await device(business, "display", business.room.id) }),
  "POST /api/v1/admin/devices": (call, business) =>
    call.send({ body: { name: business.name("Display"), kind: "display", space: SPACE } }),
  "PATCH /api/v1/admin/devices/{id}": (call) => call.send({ body: { show_titles: true } }),
  "POST /api/v1/admin/devices/{id}/pairing": (call) => call.send(),
  "DELETE /api/v1/admin/devices/{id}": (call) => call.send(),
  "POST /display": async (call, business) => {
    const { id } = await device(business, "display", business.room.id);
    const { code } = await business.admin.api("POST", `/admin/devices/${id}/pairing`);
    await call.submit({ as: business.stranger(), fields: { code } });
  },
  "GET /display": async (call, business) => call.send({ as: await tablet(business) }),
  "GET /display/screen.json": async (call, business) => call.send({ as: await tablet(business) }),
  "POST /display/press": async (call, business) =>
    call.submit({ as: await tablet(business), from: "/display", having: "action=check-in" }),
  "POST /api/v1/spaces/{space}/entries": async (call, business) => {
    const { as, booking } = await business.dueMeeting(business.calendar.runningHours());
    const { token } = await device(business, "door", booking.desk);
    await call.send({ as: new Caller(business.node.url, { token }), body: { email: as.email } });
  },
};
