// Holds the rows that write spaces, halls and places, and that close or remove them.

import { PICTURE } from "./business.mjs";
import { SPACE } from "./fill.mjs";
import { findText } from "./forms.mjs";

/** @import { Business } from "./business.mjs" */
/** @import { Row, Rows } from "./call.mjs" */

const PLACE = "/admin/spaces/{space}/places/{desk}";

/**
 * The parameters of every path to a new space, its hall and its desk.
 * @param {Business} business
 * @param {"space" | "hall" | "desk"} [archived] The part that is removed. A booking keeps it in the archive.
 * @returns {Promise<Record<string, string>>}
 */
async function newPlaces(business, archived) {
  const { space, id: hall, desks } = await business.newHall();
  const desk = desks[0].id;
  if (archived) {
    const paths = { space: `spaces/${space}`, hall: `spaces/${space}/halls/${hall}`, desk: `desks/${desk}` };
    await business.book({ desk, user: business.veteran.id }, business.admin);
    await business.admin.api("DELETE", `/admin/${paths[archived]}`, { cancel_bookings: true });
  }
  return { space, slug: space, hall, desk, id: desk };
}

/**
 * @param {Business} business
 * @returns {object} The body of a block of the sample desk, which is lifted after the row.
 */
function blockBody(business) {
  liftBlocksAfterwards(business);
  return { desks: [business.desk.id], ...business.calendar.hours() };
}

/**
 * @param {Business} business
 * @returns {void}
 */
function liftBlocksAfterwards(business) {
  const blocks = `/admin/spaces/${SPACE}/blocks`;
  business.afterwards(async () => {
    for (const { id } of await business.admin.list(blocks))
      await business.admin.api("DELETE", `${blocks}/${id}`);
  });
}

/**
 * Books twenty desks on the free day.
 * @param {Business} business
 * @returns {Promise<void>}
 */
async function bookTwenty(business) {
  for (const [number, { id }] of business.regulars.slice(-20).entries()) {
    await business.book({ desk: business.hall.desks[number].id, user: id }, business.admin);
  }
}

/**
 * @param {Business} business
 * @returns {Promise<Record<string, string>>} The header with which a page's script proves its origin.
 */
async function scriptHeaders({ admin }) {
  return { "mesto-form": findText(await admin.open("/profile"), /name="form" value="([^"]*)"/) };
}

/**
 * @param {Business} business
 * @returns {Promise<object>} The sample hall as it is stored, with another name.
 */
async function renamedHall(business) {
  const { plan, zones, desks } = await business.admin.api(
    "GET",
    `/admin/spaces/${SPACE}/halls/${business.hall.id}`,
  );
  const zoneNames = new Map(zones.map((zone) => [zone.id, zone.name]));
  const places = desks.map((desk) => ({ ...desk, zone: zoneNames.get(desk.zone), version: undefined }));
  return { name: business.name("Floor"), plan, zones, desks: places };
}

/** @type {Row} */
const removeOnPage = async (call, business) => call.submit({ at: await newPlaces(business) });
/** @type {Row} */
const remove = async (call, business) => call.send({ at: await newPlaces(business), body: {} });

/** @type {Rows} */
export const SPACES = {
  // The business's own space.
  "POST /admin/spaces/{space}": (call, business) =>
    call.submit({ query: { tab: "details" }, having: "address", fields: { address: business.name("Yard") } }),
  "PATCH /api/v1/admin/spaces/{slug}": (call, business) =>
    call.send({ body: { address: business.name("Yard") } }),
  "PUT /api/v1/admin/spaces/{slug}": async (call, business) => {
    const space = await business.admin.api("GET", `/admin/spaces/${SPACE}/export`);
    await call.send({ body: { ...space, address: business.name("Yard") } });
  },
  "PATCH /api/v1/admin/spaces/{slug}/messages": (call, business) =>
    call.send({ body: { arrival_instructions: business.name("Ring") } }),
  "POST /admin/spaces/{space}/holidays": async (call, business) => {
    const date = business.calendar.day(60).replaceAll("-", "");
    const event = `BEGIN:VEVENT\r\nUID:1\r\nDTSTART;VALUE=DATE:${date}\r\nSUMMARY:Holiday\r\nEND:VEVENT`;
    const file = new File(
      [`BEGIN:VCALENDAR\r\nVERSION:2.0\r\n${event}\r\nEND:VCALENDAR\r\n`],
      "holidays.ics",
    );
    await call.submit({ fields: { file }, status: 200, variant: "preview" });
  },

  // Halls.
  "POST /api/v1/admin/spaces/{slug}/halls": (call, business) => call.send({ body: business.newHallBody() }),
  "PUT /admin/spaces/{space}/floor.json": async (call, business) =>
    call.send({ body: business.newHallBody(), headers: await scriptHeaders(business) }),
  "PUT /api/v1/admin/spaces/{slug}/halls/{hall}": async (call, business) =>
    call.send({ body: await renamedHall(business) }),
  "PUT /admin/spaces/{space}/halls/{hall}/floor.json": async (call, business) =>
    call.send({ body: await renamedHall(business), headers: await scriptHeaders(business) }),
  "POST /admin/spaces/{space}/halls/{hall}/zones/{zone}": (call, business) =>
    call.submit({ fields: { "rules/days_ahead": 30 + business.smallNumber() } }),
  "POST /admin/spaces/{space}/halls/{hall}/image": (call) => call.submit({ fields: { image: PICTURE } }),
  "PUT /api/v1/admin/spaces/{slug}/halls/{hall}/image": (call) => call.send({ body: PICTURE }),
  "DELETE /api/v1/admin/spaces/{slug}/halls/{hall}/image": async (call, { admin, hall }) => {
    await admin.api("PUT", `/admin/spaces/${SPACE}/halls/${hall.id}/image`, PICTURE);
    await call.send();
  },

  // Places.
  "POST /admin/spaces/{space}/halls/{hall}/desks/{desk}/edit": (call, business) =>
    call.submit({ from: PLACE, fields: { label: business.name("D") } }),
  "POST /admin/spaces/{space}/halls/{hall}/desks/{desk}": async (call, business) =>
    call.submit({ from: "/admin/spaces/{space}/halls/{hall}", at: await newPlaces(business) }),
  "POST /admin/desks/{desk}": (call, business) => {
    const fields = { description: business.name("Quiet") };
    return call.submit({ from: PLACE, at: { desk: business.room.id }, having: "description", fields });
  },
  "POST /admin/desks/{desk}/rules": (call, business) => {
    const fields = { hours_per_day: business.smallNumber() };
    return call.submit({ from: PLACE, at: { desk: business.room.id }, having: "rule=daily", fields });
  },
  "POST /admin/desks/{desk}/service": async (call, { admin, desk }) => {
    await admin.api("PATCH", `/admin/desks/${desk.id}`, { active: false });
    await call.submit({ from: PLACE });
  },
  "POST /admin/spaces/{space}/places/{desk}/price": async (call, business) =>
    call.submit({ from: PLACE, at: { desk: (await business.spareRoom()).id }, fields: { price: "25" } }),
  "PATCH /api/v1/admin/desks/{id}": async (call, business) =>
    call.reviewAndSend({
      at: await business.spareRoom(),
      body: { code: "BOARDROOM" },
      variant: "another price",
    }),

  // Closing places for a time.
  "POST /admin/spaces/{space}/blocks": (call, business) => {
    const { desks } = blockBody(business);
    const day = `${business.calendar.freeDay}`;
    return call.submit({ fields: { desks, starts_at: day, ends_at: day } });
  },
  "POST /api/v1/admin/spaces/{slug}/blocks": (call, business) => call.send({ body: blockBody(business) }),
  "POST /admin/spaces/{space}/blocks/{block}/remove": async (call, business) => {
    const block = await business.create(`spaces/${SPACE}/blocks`, blockBody(business));
    await call.submit({ from: "/admin/spaces/{space}/blocks", at: { block } });
  },
  "DELETE /api/v1/admin/spaces/{slug}/blocks/{id}": async (call, business) =>
    call.send({ at: { id: await business.create(`spaces/${SPACE}/blocks`, blockBody(business)) } }),
  "POST /admin/spaces/{space}/clear": async (call, business) => {
    await bookTwenty(business);
    liftBlocksAfterwards(business);
    const day = `${business.calendar.freeDay}`;
    const fields = { starts_at: day, ends_at: day };
    const preview = await call.submit({
      having: "preview",
      fields,
      status: 200,
      variant: "twenty bookings: preview",
    });
    await call.submit({
      from: preview,
      fields: { sure: "yes" },
      status: 200,
      variant: "twenty bookings: save",
    });
  },
  "POST /api/v1/admin/bookings/cancel": async (call, business) => {
    await bookTwenty(business);
    await call.send({ body: { space: SPACE, ...business.calendar.hours() }, variant: "twenty bookings" });
  },

  // Other spaces.
  "POST /admin/spaces": (call, business) => call.submit({ fields: { name: business.name("Space") } }),
  "POST /api/v1/admin/spaces": (call, business) => call.send({ body: business.newSpaceBody() }),
  "POST /admin/spaces/{space}/remove": removeOnPage,
  "POST /admin/spaces/{space}/halls/{hall}/remove": removeOnPage,
  "POST /admin/spaces/{space}/halls/{hall}/desks/{desk}/remove": removeOnPage,
  "DELETE /api/v1/admin/spaces/{slug}": remove,
  "DELETE /api/v1/admin/spaces/{slug}/halls/{hall}": remove,
  "DELETE /api/v1/admin/desks/{id}": remove,
  "POST /admin/spaces/{space}/restore": async (call, business) =>
    call.submit({ from: "/admin/spaces/{space}", at: await newPlaces(business, "space") }),
  "POST /admin/spaces/{space}/halls/{hall}/restore": async (call, business) =>
    call.submit({ from: "/admin/spaces/{space}/halls/{hall}", at: await newPlaces(business, "hall") }),
  "POST /admin/spaces/{space}/halls/{hall}/desks/{desk}/restore": async (call, business) =>
    call.submit({ from: "/admin/spaces/{space}/places?tab=floors", at: await newPlaces(business, "desk") }),
  "POST /api/v1/admin/spaces/{slug}/restore": async (call, business) =>
    call.send({ at: await newPlaces(business, "space") }),
  "POST /api/v1/admin/spaces/{slug}/halls/{hall}/restore": async (call, business) =>
    call.send({ at: await newPlaces(business, "hall") }),
  "POST /api/v1/admin/desks/{id}/restore": async (call, business) =>
    call.send({ at: await newPlaces(business, "desk") }),
};
