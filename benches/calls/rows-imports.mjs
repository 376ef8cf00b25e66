// Holds the rows that import files, on the pages, through the API and with `mesto import`.

import fs from "node:fs";
import path from "node:path";

import { MAIN_PLAN, SPACE, csv } from "./fill.mjs";
import { irreversible } from "./measure.mjs";

/** @import { Business } from "./business.mjs" */
/** @import { Row, Rows } from "./call.mjs" */

const ROWS = 100;

/**
 * For each list, a file with new records. The bookings are on the free day.
 * @type {Record<string, (business: Business) => File>}
 */
const FILES = {
  members: (business) =>
    csv(
      "email,plan",
      Array.from({ length: ROWS }, () => `${business.address()},${MAIN_PLAN}`),
    ),
  desks: (business) => {
    const hall = business.name("Hall");
    return csv(
      "hall,label",
      Array.from({ length: ROWS }, (_, number) => `${hall},${hall}-${number}`),
    );
  },
  bookings: (business) => {
    const day = business.calendar.freeDay;
    const rows = seats(business).map(
      ({ user, desk }) => `${user.email},${desk.label},${day} 10:00,${day} 11:00`,
    );
    return csv("email,desk,start,end", rows);
  },
};

/**
 * @param {Business} business
 * @returns {{ user: any, desk: any }[]} Members, each with a desk of their own.
 */
function seats({ space, regulars }) {
  const desks = space.halls.slice(1, 3).flatMap((hall) => hall.desks);
  return regulars.slice(0, ROWS).map((user, number) => ({ user, desk: desks[number] }));
}

/**
 * @param {string} list
 * @returns {Row}
 */
function throughApi(list) {
  return async (call, business) => {
    const query = list === "members" ? {} : { space: SPACE };
    const { json } = await call.reviewAndSend({
      query,
      body: FILES[list](business),
      variant: `${ROWS} rows`,
    });
    if (json.created !== ROWS) throw new Error(`only ${json.created} rows are imported`);
  };
}

/**
 * Adds accounts that have not been invited yet.
 * @param {Business} business
 * @returns {Promise<void>}
 */
async function addUninvited(business) {
  await business.admin.api("POST", "/admin/imports/members", FILES.members(business));
}

/** @type {Rows} */
export const IMPORTS = {
  "POST /api/v1/admin/imports/bookings": throughApi("bookings"),
  "POST /api/v1/admin/imports/desks": throughApi("desks"),
  "POST /api/v1/admin/imports/members": irreversible(async (call, business) => {
    await throughApi("members")(call, business);
    const body = csv(
      "email,plan",
      business.regulars.map(({ email }) => `${email},Team desk`),
    );
    await call.reviewAndSend({ body, variant: "another plan for half of the members" });
  }),
  "POST /api/v1/admin/bookings/import": (call, business) => {
    const hours = business.calendar.hours();
    const bookings = seats(business).map(({ user, desk }) => ({ user: user.id, desk: desk.id, ...hours }));
    return call.send({ body: { space: SPACE, bookings }, variant: `${ROWS} rows` });
  },

  "POST /admin/imports/{list}": async (call, business) => {
    for (const [list, file] of Object.entries(FILES)) {
      const step = { at: { list }, status: 200 };
      const fields = { file: file(business), space: SPACE };
      const from = await call.submit({ ...step, fields, variant: `${ROWS} ${list}: review` });
      await call.submit({ ...step, from, having: "confirm", variant: `${ROWS} ${list}: save` });
    }
  },
  "POST /admin/imports/{list}/refused": async (call, business) => {
    const page = "/admin/imports/members";
    const file = csv("email", [business.address(), ...Array.from({ length: ROWS }, () => "no address")]);
    await call.submit({ from: await business.admin.submit(page, page, { file }), status: 200 });
  },

  "mesto import": async (call, business) => {
    for (const [list, file] of Object.entries(FILES)) {
      const name = path.join(business.node.folder, `${list}.csv`);
      fs.writeFileSync(name, await file(business).bytes());
      await call.run([list, name, ...(list === "members" ? [] : ["--space", SPACE])], `${ROWS} ${list}`);
    }
  },

  "POST /admin/imports/invitations": async (call, business) => {
    await addUninvited(business);
    await call.submit({ variant: `${ROWS} members` });
  },
  "POST /api/v1/admin/imports/invitations": async (call, business) => {
    await addUninvited(business);
    await call.send({ variant: `${ROWS} members` });
  },
};
