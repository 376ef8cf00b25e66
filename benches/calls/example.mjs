// Loads the large example, but leaves its first month open.
//
// `mesto demo` ends by closing that month, and with it all earlier ones. Bookings that were imported into them
// afterwards would all be corrections on the next statement. So the command talks to the node through a relay,
// which keeps that one request back.

import { once } from "node:events";
import fs from "node:fs";
import http from "node:http";
import path from "node:path";

/** @import { Node } from "./node.mjs" */

/**
 * @param {Node} node
 * @param {number} scale
 * @returns {Promise<void>}
 */
export async function loadOpenExample(node, scale) {
  const { url } = node;
  let hasKeptBack = false;
  await using relay = http.createServer((request, response) => {
    if (/\/statements\/[\d-]+\/close$/.test(request.url)) {
      hasKeptBack = true;
      response.writeHead(200, { "content-type": "application/json" }).end("{}");
      return;
    }

    const forwarded = http.request(url + request.url, { method: request.method, headers: request.headers });
    forwarded.on("response", (reply) => reply.pipe(response.writeHead(reply.statusCode, reply.headers)));
    request.pipe(forwarded.on("error", (error) => response.destroy(error)));
  });
  await once(relay.listen(0, "127.0.0.1"), "listening");

  const config = path.join(node.folder, "relay.toml");
  const address = `127.0.0.1:${relay.address().port}`;
  fs.writeFileSync(
    config,
    fs.readFileSync(node.config, "utf8").replace(/^http = .*/m, `http = "${address}"`),
  );
  await node.command("demo", "--large", "--scale", `${scale}`, "--timeout-s", "120", "--config", config);
  if (!hasKeptBack) throw new Error("the example has not tried to close a month through the relay");
}
