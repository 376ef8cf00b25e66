// Runs the node that is measured, and reads its processor time.

import { execFile, execFileSync } from "node:child_process";
import fs from "node:fs";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";

export const ROOT = path.resolve(import.meta.dirname, "../..");

const execute = promisify(execFile);
const CLUSTER = path.join(ROOT, "scripts/cluster");
/** A node is at rest if it works for less than a tenth of such a pause. */
const PAUSE_MS = 4;
const MAX_PAUSES = 1_000;

/** A cluster of one node on loopback ports, whose files are all in one folder. */
export class Node {
  /**
   * @param {string} binary
   * @param {string} folder
   */
  constructor(binary, folder) {
    this.binary = binary;
    this.folder = folder;
    this.config = path.join(folder, "cluster.toml");
    this.data = path.join(folder, "node-1");
    this.copy = path.join(folder, "filled");
    this.environment = { ...process.env, MESTO_BIN: binary, MESTO_DATA: folder };
  }

  /** @returns {number} */
  get pid() {
    return Number(fs.readFileSync(path.join(this.folder, "run/node-1.pid"), "utf8"));
  }

  /** @returns {string} */
  get url() {
    return `http://${fs.readFileSync(this.config, "utf8").match(/^http = "(.*)"/m)[1]}`;
  }

  /** @returns {string} */
  get operatorToken() {
    return fs.readFileSync(path.join(this.folder, "operator.token"), "utf8").trim();
  }

  /**
   * Starts an empty node whose webhooks and emails may go to this machine.
   * @returns {Promise<void>}
   */
  async create() {
    const base = Number((await execute(path.join(ROOT, "scripts/steps/free-ports"))).stdout);
    const env = { ...this.environment, MESTO_HTTP_BASE: `${base}`, MESTO_PEER_BASE: `${base + 10}` };
    await execute(CLUSTER, ["up", "--nodes", "1", "--no-demo"], { env });
    await this.stop();

    const config = fs.readFileSync(this.config, "utf8");
    fs.writeFileSync(this.config, config.replace(/^# (allowed_networks = ).*/m, '$1["127.0.0.1"]'));
    await this.start();
  }

  /** @returns {Promise<void>} */
  async start() {
    await execute(CLUSTER, ["up", "--no-demo"], { env: this.environment });
  }

  /** @returns {Promise<void>} */
  async stop() {
    await execute(CLUSTER, ["down"], { env: this.environment });
  }

  /**
   * Stops the node without giving other work a turn, for a process that is about to exit.
   * @param {boolean} deletesFolder
   * @returns {void}
   */
  abandon(deletesFolder) {
    execFileSync(CLUSTER, ["down"], { env: this.environment });
    if (deletesFolder) fs.rmSync(this.folder, { recursive: true, force: true });
  }

  /**
   * Keeps a copy of the data, to which `rewind` returns.
   * @returns {Promise<void>}
   */
  async save() {
    await this.stop();
    await execute("cp", ["-a", this.data, this.copy]);
    await this.start();
  }

  /** @returns {Promise<void>} */
  async rewind() {
    await this.stop();
    fs.rmSync(this.data, { recursive: true });
    await execute("cp", ["-a", this.copy, this.data]);
    await this.start();
  }

  /**
   * Runs a command of `mesto` against the node, and returns its output. Any exit code but 0 is an error.
   * @param {...string} words
   * @returns {Promise<string>}
   */
  async command(...words) {
    const env = { ...process.env, MESTO_CONFIG: this.config };
    return (await execute(this.binary, words, { env, maxBuffer: 1 << 26 })).stdout;
  }

  /**
   * The nanoseconds that each thread has run. They are kept apart, because a thread that ends takes its
   * time out of a sum.
   * @returns {Map<string, number>}
   */
  threadTimes() {
    const tasks = `/proc/${this.pid}/task`;
    const times = new Map();
    for (const thread of fs.readdirSync(tasks)) {
      try {
        times.set(thread, Number.parseInt(fs.readFileSync(`${tasks}/${thread}/schedstat`, "utf8")));
      } catch (error) {
        if (!["ENOENT", "ESRCH"].includes(error.code)) throw error;
      }
    }
    return times;
  }

  /**
   * The processor time since an earlier reading, in milliseconds.
   * @param {Map<string, number>} before
   * @returns {number}
   */
  millisecondsSince(before) {
    let sum = 0;
    for (const [thread, time] of this.threadTimes()) sum += time - (before.get(thread) ?? 0);
    return sum / 1e6;
  }

  /**
   * Waits until the node has finished what earlier calls left to do, such as emails.
   * @returns {Promise<void>}
   */
  async rest() {
    for (let pauses = 0, quiet = 0; quiet < 2 && pauses < MAX_PAUSES; pauses++) {
      const before = this.threadTimes();
      await sleep(PAUSE_MS);
      quiet = this.millisecondsSince(before) < PAUSE_MS / 10 ? quiet + 1 : 0;
    }
  }

  /**
   * Does some work, and returns its result with the node's processor time for it.
   * @template T
   * @param {() => Promise<T>} work
   * @returns {Promise<{ result: T, ms: number }>}
   */
  async time(work) {
    await this.rest();
    const before = this.threadTimes();
    const result = await work();
    // The kernel adds a thread's latest time when the thread goes to sleep.
    await sleep(1);
    return { result, ms: this.millisecondsSince(before) };
  }
}
