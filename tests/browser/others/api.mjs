// The API, with which the journeys make their spaces and check what the pages did.
import assert from "node:assert/strict";

export const NODE = process.env.MESTO_NODE_URL;
export const ADMIN = { email: "admin@example.com", password: "admin-example-password" };
const HOUR_MS = 3600000;
const WEEK = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

/** @typedef {{ email: string, password: string, token?: string }} Account */

/** The spaces' offset from UTC, in hours. It is about noon there, so no journey meets midnight or closing time. */
const OFFSET = 12 - new Date().getUTCHours();
const ZONE = `${OFFSET < 0 ? "-" : "+"}${String(Math.abs(OFFSET)).padStart(2, "0")}:00`;
const NOON = new Date().setUTCMinutes(0, 0, 0);

/** @param {number} ahead days from today */
export const day = (ahead) => new Date(NOON + (OFFSET + 24 * ahead) * HOUR_MS).toISOString().slice(0, 10);

/**
 * A time on the spaces' clocks, in RFC 3339.
 * @param {number} ahead days from today
 * @param {number} hour
 */
export const instant = (ahead, hour) => `${day(ahead)}T${String(hour).padStart(2, "0")}:00:00${ZONE}`;

/**
 * @param {Account | null} account
 * @param {string} method
 * @param {string} path
 * @param {object} [body]
 */
export async function api(account, method, path, body) {
  const headers = new Headers(body && { "Content-Type": "application/json" });
  if (account) {
    account.token ??= (await api(null, "POST", "/sessions", { email: account.email, password: account.password })).access_token;
    headers.set("Authorization", `Bearer ${account.token}`);
  }

  const response = await fetch(`${NODE}/api/v1${path}`, { method, headers, body: JSON.stringify(body) });
  const text = await response.text();
  assert.ok(response.ok, `${method} ${path}: ${response.status} ${text}`);
  return text ? JSON.parse(text) : null;
}

let names = 0;

/** @returns {Account} an account that is not registered yet */
export const newAccount = () => ({ email: `person-${++names}@example.com`, password: "a few unrelated words" });

/** @param {string} name */
export async function addMember(name) {
  const account = newAccount();
  await api(null, "POST", "/users", account);
  await api(account, "PATCH", "/me", { display_name: name, show_on_plan: true });
  return account;
}

/**
 * Adds a space that is open daily from 08:00 to 18:00. Returns its slug and the ids of its places.
 * @param {"desk" | "room"} kind
 * @param {object} [rules]
 * @returns {Promise<{ slug: string, places: string[] }>}
 */
export async function addSpace(kind, rules = {}) {
  const slug = `space-${++names}`;
  const rooms = ["Alder", "Birch", "Cedar"].map((label, at) => ({ label, x: 250 + 400 * at, y: 400, kind, capacity: 8 }));
  const desks = Array.from({ length: 20 }, (_, at) => ({ label: `D-${at + 1}`, x: 150 + (at % 5) * 250, y: 150 + Math.floor(at / 5) * 210 }));

  const space = await api(ADMIN, "PUT", `/admin/spaces/${slug}`, {
    slug,
    name: `Harbour ${names}`,
    time_zone: `Etc/GMT${OFFSET > 0 ? "-" : "+"}${Math.abs(OFFSET)}`,
    slot_minutes: 60,
    opening_hours: Object.fromEntries(WEEK.map((name) => [name, [["08:00", "18:00"]]])),
    rules: { days_ahead: 60, ...rules },
    halls: [{ name: "Hall", plan: { width: 1300, height: 950 }, desks: kind === "room" ? rooms : desks }],
  });
  return { slug, places: space.halls[0].desks.map(({ id }) => id) };
}

/**
 * Books a place for one hour.
 * @param {Account} account
 * @param {string} desk
 * @param {string} starts_at
 */
export const book = (account, desk, starts_at) => api(account, "POST", "/bookings", { desk, starts_at });

/**
 * The active bookings, earliest first.
 * @param {Account} account
 */
export const bookingsOf = async (account) => (await api(account, "GET", "/bookings?status=active&order=start")).items;
