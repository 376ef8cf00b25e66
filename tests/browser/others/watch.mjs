// Collects the pages' errors. WebDriver has no command for them, and an automated WebKit does not print its console. So the browsers
// reach the node through a relay, which puts one more script at the top of each page.
import { once } from "node:events";
import { createServer, request } from "node:http";
import { pipeline } from "node:stream";
import { text } from "node:stream/consumers";
import { NODE } from "./api.mjs";

export const PLANTED = "a planted error";

/**
 * Runs in the page.
 * @param {string} planted
 */
function reportErrors(planted) {
  const report = (/** @type {string} */ what) => navigator.sendBeacon("/watch/errors", `${location.pathname}: ${what}`);
  addEventListener("error", ({ message, filename, lineno }) => report(`${message} at ${filename}:${lineno}`));
  addEventListener("unhandledrejection", ({ reason }) => report(`${reason} at ${reason?.stack}`));
  addEventListener("securitypolicyviolation", ({ violatedDirective, blockedURI }) => report(`${violatedDirective} refuses ${blockedURI}`));
  addEventListener("plant", () => {
    throw new Error(planted);
  });
}

/**
 * @param {import("node:http").IncomingMessage} answer the node's
 * @param {import("node:http").ServerResponse} response
 */
async function passOn(answer, response) {
  const { statusCode, headers } = answer;
  if (!headers["content-type"]?.startsWith("text/html")) {
    response.writeHead(statusCode, headers).flushHeaders();
    return pipeline(answer, response, () => {});
  }

  const page = (await text(answer)).replace("<head>", '<head><script src="/watch/script.js"></script>');
  delete headers["content-length"];
  response.writeHead(statusCode, headers).end(page);
}

/** Starts a relay. Returns its address, and the list to which it adds errors. */
export async function startRelay() {
  /** @type {string[]} */
  const errors = [];

  const server = createServer(async (asked, response) => {
    if (asked.url === "/watch/script.js") {
      response.writeHead(200, { "content-type": "text/javascript", "cache-control": "max-age=3600" });
      return response.end(`(${reportErrors})("${PLANTED}");`);
    }
    if (asked.url === "/watch/errors") {
      errors.push(await text(asked));
      return response.end();
    }

    const headers = { ...asked.headers, "accept-encoding": "identity" };
    const onward = request(NODE + asked.url, { method: asked.method, headers, agent: false });
    onward.on("response", (answer) => passOn(answer, response).catch(() => response.destroy()));
    onward.on("error", () => response.destroy());
    asked.pipe(onward);
  });

  await once(server.listen(0, "127.0.0.1"), "listening");
  return { address: `http://127.0.0.1:${server.address().port}`, errors, close: () => server.close() };
}
