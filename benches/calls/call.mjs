// Times the requests of one route, or the runs of one command.

import { encode, findConfirmation, findForm } from "./forms.mjs";
import { sampleOf } from "./samples.mjs";

/** @import { Business } from "./business.mjs" */
/** @import { Caller, Reply } from "./caller.mjs" */
/** @import { Fields, Form } from "./forms.mjs" */

/**
 * A row prepares what its route needs, and makes one or more timed calls. It is run several times.
 * @typedef {(call: Call, business: Business) => Promise<unknown>} Row
 */
/** @typedef {Record<string, Row>} Rows */

/**
 * @typedef {object} Options
 * @property {Caller} [as] By default the path decides.
 * @property {string} [variant] Gives the call a line of its own in the table.
 * @property {number} [status] The expected one, if it is not 2xx for a request and 303 for a form.
 * @property {Record<string, string | number>} [at] The path's parameters. By default they are the samples.
 * @property {Record<string, string | number | boolean>} [query]
 * @property {unknown} [body]
 * @property {Record<string, string>} [headers]
 * @property {string | Reply} [from] The page with the form, or its path. By default that is the route's own.
 * @property {string} [instead] For a route that no page offers, the one whose form is sent to it.
 * @property {string} [having] A field that tells the form from others, as `name` or `name=value`.
 * @property {Fields} [fields] The fields that are changed.
 * @property {boolean} [isReviewed] Fails the row if no review comes back, as when the form changes nothing.
 */

export class Call {
  /** @type {Map<string, { ms: number, bytes: number }[]>} */
  timings = new Map();

  /**
   * @param {string} key A route such as `POST /bookings`, or a command such as `mesto doctor`.
   * @param {Business} business
   */
  constructor(key, business) {
    this.key = key;
    [this.method, this.template] = key.split(" ");
    this.business = business;
  }

  /** @returns {Caller} */
  get usualCaller() {
    const { operator, admin, member } = this.business;
    if (this.template.startsWith("/api/v1/cluster")) return operator;
    return /^(\/api\/v1)?\/admin/.test(this.template) ? admin : member;
  }

  /**
   * Fills the parameters of a path. Those that `at` lacks are taken from the samples, and added to it.
   * @param {string} template
   * @param {Record<string, string | number>} at
   * @param {Options["query"]} query
   * @returns {Promise<string>}
   */
  async #path(template, at, query) {
    for (const [, before, name] of template.matchAll(/([\w-]*)[/=]\{(\w+)\}/g)) {
      at[name] ??= await sampleOf(this.business, before, name);
    }
    const path = template.replace(/\{(\w+)\}/g, (_, name) => encodeURIComponent(at[name]));
    return query ? `${path}?${new URLSearchParams(query)}` : path;
  }

  /**
   * Times a request.
   * @param {Options} [options]
   * @returns {Promise<Reply>}
   */
  async send(options = {}) {
    const { as = this.usualCaller, at, query, body, headers, status, variant } = options;
    const path = await this.#path(this.template, { ...at }, query);
    await as.prepare(path);
    const { result, ms } = await this.business.node.time(() => as.request(this.method, path, body, headers));
    this.#record([variant], ms, result.expect(status).bytes.length);
    return result;
  }

  /**
   * Times the dry run of a request to the API, and then the request itself.
   * @param {Options} options
   * @returns {Promise<Reply>}
   */
  async reviewAndSend(options) {
    const subject = options.variant ? `${options.variant}: ` : "";
    await this.send({ ...options, query: { ...options.query, dry_run: true }, variant: `${subject}review` });
    return this.send({ ...options, variant: `${subject}save` });
  }

  /**
   * Opens a page, and times the sending of its form. If a review comes back, that is confirmed and timed too.
   * @param {Options} [options]
   * @returns {Promise<Reply>}
   */
  async submit(options = {}) {
    const { as = this.usualCaller, from = this.template, query, instead, having, fields, variant } = options;
    const { status = 303, isReviewed = false } = options;
    const at = { ...options.at };
    const page = await as.open(typeof from === "string" ? await this.#path(from, at, query) : from);
    const action = (instead ?? this.template).replace(/\{(\w+)\}/g, (any, name) => at[name] ?? any);
    const form = findForm(page, action, having);
    if (instead) form.action = await this.#path(this.template, at);
    let sent = await this.#post(as, form, fields);

    const review = status === 303 && findConfirmation(sent.result);
    if (isReviewed && !review) throw new Error(`${form.action} got ${sent.result.status}, and no review`);
    if (review) {
      this.#record([variant, "review"], sent.ms, sent.result.bytes.length);
      sent = await this.#post(as, review);
    }
    this.#record([variant, review && "save"], sent.ms, sent.result.expect(status).bytes.length);
    return sent.result;
  }

  /**
   * Times the command that the key names.
   * @param {string[]} [words] Its arguments.
   * @param {string} [variant]
   * @returns {Promise<void>}
   */
  async run(words = [], variant = undefined) {
    const { node } = this.business;
    const { result, ms } = await node.time(() => node.command(...this.key.split(" ").slice(1), ...words));
    this.#record([variant], ms, result.length);
  }

  /**
   * @param {Caller} caller
   * @param {Form} form
   * @param {Fields} [fields]
   * @returns {Promise<{ result: Reply, ms: number }>}
   */
  #post(caller, form, fields) {
    return this.business.node.time(() => caller.request("POST", form.action, encode(form, fields)));
  }

  /**
   * @param {(string | false | undefined)[]} remarks
   * @param {number} ms
   * @param {number} bytes
   * @returns {void}
   */
  #record(remarks, ms, bytes) {
    const name = [`\`${this.key}\``, remarks.filter(Boolean).join(": ")].join(" ").trim();
    this.timings.getOrInsert(name, []).push({ ms, bytes });
  }
}
