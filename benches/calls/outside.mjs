// Stands in for a webhook's receiver and for an identity provider's discovery, on a loopback port.

import { once } from "node:events";
import http from "node:http";

/**
 * Starts the server. It emits `message` with the id of each message that a webhook delivers.
 * @returns {Promise<http.Server & { url: string }>}
 */
export async function startOutside() {
  const server = http.createServer((request, response) => {
    request.resume();
    const id = request.headers["webhook-id"];
    if (id) server.emit("message", id);
    response.setHeader("content-type", "application/json");
    response.end(JSON.stringify(request.url.endsWith("/keys") ? { keys: [] } : discovery(server.url)));
  });

  await once(server.listen(0, "127.0.0.1"), "listening");
  server.url = `http://127.0.0.1:${server.address().port}`;
  return server;
}

/**
 * @param {string} issuer
 * @returns {object}
 */
function discovery(issuer) {
  return {
    issuer,
    authorization_endpoint: `${issuer}/authorize`,
    token_endpoint: `${issuer}/token`,
    jwks_uri: `${issuer}/keys`,
    response_types_supported: ["code"],
    subject_types_supported: ["public"],
    id_token_signing_alg_values_supported: ["RS256"],
  };
}
