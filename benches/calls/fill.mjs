// Fills a node with the large example, more members, a large team, customers and a year of bookings.

import { Calendar } from "./calendar.mjs";
import { Caller } from "./caller.mjs";
import { loadOpenExample } from "./example.mjs";

/** @import { Node } from "./node.mjs" */

export const SPACE = "foundry";
export const ADMIN = { email: "admin@example.com", password: "admin-example-password" };
export const MEMBER = { email: "member@example.com", password: "member-example-password" };
export const FREQUENT_MEMBER = { email: "frequent@example.com", password: "frequent-example-password" };
export const MEMBERS_DOMAIN = "@foundry.example";
export const LARGE_TEAM = "Large Company";
export const MAIN_PLAN = "Flex 40";
export const MEMBERS_PER_SCALE = 300;

/** Each plan with the share of working days on which its members come, as in the example. */
const ATTENDANCE = { [MAIN_PLAN]: 0.2, "Ten days": 0.4, "Flex 100": 0.5, Unlimited: 0.7, "Team desk": 0.7 };
const FREQUENT_BOOKINGS = 150;
const MEMBERS_PER_CUSTOMER = 10;
const ROWS_PER_IMPORT = 10_000;

/**
 * A generator of numbers from 0 to 1 (Mulberry32).
 * @param {number} seed
 * @returns {() => number}
 */
function seededRandom(seed) {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

/**
 * @param {string} header
 * @param {string[]} rows
 * @returns {File}
 */
export function csv(header, rows) {
  return new File([[header, ...rows, ""].join("\n")], "list.csv");
}

/**
 * @param {Node} node An empty one.
 * @param {number} size The number of members.
 * @param {number} seed
 * @returns {Promise<void>}
 */
export async function fill(node, size, seed) {
  const operator = new Caller(node.url, { token: node.operatorToken });
  await operator.api("POST", "/cluster/rotate/data-key");
  await loadOpenExample(node, Math.floor(size / MEMBERS_PER_SCALE));

  const admin = new Caller(node.url, ADMIN);
  const space = await admin.api("GET", `/spaces/${SPACE}`);
  const filler = new Filler(admin, new Calendar(space.time_zone), seededRandom(seed));
  const users = await admin.list("/admin/users");
  const members = users.filter((user) => user.email.endsWith(MEMBERS_DOMAIN));

  await filler.addHistory(members, space);
  await filler.addMembers(size - members.length);
  await admin.api("POST", `/admin/statements/${filler.calendar.month(-2)}/close`);
  await filler.addLargeTeam(members);
  await filler.addFrequentMember(operator);
  await filler.addCustomers(Math.floor(size / MEMBERS_PER_CUSTOMER));
}

class Filler {
  /**
   * @param {Caller} admin
   * @param {Calendar} calendar
   * @param {() => number} random
   */
  constructor(admin, calendar, random) {
    this.admin = admin;
    this.calendar = calendar;
    this.random = random;
  }

  /**
   * Imports a list, and fails if a row is refused.
   * @param {string} list
   * @param {string} header
   * @param {string[]} rows
   * @returns {Promise<void>}
   */
  async import(list, header, rows) {
    const path = `/admin/imports/${list}${list === "members" ? "" : `?space=${SPACE}`}`;
    for (let first = 0; first < rows.length; first += ROWS_PER_IMPORT) {
      const report = await this.admin.api(
        "POST",
        path,
        csv(header, rows.slice(first, first + ROWS_PER_IMPORT)),
      );
      if (report.refused > 0) {
        throw new Error(`${report.refused} ${list} are refused: ${JSON.stringify(report.problems[0])}`);
      }
    }
  }

  /**
   * Books desks on the working days from `first` to `last`, for the members who have joined by then.
   * @param {{ email: string, plan: string, joined: string }[]} members
   * @param {string[]} desks Their labels.
   * @param {string} first
   * @param {string} last
   * @returns {Promise<void>}
   */
  async book(members, desks, first, last) {
    const rows = [];
    for (let day = Temporal.PlainDate.from(first); `${day}` <= last; day = day.add({ days: 1 })) {
      if (day.dayOfWeek > 5) continue;
      const date = `${day}`;
      const present = members.filter(
        ({ plan, joined }) => joined <= date && this.random() < ATTENDANCE[plan],
      );
      const firstDesk = Math.floor(this.random() * desks.length);

      for (const [number, { email }] of present.slice(0, desks.length).entries()) {
        const from = 8 + Math.floor(this.random() * 3);
        const until = from + 7 + Math.floor(this.random() * 3);
        rows.push(
          `${email},${desks[(firstDesk + number) % desks.length]},${date} ${from}:00,${date} ${until}:00`,
        );
      }
    }
    await this.import("bookings", "email,desk,start,end", rows);
    console.error(`${rows.length} bookings are imported, from ${first} to ${last}`);
  }

  /**
   * Books the part of a year that lies before the example's two months.
   * @param {any[]} users
   * @param {any} space
   * @returns {Promise<void>}
   */
  async addHistory(users, space) {
    const plans = new Map((await this.admin.list("/admin/plans")).map((plan) => [plan.id, plan.name]));
    const members = users.map(({ email, plan, plan_from }) => ({
      email,
      plan: plans.get(plan),
      joined: plan_from,
    }));
    const desks = space.halls.flatMap((hall) => hall.desks).filter((desk) => desk.kind === "desk");
    const labels = desks.map((desk) => desk.label);
    await this.book(members, labels, this.calendar.day(-365), this.calendar.lastDay(-3));
  }

  /**
   * Adds the members that the example's scale leaves over, with desks for them. They join with its first month.
   * @param {number} count
   * @returns {Promise<void>}
   */
  async addMembers(count) {
    if (count === 0) return;
    const plans = Object.keys(ATTENDANCE);
    const joined = this.calendar.firstDay(-2);
    const members = Array.from({ length: count }, (_, number) => ({
      email: `more.${number}${MEMBERS_DOMAIN}`,
      plan: plans[Math.floor(this.random() ** 2 * plans.length)],
      joined,
    }));
    const rows = members.map(({ email, plan }, number) => `${email},Zoë Müller ${number},${plan},${joined}`);
    await this.import("members", "email,name,plan,start_date", rows);

    const desks = await this.addDesks("Wing", Math.ceil((count * 2) / 3));
    await this.book(members, desks, joined, this.calendar.day(14));
  }

  /**
   * @param {string} hall
   * @param {number} count
   * @returns {Promise<string[]>} Their labels.
   */
  async addDesks(hall, count) {
    const labels = Array.from({ length: count }, (_, number) => `${hall}-${number + 1}`);
    await this.import(
      "desks",
      "hall,label,kind",
      labels.map((label) => `${hall},${label},desk`),
    );
    return labels;
  }

  /**
   * Puts about a quarter of the members in one team that pays for them, from last month.
   * @param {any[]} members
   * @returns {Promise<void>}
   */
  async addLargeTeam(members) {
    const from = this.calendar.firstDay(-1);
    await this.admin.api("POST", "/admin/teams", {
      name: LARGE_TEAM,
      code: "TEAM",
      from,
      pays_for_members: true,
      pays_from: this.calendar.lastMonth,
      allowances: [{ kinds: ["room"], amount: 100, unit: "hours", overage: true }],
    });

    const chosen = members.filter((member) => isSettled(member) && this.random() < 1 / 3);
    await this.import(
      "members",
      "email,team,team_from",
      chosen.map(({ email }) => `${email},${LARGE_TEAM},${from}`),
    );
  }

  /**
   * Adds a member who books single hours, several on each day of this month.
   * @param {Caller} operator
   * @returns {Promise<void>}
   */
  async addFrequentMember(operator) {
    const { admin, calendar } = this;
    const { email, password } = FREQUENT_MEMBER;
    await admin.api("POST", "/admin/users", { email, plan: MAIN_PLAN, plan_from: calendar.firstDay(0) });
    await operator.api("PUT", `/admin/users/${email}/password`, { password });

    const [desk] = await this.addDesks("Loft", 1);
    const { daysInMonth } = calendar.today;
    const rows = Array.from({ length: FREQUENT_BOOKINGS }, (_, number) => {
      const date = calendar.today.with({ day: 1 + (number % daysInMonth) });
      const hour = 9 + Math.floor(number / daysInMonth);
      return `${email},${desk},${date} ${hour}:00,${date} ${hour + 1}:00`;
    });
    await this.import("bookings", "email,desk,start,end", rows);
  }

  /**
   * Adds outside customers, each with one visit in the last month.
   * @param {number} count
   * @returns {Promise<void>}
   */
  async addCustomers(count) {
    const { admin, calendar } = this;
    await this.addDesks("Lounge", Math.ceil(count / 28));
    const { halls } = await admin.api("GET", `/spaces/${SPACE}`);
    const { desks } = halls.find((hall) => hall.name === "Lounge");

    for (let number = 0; number < count; number++) {
      await admin.api("POST", "/bookings", {
        desk: desks[Math.floor(number / 28)].id,
        ...calendar.hours(10, 12, Temporal.PlainDate.from(calendar.firstDay(-1)).add({ days: number % 28 })),
        guest: { name: `Customer Müller ${number}`, email: `customer.${number}@outside.example` },
        without_host: true,
        record_visit: true,
      });
    }
  }
}

/**
 * Whether a member has a plan, no team, and no change of terms ahead.
 * @param {any} user
 * @returns {boolean}
 */
export function isSettled(user) {
  const hasChange = user.plan_until || user.next_plan || user.pauses?.length > 0;
  return Boolean(user.plan) && !user.team && !hasChange;
}
