// Stands in for a mail server on a loopback port, and keeps the emails so that their links can be followed.

import { once } from "node:events";
import net from "node:net";
import readline from "node:readline";

/** The server refuses every address in this domain. */
export const REFUSED_DOMAIN = "@refused.example";

const DEADLINE_MS = 20_000;

export class MailServer {
  /** @type {{ to: string, text: string }[]} */
  #emails = [];
  #server = net.createServer((socket) => this.#converse(socket));

  /** @returns {Promise<MailServer>} */
  async start() {
    await once(this.#server.listen(0, "127.0.0.1").unref(), "listening");
    return this;
  }

  /** @returns {Record<string, string | number>} The settings with which a node uses this server. */
  get settings() {
    return {
      "mail.transport": "smtp",
      "mail.smtp_host": "127.0.0.1",
      "mail.smtp_port": this.#server.address().port,
      "mail.smtp_tls": "none",
      "mail.from": "mesto@bench.example",
    };
  }

  /**
   * Drops the emails so far, whose links a node with other data would refuse.
   * @returns {void}
   */
  forget() {
    this.#emails = [];
  }

  /**
   * Waits for an email with a link to a page, and returns the link's token. Each email is used once.
   * @param {string} address
   * @param {string} page
   * @returns {Promise<string>}
   */
  async token(address, page) {
    const link = new RegExp(`${RegExp.escape(page)}\\?token=([\\w.~-]+)`);
    const signal = AbortSignal.timeout(DEADLINE_MS);
    for (;;) {
      const index = this.#emails.findLastIndex(({ to, text }) => to === address && link.test(text));
      if (index >= 0) return this.#emails.splice(index, 1)[0].text.match(link)[1];
      await once(this.#server, "email", { signal }).catch(() => {
        throw new Error(`${address} got no link to ${page}`);
      });
    }
  }

  /**
   * @param {net.Socket} socket
   * @returns {void}
   */
  #converse(socket) {
    let to = "";
    let lines;
    socket.unref().write("220 ready\r\n");

    // A node that stops breaks its connections off.
    const input = readline.createInterface({ input: socket, crlfDelay: Infinity }).on("error", () => {});
    input.on("line", (line) => {
      if (lines && line !== ".") return void lines.push(line);

      let reply = "250 ok";
      if (lines) {
        this.#emails.push({ to, text: decodeQuotedPrintable(lines.join("\n")) });
        this.#server.emit("email");
        lines = undefined;
      } else if (line.startsWith("RCPT")) {
        to = line.match(/<(.*)>/)[1];
        if (to.endsWith(REFUSED_DOMAIN)) reply = "550 5.1.1 no such user";
      } else if (line === "DATA") {
        lines = [];
        reply = "354 go on";
      }
      socket.write(`${line === "QUIT" ? "221 bye" : reply}\r\n`);
    });
  }
}

/**
 * Joins the lines that the encoding has split, which is enough for links.
 * @param {string} text
 * @returns {string}
 */
function decodeQuotedPrintable(text) {
  return text.replaceAll("=\n", "").replaceAll("=3D", "=");
}
