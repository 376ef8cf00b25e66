// Holds the rows of the operator's routes, and of the commands that read the data of a running node.

import fs from "node:fs";
import path from "node:path";

/** @import { Rows } from "./call.mjs" */

/** @type {Rows} */
export const OPERATING = {
  "mesto doctor": (call) => call.run(),
  "mesto cluster status": (call) => call.run(),
  "mesto config show": (call) => call.run(),
  "mesto admin invite": (call, business) => call.run([business.address()]),
  "mesto backup": async (call, { node }) => {
    const file = path.join(node.folder, "backup");
    await call.run([file]);
    fs.rmSync(file);
  },

  "POST /admin/cluster/snapshot": async (call, business) => {
    await business.book();
    await call.submit({ from: "/admin/cluster" });
  },
  "POST /api/v1/cluster/snapshot": async (call, business) => {
    await business.book();
    await call.send();
  },
  "POST /api/v1/cluster/upgrade": (call) => call.send(),
  "POST /api/v1/cluster/join-tokens": (call) => call.send({ body: {} }),
  "POST /api/v1/cluster/test-email": (call, business) => call.send({ body: { to: business.address() } }),
  "PATCH /api/v1/cluster/config": (call, business) =>
    call.send({ body: { "mail.from": business.address() } }),
  "POST /api/v1/cluster/config/adopt": (call) => call.send(),
  "POST /api/v1/cluster/rotate/desk-codes": (call) => call.send(),
  "POST /api/v1/cluster/rotate/webhook-key": (call) => call.send(),
  "POST /api/v1/cluster/rotate/signing-key": (call) => call.send({ body: {} }),
  "POST /api/v1/cluster/rotate/secret": (call) => call.send(),
  "POST /api/v1/cluster/rotate/data-key": (call) => call.send(),
  "POST /api/v1/cluster/rotate/operator-token": (call, { node }) =>
    call.send({ body: { token: node.operatorToken } }),
};
