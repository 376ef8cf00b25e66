// Sends requests as one person, to the API with a token and to the pages with cookies.

import { encode, findConfirmation, findForm } from "./forms.mjs";

/** @import { Fields } from "./forms.mjs" */

/** A token lasts for 15 minutes. */
const TOKEN_RENEWAL_MS = 10 * 60_000;

export class Reply {
  /**
   * @param {string} path
   * @param {Response} response
   * @param {Buffer} bytes
   */
  constructor(path, response, bytes) {
    this.path = path;
    this.status = response.status;
    this.headers = response.headers;
    this.bytes = bytes;
  }

  /** @returns {string} */
  get text() {
    return this.bytes.toString();
  }

  /** @returns {any} */
  get json() {
    return this.bytes.length > 0 ? JSON.parse(this.text) : undefined;
  }

  /**
   * The reason of a page that redirects although it has done nothing.
   * @returns {string | undefined}
   */
  get refusal() {
    if (this.headers.get("location")?.startsWith("/sign-in?next=")) return "the caller is not signed in";
    const cookie = this.headers
      .getSetCookie()
      .join()
      .match(/mesto_notice=([\w-]+)/);
    const notice = cookie && JSON.parse(Buffer.from(cookie[1], "base64url").toString()).notice;
    return notice?.is_refusal ? notice.text : undefined;
  }

  /**
   * Throws unless the request has succeeded.
   * @param {number} [status] Without it, any status from 200 to 299 will do.
   * @returns {Reply}
   */
  expect(status) {
    const isExpected = status ? this.status === status : this.status >= 200 && this.status < 300;
    if (isExpected && !this.refusal) return this;

    const main = this.text.match(/<main[^]*<\/main>/)?.[0] ?? this.text;
    const alerts = main.match(/<(\w+)[^>]*(role="alert"|class="[^"]*error)[^]*?<\/\1>/g)?.join(" ") ?? main;
    const words = alerts.replace(/(<[^>]*>|\s)+/g, " ").slice(0, 300);
    const reason = this.refusal ?? this.headers.get("location") ?? words;
    throw new Error(`${this.path} got ${this.status}: ${reason}`);
  }
}

export class Caller {
  cookies = new Map();
  hasPageSession = false;
  tokenTime = 0;

  /**
   * A caller with a password signs in when that is first needed.
   * @param {string} url The node's address.
   * @param {{ id?: string, email?: string, password?: string, token?: string }} [account]
   */
  constructor(url, { id, email, password, token } = {}) {
    this.url = url;
    this.id = id;
    this.email = email;
    this.password = password;
    this.token = token;
  }

  /**
   * Opens the session that a request to this path needs.
   * @param {string} path
   * @returns {Promise<void>}
   */
  async prepare(path) {
    if (!this.password) return;
    const credentials = { email: this.email, password: this.password };

    if (path.startsWith("/api/")) {
      if (Date.now() - this.tokenTime < TOKEN_RENEWAL_MS) return;
      this.token = (await new Caller(this.url).api("POST", "/sessions", credentials)).access_token;
      this.tokenTime = Date.now();
    } else if (!this.hasPageSession) {
      this.hasPageSession = true;
      await this.submit("/sign-in", "/sign-in", credentials);
    }
  }

  /**
   * Sends one request, and follows no redirect.
   * @param {string} method
   * @param {string} path
   * @param {unknown} [body] A form or bytes; anything else is sent as JSON.
   * @param {Record<string, string>} [extraHeaders]
   * @returns {Promise<Reply>}
   */
  async request(method, path, body, extraHeaders) {
    await this.prepare(path);
    const headers = new Headers(extraHeaders);
    if (path.startsWith("/api/")) {
      if (this.token) headers.set("authorization", `Bearer ${this.token}`);
    } else {
      headers.set("accept", "text/html");
      headers.set("origin", this.url);
      headers.set("cookie", [...this.cookies.values()].join("; "));
    }

    const isJson =
      body !== undefined && ![FormData, URLSearchParams, Blob].some((type) => body instanceof type);
    if (isJson) headers.set("content-type", "application/json");
    const options = { method, headers, body: isJson ? JSON.stringify(body) : body, redirect: "manual" };
    const response = await fetch(this.url + path, options);

    for (const cookie of response.headers.getSetCookie()) {
      this.cookies.set(cookie.split("=")[0], cookie.split(";")[0]);
    }
    return new Reply(path, response, Buffer.from(await response.arrayBuffer()));
  }

  /**
   * Calls the API, and returns the JSON of its success.
   * @param {string} method
   * @param {string} path Without `/api/v1`.
   * @param {unknown} [body]
   * @returns {Promise<any>}
   */
  async api(method, path, body) {
    return (await this.request(method, `/api/v1${path}`, body)).expect().json;
  }

  /**
   * All pages of one of the API's lists.
   * @param {string} path Without `/api/v1` and a query.
   * @returns {Promise<any[]>}
   */
  async list(path) {
    let page = await this.api("GET", path);
    const items = page.items;
    while (page.next_cursor) {
      page = await this.api("GET", `${path}?limit=100&cursor=${page.next_cursor}`);
      items.push(...page.items);
    }
    return items;
  }

  /**
   * The page at a path, or the one to which a reply leads.
   * @param {string | Reply} target
   * @returns {Promise<Reply>}
   */
  async open(target) {
    const reply = target instanceof Reply ? target : await this.request("GET", target);
    if (reply.status !== 303) return reply.expect();
    return this.open(reply.expect(303).headers.get("location"));
  }

  /**
   * Sends a page's form, confirms it if asked to, and returns the page that follows.
   * @param {string | Reply} page
   * @param {string} action
   * @param {Fields} [fields]
   * @param {string} [having] As for `findForm`.
   * @returns {Promise<Reply>}
   */
  async submit(page, action, fields, having) {
    const form = findForm(await this.open(page), action, having);
    const reply = await this.request("POST", form.action, encode(form, fields));
    const confirmation = findConfirmation(reply);
    return this.open(confirmation ? await this.request("POST", form.action, encode(confirmation)) : reply);
  }
}
