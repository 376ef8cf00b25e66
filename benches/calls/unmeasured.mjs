// Lists the routes and commands that are not measured, each with its reason.

const STREAM = "is an endless stream";
const PROVIDER = "needs an identity provider that signs somebody in";
const OTHER_NODE = "needs another node";
const OWN_PROCESS = "reads files in its own process, without a running node";

/** @type {Record<string, string>} */
export const UNMEASURED = {
  "GET /spaces/{space}/events": STREAM,
  "GET /api/v1/spaces/{space}/events": STREAM,

  "GET /sign-in/providers/{number}": PROVIDER,
  "GET /sign-in/providers/{number}/callback": PROVIDER,
  "POST /sign-in/code": PROVIDER,

  "POST /admin/cluster/transfer": OTHER_NODE,
  "POST /api/v1/cluster/transfer-leader": OTHER_NODE,
  "POST /api/v1/cluster/nodes": OTHER_NODE,
  "PATCH /api/v1/cluster/nodes/{id}": OTHER_NODE,
  "DELETE /api/v1/cluster/nodes/{id}": OTHER_NODE,
  "POST /api/v1/cluster/init": "works only before the cluster has any data",
  "POST /api/v1/cluster/confirm": "needs a cluster that is on hold",

  "mesto verify": OWN_PROCESS,
  "mesto compact": OWN_PROCESS,
  "mesto restore": OWN_PROCESS,
  "mesto recover": OWN_PROCESS,
  "mesto archive": OWN_PROCESS,
};
