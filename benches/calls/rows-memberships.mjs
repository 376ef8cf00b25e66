// Holds the rows that write plans, teams, passes, assigned desks and the dates of a membership.

import { SPACE } from "./fill.mjs";
import { irreversible } from "./measure.mjs";

/** @import { Business } from "./business.mjs" */
/** @import { Caller } from "./caller.mjs" */
/** @import { Rows } from "./call.mjs" */

const DETAILS = { tab: "details" };
const PASS = { code: "FIVE-DAYS" };

/**
 * @param {Business} business
 * @returns {Promise<any[]>} The main plan's allowances, with one hour less at desks.
 */
async function smallerAllowances({ admin, plan }) {
  const [desks, ...others] = (await admin.api("GET", `/admin/plans/${plan.id}`)).allowances;
  return [{ ...desks, amount: desks.amount - 1 }, ...others];
}

/**
 * @param {Business} business
 * @returns {Promise<{ team: string }>}
 */
async function emptyTeam(business) {
  return { team: await business.create("teams", { name: business.name("Team") }) };
}

/**
 * @param {Business} business
 * @returns {Promise<{ user: string, pass: string }>}
 */
async function givenPass(business) {
  const user = business.takeMember().id;
  return { user, pass: await business.create(`users/${user}/passes`, PASS) };
}

/**
 * @param {Business} business
 * @returns {Promise<{ user: string }>} A member who pauses next month.
 */
async function paused(business) {
  const user = business.takeMember().id;
  await business.admin.api("POST", `/admin/users/${user}/membership/pause`, nextMonth(business));
  return { user };
}

/**
 * @param {Business} business
 * @returns {{ from: string, until: string }}
 */
function nextMonth({ calendar }) {
  return { from: calendar.firstDay(1), until: calendar.lastDay(1) };
}

/**
 * @param {Business} business
 * @returns {Promise<{ as: Caller, at: { id: string } }>} A member who is invited to the example member's team.
 */
async function invited(business) {
  const as = await business.takeCaller();
  const { id } = await business.member.api("POST", "/me/team/invitations", { email: as.email });
  return { as, at: { id } };
}

/**
 * @param {Business} business
 * @returns {Promise<{ user: string }>} A new member of the example member's team.
 */
async function teammate(business) {
  const user = business.takeMember().id;
  await business.admin.api("PATCH", `/admin/users/${user}`, { team: business.member.team });
  return { user };
}

/**
 * The administrator's assigned desk, and days on which it is released after the row, or before it.
 * @param {Business} business
 * @param {boolean} isReleased
 * @returns {Promise<{ id: string, dates: { from: string, until: string } }>}
 */
async function ownDesk({ admin, calendar }, isReleased) {
  const id = (await admin.list("/me/desks")).at(-1).desk;
  const dates = { from: `${calendar.freeDay}`, until: `${calendar.freeDay}` };
  await admin.api("POST", `/desks/${id}/${isReleased ? "release" : "take-back"}`, dates);
  return { id, dates };
}

/** @type {Rows} */
export const MEMBERSHIPS = {
  // Plans.
  "POST /admin/plans/{plan}": async (call, business) => {
    const [{ amount }] = await smallerAllowances(business);
    const field = "allowances/0/amount";
    await call.submit({
      having: field,
      fields: { [field]: amount },
      isReviewed: true,
      variant: "a new allowance",
    });
  },
  "PATCH /api/v1/admin/plans/{plan}": async (call, business) =>
    call.reviewAndSend({
      body: { allowances: await smallerAllowances(business) },
      variant: "a new allowance",
    }),
  "POST /admin/undo": async (call, business) => {
    const { admin, plan } = business;
    const [{ amount }] = await smallerAllowances(business);
    const [path, field] = [`/admin/plans/${plan.id}`, "allowances/0/amount"];
    await call.submit({
      from: await admin.submit(path, path, { [field]: amount }, field),
      variant: "a new allowance",
    });
  },
  "POST /admin/plans": (call, business) => call.submit({ fields: { name: business.name("Plan") } }),
  "POST /api/v1/admin/plans": (call, business) => call.send({ body: { name: business.name("Plan") } }),
  "POST /admin/plans/{plan}/delete": async (call, business) => {
    const plan = await business.create("plans", { name: business.name("Plan") });
    await call.submit({ from: "/admin/plans/{plan}", at: { plan } });
  },
  "DELETE /api/v1/admin/plans/{plan}": async (call, business) =>
    call.send({ at: { plan: await business.create("plans", { name: business.name("Plan") }) } }),

  // Teams.
  "POST /admin/teams/{team}/end": irreversible((call, { calendar }) =>
    call.submit({
      fields: { until: calendar.lastDay(0), end_members: "yes" },
      isReviewed: true,
      variant: "a large team",
    }),
  ),
  "POST /api/v1/admin/teams/{team}/end": irreversible((call, { calendar }) =>
    call.reviewAndSend({ body: { until: calendar.lastDay(0), end_members: true }, variant: "a large team" }),
  ),
  "POST /admin/teams/{team}/keep": async (call, { admin, largeTeam, calendar }) => {
    await admin.api("POST", `/admin/teams/${largeTeam.id}/end`, { until: calendar.lastDay(1) });
    await call.submit({ from: "/admin/teams/{team}", variant: "a large team" });
  },
  "POST /admin/teams/{team}": (call, business) => {
    const fields = { customer_ref: business.name("ref") };
    return call.submit({ query: DETAILS, having: "name", fields, variant: "a large team" });
  },
  "PATCH /api/v1/admin/teams/{team}": async (call, { admin, largeTeam }) => {
    const [rooms] = (await admin.api("GET", `/admin/teams/${largeTeam.id}`)).allowances;
    const body = { allowances: [{ ...rooms, amount: rooms.amount - 1 }] };
    await call.reviewAndSend({ body, variant: "a large team's new allowance" });
  },
  "POST /admin/teams/{team}/members": (call, business) =>
    call.submit({ from: "/admin/teams/{team}", fields: { user: business.takeMember().email } }),
  "POST /admin/teams": (call, business) => call.submit({ fields: { name: business.name("Team") } }),
  "POST /api/v1/admin/teams": (call, business) => call.send({ body: { name: business.name("Team") } }),
  "POST /admin/teams/{team}/delete": async (call, business) =>
    call.submit({ from: "/admin/teams/{team}", query: DETAILS, at: await emptyTeam(business) }),
  "DELETE /api/v1/admin/teams/{team}": async (call, business) => call.send({ at: await emptyTeam(business) }),

  // A team's manager.
  "POST /team/invitations": (call, business) =>
    call.submit({ from: "/team", fields: { email: business.address() } }),
  "POST /api/v1/me/team/invitations": (call, business) => call.send({ body: { email: business.address() } }),
  "POST /team/invitations/{id}/accept": async (call, business) =>
    call.submit({ from: "/team", ...(await invited(business)) }),
  "POST /api/v1/me/team/invitations/{id}/accept": async (call, business) =>
    call.send(await invited(business)),
  "POST /team/invitations/{id}/delete": async (call, business) =>
    call.submit({ from: "/team", ...(await invited(business)) }),
  "DELETE /api/v1/me/team/invitations/{id}": async (call, business) => call.send(await invited(business)),
  "POST /team/members/{user}/remove": async (call, business) =>
    call.submit({ from: "/team", at: await teammate(business) }),
  "DELETE /api/v1/me/team/members/{user}": async (call, business) =>
    call.send({ at: await teammate(business) }),

  // One member's dates.
  "POST /admin/users/{user}/membership/{action}": async (call, business) => {
    const user = business.takeMember().id;
    const plan = (await business.admin.api("GET", "/admin/plans/Team desk")).id;
    const forms = {
      plan: { plan },
      pause: nextMonth(business),
      end: { until: business.calendar.lastDay(2) },
    };
    for (const [action, fields] of Object.entries(forms)) {
      await call.submit({ at: { user, action }, fields, variant: action });
    }
  },
  "POST /api/v1/admin/users/{user}/membership/pause": (call, business) =>
    call.reviewAndSend({ at: { user: business.takeMember().id }, body: nextMonth(business) }),
  "POST /api/v1/admin/users/{user}/membership/resume": async (call, business) =>
    call.reviewAndSend({ at: await paused(business), body: { from: business.calendar.firstDay(1) } }),
  "POST /api/v1/admin/users/{user}/membership/undo": async (call, business) =>
    call.reviewAndSend({ at: await paused(business) }),
  "POST /api/v1/admin/users/{user}/membership/end": (call, business) =>
    call.reviewAndSend({
      at: { user: business.takeMember().id },
      body: { until: business.calendar.lastDay(0) },
    }),
  "POST /membership/end": async (call, business) =>
    call.submit({ as: await business.takeCaller(), from: "/membership" }),
  "POST /api/v1/me/membership/end": async (call, business) =>
    call.send({ as: await business.takeCaller(), body: { until: business.calendar.lastDay(1) } }),

  // Passes.
  "POST /admin/users/{user}/passes": (call) => call.submit({ from: "/admin/users/{user}", having: "listed" }),
  "POST /admin/users/{user}/passes/{pass}/delete": async (call, business) =>
    call.submit({ from: "/admin/users/{user}", at: await givenPass(business) }),
  "POST /api/v1/admin/users/{user}/passes": (call) => call.send({ body: PASS }),
  "DELETE /api/v1/admin/users/{user}/passes/{pass}": async (call, business) =>
    call.send({ at: await givenPass(business) }),
  "POST /api/v1/admin/users/{user}/passes/{pass}/take-back": async (call, business) =>
    call.send({ at: await givenPass(business) }),

  // Assigned desks.
  "POST /admin/spaces/{space}/assignments": async (call, business) => {
    const [desk] = (await business.admin.api("POST", `/admin/spaces/${SPACE}/halls`, business.newHallBody()))
      .desks;
    await call.submit({
      having: "assigned_to",
      fields: { desk: desk.id, assigned_to: business.takeMember().email },
    });
  },
  "POST /desks/{desk}/release": async (call, business) => {
    const { id, dates } = await ownDesk(business, false);
    await call.submit({ as: business.admin, from: "/membership", at: { desk: id }, fields: dates });
  },
  "POST /desks/{desk}/take-back": async (call, business) => {
    const { id } = await ownDesk(business, true);
    await call.submit({ as: business.admin, from: "/membership", at: { desk: id } });
  },
  "POST /api/v1/desks/{id}/release": async (call, business) => {
    const { id, dates } = await ownDesk(business, false);
    await call.send({ as: business.admin, at: { id }, body: dates });
  },
  "POST /api/v1/desks/{id}/take-back": async (call, business) => {
    const { id, dates } = await ownDesk(business, true);
    await call.send({ as: business.admin, at: { id }, body: dates });
  },
};
