// Gives the rows the people and places of the filled business, and makes the records that they use up.

import fs from "node:fs";
import path from "node:path";

import { Calendar } from "./calendar.mjs";
import { Caller } from "./caller.mjs";
import {
  ADMIN,
  FREQUENT_MEMBER,
  LARGE_TEAM,
  MAIN_PLAN,
  MEMBER,
  MEMBERS_DOMAIN,
  SPACE,
  isSettled,
} from "./fill.mjs";
import { ROOT } from "./node.mjs";

/** @import { MailServer } from "./mail-server.mjs" */
/** @import { Node } from "./node.mjs" */

export const PASSWORD = "a-password-for-the-benchmark";
export const PICTURE = new File(
  [fs.readFileSync(path.join(ROOT, "src/pages/assets/icon-192.png"))],
  "picture.png",
  { type: "image/png" },
);

const SPARE_ROOMS = 60;

export class Business {
  #count = 0;
  #spareRooms = [];
  #cleanups = [];

  /**
   * @param {Node} node
   * @param {import("node:http").Server & { url: string }} outside
   * @param {MailServer} mail
   */
  constructor(node, outside, mail) {
    this.node = node;
    this.outside = outside;
    this.mail = mail;
  }

  /**
   * Returns the node to its filled state, and looks up the people and places.
   * @returns {Promise<void>}
   */
  async rewind() {
    await this.node.rewind();
    this.mail.forget();
    this.#spareRooms = [];
    this.#cleanups = [];

    const { url, operatorToken } = this.node;
    this.operator = new Caller(url, { token: operatorToken });
    await this.operator.api("PATCH", "/cluster/config", this.mail.settings);
    this.admin = new Caller(url, ADMIN);
    this.member = new Caller(url, MEMBER);
    this.frequentMember = new Caller(url, FREQUENT_MEMBER);
    const { id, team } = await this.member.api("GET", "/me");
    Object.assign(this.member, { id, team });

    this.space = await this.admin.api("GET", `/spaces/${SPACE}`);
    this.calendar = new Calendar(this.space.time_zone);
    this.hall = this.space.halls[1];
    this.desk = this.hall.desks[0];
    const places = this.space.halls.flatMap((hall) => hall.desks);
    this.room = places.find((place) => place.label === "Crucible");
    this.boardroom = places.find((place) => place.label === "Anvil");

    this.plan = await this.admin.api("GET", `/admin/plans/${MAIN_PLAN}`);
    this.largeTeam = await this.admin.api("GET", `/admin/teams/${LARGE_TEAM}`);
    const users = await this.admin.list("/admin/users");
    this.members = users.filter((user) => user.email?.endsWith(MEMBERS_DOMAIN));
    this.regulars = this.members.filter(
      (user) => isSettled(user) && user.plan_from < this.calendar.firstDay(-2),
    );
    /** A member with a history, whom no row changes. */
    this.veteran = this.regulars.shift();
  }

  /**
   * Registers work that is done after the row, untimed.
   * @param {() => Promise<unknown>} cleanup
   * @returns {void}
   */
  afterwards(cleanup) {
    this.#cleanups.push(cleanup);
  }

  /**
   * Reverts what a row has asked for, and frees the free day and those after it for the next row.
   * @returns {Promise<void>}
   */
  async tidy() {
    for (const cleanup of this.#cleanups.splice(0).reverse()) await cleanup();
    const { starts_at } = this.calendar.hours(0);
    const { ends_at } = this.calendar.hours(22, 23, this.calendar.day(30));
    await this.admin.api("POST", "/admin/bookings/cancel", { space: SPACE, starts_at, ends_at });
  }

  /** @returns {number} From 1 to 20, and not the one before, so that a form with it changes something. */
  smallNumber() {
    return 1 + (++this.#count % 20);
  }

  /**
   * @param {string} word
   * @returns {string} A name that nothing has yet.
   */
  name(word) {
    return `${word}-${++this.#count}`;
  }

  /** @returns {string} An address that nobody has yet. */
  address() {
    return `${this.name("person")}@bench.example`;
  }

  /** @returns {Caller} A browser or a program without a session. */
  stranger() {
    return new Caller(this.node.url);
  }

  /** @returns {any} The account of a member with a history, which the row may change. */
  takeMember() {
    const user = this.regulars.shift();
    if (!user) throw new Error("the rows of this file have used up the members");
    return user;
  }

  /** @returns {Promise<Caller>} As `takeMember`, but able to sign in. */
  async takeCaller() {
    const { id, email } = this.takeMember();
    await this.operator.api("PUT", `/admin/users/${id}/password`, { password: PASSWORD });
    return new Caller(this.node.url, { id, email, password: PASSWORD });
  }

  /** @returns {Promise<Caller>} Somebody who has just registered, and is not admitted. */
  async register() {
    const account = { email: this.address(), password: PASSWORD };
    const { id } = await this.stranger().api("POST", "/users", account);
    return new Caller(this.node.url, { id, ...account });
  }

  /**
   * @param {Caller} caller
   * @returns {Promise<string>} The token that verifies the caller's address.
   */
  async verificationToken(caller) {
    await caller.api("POST", "/me/email/verification");
    return this.mail.token(caller.email, "/email-verification");
  }

  /**
   * A due meeting, with the address and the link of an attendee from outside.
   * @returns {Promise<{ id: string, email: string, token: string }>}
   */
  async invitationLink() {
    // Only an organiser with a verified address has outsiders invited.
    const organiser = await this.takeCaller();
    await organiser.api("POST", "/email-verifications/confirm", {
      token: await this.verificationToken(organiser),
    });

    const email = this.address();
    const meeting = {
      desk: (await this.spareRoom()).id,
      ...this.calendar.nextHour(),
      attendees: [{ email }],
    };
    const { id } = await this.book(meeting, organiser);
    return { id, email, token: await this.mail.token(email, "/attendance") };
  }

  /**
   * Books the sample desk for an hour of the free day, unless `body` says otherwise.
   * @param {object} [body]
   * @param {Caller} [caller]
   * @returns {Promise<any>}
   */
  book(body, caller = this.member) {
    return caller.api("POST", "/bookings", { desk: this.desk.id, ...this.calendar.hours(), ...body });
  }

  /**
   * The body of a meeting with five attendees on five days.
   * @returns {object}
   */
  seriesBody() {
    const attendees = this.members.slice(100, 105).map(({ email }) => ({ email }));
    const until = `${this.calendar.freeDay.add({ days: 4 })}`;
    return {
      desk: this.room.id,
      ...this.calendar.hours(),
      every: "day",
      until,
      title: "Stand-up",
      attendees,
    };
  }

  /**
   * @param {object} [body]
   * @returns {Promise<any>}
   */
  series(body) {
    return this.member.api("POST", "/bookings/series", { ...this.seriesBody(), ...body });
  }

  /** @returns {object} The body of a booking of three desks side by side: the member's, and two for others. */
  groupBody() {
    const emails = [undefined, ...this.regulars.slice(-2).map((user) => user.email)];
    const seats = emails.map((email, number) => ({ desk: this.hall.desks[number].id, email }));
    return { ...this.calendar.hours(), seats };
  }

  /** @returns {Promise<any>} A member's booking that waits for approval. */
  request() {
    return this.book({ desk: this.boardroom.id, answers: { purpose: "Talks" } });
  }

  /**
   * The request of somebody without an account.
   * @param {object} [changes]
   * @returns {object}
   */
  publicRequestBody(changes) {
    return { desk: this.room.id, ...this.calendar.hours(), name: "Ida", email: this.address(), ...changes };
  }

  /**
   * Makes such a request, and returns the token that confirms it.
   * @param {object} [changes]
   * @returns {Promise<string>}
   */
  async publicRequest(changes) {
    const body = this.publicRequestBody(changes);
    await this.stranger().api("POST", `/spaces/${SPACE}/requests`, body);
    return this.mail.token(body.email, "/requests/confirm");
  }

  /**
   * Books the sample desk for somebody else, so that the member can wait for it until the row ends.
   * @returns {Promise<any>}
   */
  takeDesk() {
    this.afterwards(async () => {
      for (const { id } of await this.member.list("/waitlist")) {
        await this.member.request("DELETE", `/api/v1/waitlist/${id}`);
      }
    });
    return this.book({ user: this.veteran.id }, this.admin);
  }

  /** @returns {Promise<{ id: string, rival: string }>} The ids of such a wait, and of the other booking. */
  async wait() {
    const rival = await this.takeDesk();
    const body = { desk: this.desk.id, ...this.calendar.hours(), hold: true };
    return { id: (await this.member.api("POST", "/waitlist", body)).id, rival: rival.id };
  }

  /** @returns {Promise<any>} A room that is free now, and asks for a check-in. */
  async spareRoom() {
    if (this.#spareRooms.length === 0) {
      const name = this.name("Annex");
      const desks = Array.from({ length: SPARE_ROOMS }, (_, number) => ({
        label: `${name}-${number}`,
        x: 100 + 200 * (number % 10),
        y: 100 + 200 * Math.floor(number / 10),
        kind: "room",
        capacity: 4,
        public_requests: true,
        rules: { check_in: { opens_minutes_before: 120, release_minutes_after: 120 } },
      }));
      const hall = { name, plan: { width: 2_000, height: 1_400 }, desks };
      this.#spareRooms = (await this.admin.api("POST", `/admin/spaces/${SPACE}/halls`, hall)).desks;
    }
    return this.#spareRooms.shift();
  }

  /**
   * A member's meeting that begins within the hour, so that it can be checked in.
   * @param {object} [body]
   * @returns {Promise<{ as: Caller, booking: any, at: { id: string } }>}
   */
  async dueMeeting(body) {
    const as = await this.takeCaller();
    const booking = await this.book(
      { desk: (await this.spareRoom()).id, ...this.calendar.nextHour(), ...body },
      as,
    );
    return { as, booking, at: { id: booking.id } };
  }

  /** @returns {Promise<any>} Somebody whom the member expects within the hour. */
  visitor() {
    const visitor = { name: "Imogen", expected_at: this.calendar.nextHour().starts_at };
    return this.member.api("POST", `/spaces/${SPACE}/visitors`, visitor);
  }

  /** @returns {Promise<any>} A hall with one desk, in a space of its own whose slug is its `space`. */
  async newHall() {
    const body = this.newSpaceBody();
    const space = await this.admin.api("POST", "/admin/spaces", body);
    return { ...space.halls[0], space: body.slug };
  }

  /** @returns {object} */
  newSpaceBody() {
    const { time_zone, opening_hours } = this.space;
    const slug = this.name("space");
    return { slug, name: slug, time_zone, opening_hours, slot_minutes: 60, halls: [this.newHallBody()] };
  }

  /** @returns {object} */
  newHallBody() {
    const name = this.name("Hall");
    return { name, plan: { width: 600, height: 400 }, desks: [{ label: name, x: 100, y: 100 }] };
  }

  /**
   * Creates one of the administrator's records, and returns its id.
   * @param {string} list
   * @param {object} body
   * @returns {Promise<string>}
   */
  async create(list, body) {
    return (await this.admin.api("POST", `/admin/${list}`, body)).id;
  }

  /** @returns {Promise<any>} The booking of a new outside customer. */
  async guestBooking() {
    const guest = { name: this.name("Customer"), email: this.address() };
    return this.book({ desk: (await this.spareRoom()).id, guest, without_host: true }, this.admin);
  }

  /** @returns {Promise<string>} The id of such a customer. */
  async customer() {
    const { guest } = await this.guestBooking();
    return (await this.admin.api("GET", `/admin/customers?q=${guest.email}`)).items[0].id;
  }
}
