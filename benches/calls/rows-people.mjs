// Holds the rows in which staff add, change and erase accounts.

import { PASSWORD } from "./business.mjs";
import { memberWithFactor } from "./totp.mjs";

/** @import { Business } from "./business.mjs" */
/** @import { Rows } from "./call.mjs" */

const PAGE = "/admin/users/{user}?tab=details";

/**
 * @param {Business} business
 * @returns {{ user: string }}
 */
function taken(business) {
  return { user: business.takeMember().id };
}

/** @type {Rows} */
export const PEOPLE = {
  "POST /admin/new-member": (call, business) =>
    call.submit({ fields: { email: business.address(), display_name: "Ida", plan: business.plan.id } }),
  "POST /api/v1/admin/users": (call, business) =>
    call.send({ body: { email: business.address(), plan: business.plan.id } }),
  "POST /admin/users": (call, business) => {
    const users = Array.from({ length: 10 }, () => business.takeMember().id);
    return call.submit({
      having: "plan",
      fields: { users, plan: business.plan.id },
      variant: "a plan for ten",
    });
  },
  "POST /admin/users/{user}": (call, business) =>
    call.submit({ from: PAGE, having: "display_name", fields: { display_name: business.name("Ida") } }),
  "PATCH /api/v1/admin/users/{user}": (call, business) =>
    call.reviewAndSend({ at: taken(business), body: { plan: "Team desk" }, variant: "another plan" }),
  "POST /admin/users/{user}/admission": async (call, business) =>
    call.submit({ from: "/admin/users/{user}", at: { user: (await business.register()).id } }),
  "POST /admin/users/{user}/invitation": async (call, business) => {
    const user = await business.create("users", { email: business.address() });
    await call.submit({ from: PAGE, at: { user }, status: 200 });
  },
  "PUT /api/v1/admin/users/{user}/role": (call, business) =>
    call.send({ at: taken(business), body: { role: "front_desk", space: business.space.slug } }),
  "PUT /api/v1/admin/users/{user}/password": (call, { operator }) =>
    call.send({ as: operator, body: { password: PASSWORD } }),
  "DELETE /api/v1/admin/users/{user}/identities": (call) => call.send(),
  "POST /admin/users/{user}/second-factor": async (call, business) =>
    call.submit({ from: PAGE, at: { user: (await memberWithFactor(business)).id } }),
  "DELETE /api/v1/admin/users/{user}/totp": async (call, business) =>
    call.send({ at: { user: (await memberWithFactor(business)).id } }),
  "POST /admin/users/{user}/erase": (call, business) =>
    call.submit({ from: PAGE, at: taken(business), fields: { sure: "yes" } }),
  "DELETE /api/v1/admin/users/{user}": (call, business) => call.send({ at: taken(business) }),

  // Invitations.
  "POST /admin/invites": (call, business) =>
    call.submit({ fields: { email: business.address() }, status: 200 }),
  "POST /api/v1/admin/invites": (call, business) => call.send({ body: { email: business.address() } }),
  "POST /admin/invites/{id}/remove": async (call, business) =>
    call.submit({ from: "/admin/invites", at: { id: await business.create("invites", {}) } }),
  "DELETE /api/v1/admin/invites/{id}": (call) => call.send(),
};
