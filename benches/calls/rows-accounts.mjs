// Holds the rows in which people register, sign in, and look after their own accounts.

import { PASSWORD } from "./business.mjs";
import { findText } from "./forms.mjs";
import { codeOf, memberWithFactor } from "./totp.mjs";

/** @import { Business } from "./business.mjs" */
/** @import { Caller } from "./caller.mjs" */
/** @import { Fields } from "./forms.mjs" */
/** @import { Row, Rows } from "./call.mjs" */

const SECURITY = "/profile/security";
const NEW_PASSWORD = { current_password: PASSWORD, new_password: `${PASSWORD}-2` };
const API_TOKEN = { name: "Script", scopes: ["read"] };

/**
 * A row that sends a form of the profile, as a member who is used for nothing else.
 * @param {Fields} [fields]
 * @returns {Row}
 */
function onOwnProfile(fields) {
  return async (call, business) => call.submit({ as: await business.takeCaller(), from: "/profile", fields });
}

/**
 * A row that calls the API as such a member.
 * @param {object} [body]
 * @returns {Row}
 */
function onOwnAccount(body) {
  return async (call, business) => call.send({ as: await business.takeCaller(), body });
}

/**
 * @param {Business} business
 * @returns {Promise<string>}
 */
async function resetToken(business) {
  const { email } = business.takeMember();
  await business.stranger().api("POST", "/password-resets", { email });
  return business.mail.token(email, "/password-reset");
}

/**
 * @param {Business} business
 * @returns {Promise<string>}
 */
async function verificationToken(business) {
  return business.verificationToken(await business.register());
}

/**
 * @param {Business} business
 * @param {Caller} caller
 * @returns {Promise<any>} Another session of the caller.
 */
function openSession(business, { email, password }) {
  return business.stranger().api("POST", "/sessions", { email, password });
}

/** @type {Rows} */
export const ACCOUNTS = {
  // Registering, signing in and out.
  "POST /register": (call, business) =>
    call.submit({ as: business.stranger(), fields: { email: business.address(), password: PASSWORD } }),
  "POST /api/v1/users": (call, business) =>
    call.send({ as: business.stranger(), body: { email: business.address(), password: PASSWORD } }),
  "POST /sign-in": (call, business) => {
    const { email, password } = business.frequentMember;
    return call.submit({ as: business.stranger(), fields: { email, password } });
  },
  "POST /api/v1/sessions": (call, business) => {
    const { email, password } = business.frequentMember;
    return call.send({ as: business.stranger(), body: { email, password } });
  },
  "POST /api/v1/sessions/refresh": async (call, business) => {
    const { refresh_token } = await openSession(business, business.frequentMember);
    await call.send({ as: business.stranger(), body: { refresh_token } });
  },
  "POST /sign-out": onOwnProfile(),
  "POST /profile/sign-out-everywhere": onOwnProfile(),
  "DELETE /api/v1/sessions": onOwnAccount(),
  "DELETE /api/v1/sessions/current": onOwnAccount(),
  "POST /profile/sessions/{id}/close": async (call, business) => {
    const as = business.frequentMember;
    await openSession(business, as);
    await call.submit({ as, from: "/profile" });
  },
  "DELETE /api/v1/me/sessions/{id}": async (call, business) => {
    const as = business.frequentMember;
    await openSession(business, as);
    await call.send({ as, at: (await as.list("/me/sessions")).find((session) => !session.current) });
  },

  // Links in emails.
  "GET /password-reset": (call, business) => call.send({ as: business.stranger() }),
  "POST /password-reset": async (call, business) => {
    const as = business.stranger();
    await call.submit({ as, fields: { email: business.takeMember().email }, status: 200, variant: "asking" });
    const query = { token: await resetToken(business) };
    await call.submit({ as, query, fields: { password: PASSWORD }, status: 200 });
  },
  "POST /api/v1/password-resets": (call, business) =>
    call.send({ as: business.stranger(), body: { email: business.takeMember().email } }),
  "POST /api/v1/password-resets/confirm": async (call, business) =>
    call.send({ as: business.stranger(), body: { token: await resetToken(business), password: PASSWORD } }),
  "POST /profile/verify-email": async (call, business) =>
    call.submit({ as: await business.register(), from: "/profile", status: 200 }),
  "POST /api/v1/me/email/verification": async (call, business) =>
    call.send({ as: await business.register() }),
  "GET /email-verification": async (call, business) =>
    call.send({ as: business.stranger(), query: { token: await verificationToken(business) } }),
  "POST /email-verification": async (call, business) =>
    call.submit({
      as: business.stranger(),
      query: { token: await verificationToken(business) },
      status: 200,
    }),
  "POST /api/v1/email-verifications/confirm": async (call, business) =>
    call.send({ as: business.stranger(), body: { token: await verificationToken(business) } }),
  "POST /profile/email": (call, business) => onOwnProfile({ email: business.address() })(call, business),
  "POST /api/v1/me/email": (call, business) => onOwnAccount({ email: business.address() })(call, business),

  // The profile.
  "POST /profile/name": (call, business) =>
    call.submit({ from: "/profile", fields: { display_name: business.name("Mikhail") } }),
  "PATCH /api/v1/me": (call, business) => call.send({ body: { display_name: business.name("Mikhail") } }),
  "POST /profile/privacy": (call) => call.submit({ from: "/profile", fields: { show_on_plan: "on" } }),
  "POST /profile/letters": (call) => call.submit({ from: "/profile" }),
  "PUT /api/v1/me/notifications": (call) => call.send({ body: { reminder_minutes: 60 } }),
  "POST /preferences": (call) => call.submit({ from: "/profile" }),
  "POST /profile/calendar": (call) => call.submit({ from: "/profile", status: 200 }),
  "POST /api/v1/me/calendar-token": (call) => call.send(),
  "POST /profile/calendar/close": async (call, { member }) => {
    await member.api("POST", "/me/calendar-token");
    await call.submit({ from: "/profile" });
  },
  "DELETE /api/v1/me/calendar-token": async (call, { member }) => {
    await member.api("POST", "/me/calendar-token");
    await call.send();
  },
  "POST /profile/erase": onOwnProfile({ sure: "yes" }),
  "DELETE /api/v1/me": onOwnAccount(),

  // Credentials.
  "POST /profile/password": onOwnProfile(NEW_PASSWORD),
  "POST /api/v1/me/password": onOwnAccount(NEW_PASSWORD),
  "POST /profile/tokens": (call) =>
    call.submit({ from: SECURITY, fields: { name: API_TOKEN.name }, status: 200 }),
  "POST /api/v1/me/tokens": (call) => call.send({ body: API_TOKEN }),
  "POST /profile/tokens/{id}/revoke": async (call, { member }) =>
    call.submit({ from: SECURITY, at: await member.api("POST", "/me/tokens", API_TOKEN) }),
  "DELETE /api/v1/me/tokens/{id}": async (call, { member }) =>
    call.send({ at: await member.api("POST", "/me/tokens", API_TOKEN) }),
  "POST /profile/factor": async (call, business) =>
    call.submit({ as: await business.takeCaller(), from: SECURITY, status: 200 }),
  "POST /api/v1/me/totp": onOwnAccount(),
  "POST /profile/factor/confirm": async (call, business) => {
    const as = await business.takeCaller();
    const from = await as.submit(SECURITY, "/profile/factor");
    await call.submit({ as, from, fields: { code: codeOf(findText(from, /secret=(\w+)/)) }, status: 200 });
  },
  "POST /api/v1/me/totp/confirm": async (call, business) => {
    const as = await business.takeCaller();
    const { secret } = await as.api("POST", "/me/totp");
    await call.send({ as, body: { code: codeOf(secret) } });
  },
  "POST /profile/factor/remove": async (call, business) =>
    call.submit({ as: await memberWithFactor(business), from: SECURITY }),
  "DELETE /api/v1/me/totp": async (call, business) => call.send({ as: await memberWithFactor(business) }),
};
