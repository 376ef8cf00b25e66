// Measures every route, and every command that reads the data, in businesses of several sizes.

import { execFileSync } from "node:child_process";
import fs from "node:fs";
import path from "node:path";
import { parseArgs } from "node:util";

import { Business } from "./business.mjs";
import { MEMBERS_PER_SCALE, fill } from "./fill.mjs";
import { MailServer } from "./mail-server.mjs";
import { measure } from "./measure.mjs";
import { Node, ROOT } from "./node.mjs";
import { startOutside } from "./outside.mjs";
import { listRoutes } from "./routes.mjs";
import { ACCOUNTS } from "./rows-accounts.mjs";
import { BOOKINGS } from "./rows-bookings.mjs";
import { IMPORTS } from "./rows-imports.mjs";
import { MEETINGS } from "./rows-meetings.mjs";
import { MEMBERSHIPS } from "./rows-memberships.mjs";
import { OPERATING } from "./rows-operating.mjs";
import { PEOPLE } from "./rows-people.mjs";
import { READS } from "./rows-reads.mjs";
import { SETTINGS } from "./rows-settings.mjs";
import { SPACES } from "./rows-spaces.mjs";
import { STATEMENTS } from "./rows-statements.mjs";
import { formatTable, overLimit } from "./table.mjs";
import { UNMEASURED } from "./unmeasured.mjs";

/** @import { Rows } from "./call.mjs" */

const USAGE = `scripts/bench --calls [OPTIONS]

  --members N,N   the sizes of the business, each at least ${MEMBERS_PER_SCALE} (300,3000)
  --seed N        decides the past bookings, the large team, and the members beyond the example's (1)
  --only REGEX    only the routes and commands that match, such as 'POST /admin/prices'
  --keep          leaves the last node running with the filled business, and prints where it is
  --reuse FOLDER  measures the business that --keep has left, with the present binary, and keeps it`;

const FEATURES = [
  READS,
  STATEMENTS,
  MEMBERSHIPS,
  PEOPLE,
  BOOKINGS,
  MEETINGS,
  SPACES,
  ACCOUNTS,
  IMPORTS,
  SETTINGS,
  OPERATING,
];
/** The file in a node's folder that holds the number of its members. */
const SIZE_FILE = "members";

/**
 * @returns {{ sizes: number[], seed: number, only: RegExp, keep: boolean, reuse?: string }}
 */
function readOptions() {
  const { values } = parseArgs({
    options: {
      members: { type: "string", default: "300,3000" },
      seed: { type: "string", default: "1" },
      only: { type: "string", default: "" },
      keep: { type: "boolean", default: false },
      reuse: { type: "string" },
      help: { type: "boolean", short: "h" },
    },
  });
  if (values.help) {
    console.log(USAGE);
    process.exit(0);
  }

  const reuse = values.reuse && path.resolve(values.reuse);
  const members = reuse ? fs.readFileSync(path.join(reuse, SIZE_FILE), "utf8") : values.members;
  const sizes = members
    .split(",")
    .map(Number)
    .sort((a, b) => a - b);
  if (!sizes.every((size) => Number.isInteger(size) && size >= MEMBERS_PER_SCALE)) {
    throw new Error(`--members takes whole numbers from ${MEMBERS_PER_SCALE}`);
  }
  const seed = Number(values.seed);
  if (!Number.isInteger(seed)) throw new Error("--seed takes a whole number");
  return { sizes, seed, only: new RegExp(values.only), keep: values.keep || Boolean(reuse), reuse };
}

/** @returns {string} `MESTO_BIN`, or else a release build. */
function findBinary() {
  if (process.env.MESTO_BIN) return path.resolve(process.env.MESTO_BIN);
  execFileSync("cargo", ["build", "--release", "--locked", "--bin", "mesto"], {
    cwd: ROOT,
    stdio: "inherit",
  });
  return path.resolve(ROOT, process.env.CARGO_TARGET_DIR ?? "target", "release/mesto");
}

/** @returns {string} */
function newFolder() {
  const place = process.env.MESTO_BENCH_DATA ?? path.join(ROOT, "target");
  fs.mkdirSync(place, { recursive: true });
  return fs.mkdtempSync(path.resolve(place, "bench-data."));
}

/**
 * The groups of rows that are run, beginning with the GET routes that need no row. It fails unless the rows
 * and the routes agree.
 * @param {string[]} routes
 * @param {RegExp} only
 * @returns {Rows[]}
 */
function chooseRows(routes, only) {
  const listed = [...FEATURES, UNMEASURED].flatMap(Object.keys);
  const unlisted = routes.filter((route) => !listed.includes(route));
  const mistakes = [
    ...unlisted.filter((route) => !route.startsWith("GET ")).map((route) => `${route} has no row`),
    ...listed
      .filter((key) => !routes.includes(key) && !key.startsWith("mesto "))
      .map((key) => `${key} is no route`),
    ...listed.filter((key, index) => listed.indexOf(key) < index).map((key) => `${key} has two rows`),
  ];
  if (mistakes.length > 0) throw new Error(mistakes.join("\n"));

  const plainReads = Object.fromEntries(unlisted.map((route) => [route, (call) => call.send()]));
  const groups = [plainReads, ...FEATURES].map((rows) =>
    Object.entries(rows).filter(([key]) => only.test(key)),
  );
  const chosen = groups.filter((rows) => rows.length > 0).map(Object.fromEntries);
  if (chosen.length === 0) throw new Error(`nothing that is measured matches ${only}`);
  return chosen;
}

/**
 * Stops a node and deletes its folder, or leaves it running with the filled business.
 * @param {Node} node
 * @param {boolean} keep
 * @returns {Promise<void>}
 */
async function release(node, keep) {
  if (keep && fs.existsSync(node.copy)) {
    await node.rewind();
    console.error(`The node runs as process ${node.pid} at ${node.url}, with its data in ${node.folder}.`);
    console.error(`To stop it: MESTO_DATA=${node.folder} scripts/cluster down`);
  } else {
    await node.stop();
    fs.rmSync(node.folder, { recursive: true, force: true });
  }
}

/**
 * @param {string} heading
 * @param {string[]} items
 * @returns {void}
 */
function printList(heading, items) {
  if (items.length > 0) console.log(`\n${heading}:\n\n${items.map((item) => `- ${item}`).join("\n")}`);
}

/** @returns {Promise<boolean>} Whether every call has succeeded within its limit. */
async function main() {
  const { sizes, seed, only, keep, reuse } = readOptions();
  const binary = findBinary();
  await using outside = await startOutside();
  const mail = await new MailServer().start();
  const bySize = new Map();
  const failures = [];
  let routes, groups, node;

  // The node has a session of its own, which a signal from the terminal does not reach.
  for (const signal of ["SIGINT", "SIGTERM"]) {
    process.once(signal, () => {
      node?.abandon(!reuse);
      process.exit(1);
    });
  }

  for (const size of sizes) {
    node = new Node(binary, reuse ?? newFolder());
    try {
      await (reuse ? node.rewind() : node.create());
      routes = listRoutes(await (await fetch(`${node.url}/api/v1/openapi.json`)).json());
      groups = chooseRows(routes, only);
      if (!reuse) {
        console.error(`filling a business of ${size} members`);
        await fill(node, size, seed);
        await node.save();
        fs.writeFileSync(path.join(node.folder, SIZE_FILE), `${size}`);
      }

      console.error(`measuring with ${size} members`);
      const measured = await measure(new Business(node, outside, mail), groups);
      bySize.set(size, measured.figures);
      failures.push(...measured.failures.map((failure) => `with ${size} members, ${failure}`));
    } finally {
      await release(node, keep && size === sizes.at(-1));
    }
  }

  const keys = groups.flatMap(Object.keys);
  const routeCount = keys.filter((key) => routes.includes(key)).length;
  const unmeasured = Object.entries(UNMEASURED).filter(([key]) => only.test(key));
  const slow = overLimit(bySize);
  console.log(formatTable(bySize));
  console.log(
    `\n${routeCount} of ${routes.length} routes were called, and ${keys.length - routeCount} commands.`,
  );
  printList(
    "Not measured",
    unmeasured.map(([key, reason]) => `\`${key}\` ${reason}`),
  );
  printList("Over the limit", slow);
  printList("Failed", failures);
  return slow.length + failures.length === 0;
}

try {
  process.exitCode = (await main()) ? 0 : 1;
} catch (error) {
  console.error(`error: ${error.message}`);
  process.exitCode = 2;
}
