// Starts Firefox and WebKit, each through its own WebDriver server.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { WebDriver } from "selenium-webdriver";
import { Executor, HttpClient } from "selenium-webdriver/http/index.js";
import { waitForServer } from "selenium-webdriver/http/util.js";
import { findFreePort } from "selenium-webdriver/net/portprober.js";

export const PATIENCE_MS = Number(process.env.MESTO_PATIENCE_MS || 45000);
const START_MS = 120000;

/** geckodriver adds those that switch off updates, telemetry and most other background services. */
const FIREFOX_PREFERENCES = {
  "app.normandy.enabled": false,
  "app.shield.optoutstudies.enabled": false,
  "nimbus.rollouts.enabled": false,
  "intl.accept_languages": "en-GB",
};

/**
 * @typedef {object} Engine
 * @property {string} server the WebDriver server's command
 * @property {object} capabilities
 * @property {Record<string, string>} env
 */

/** @type {Record<string, Engine>} */
export const engines = {
  firefox: {
    server: "geckodriver",
    capabilities: { "moz:firefoxOptions": { args: ["-headless"], prefs: FIREFOX_PREFERENCES } },
    env: {},
  },
  webkit: {
    server: "WebKitWebDriver",
    capabilities: { "webkitgtk:browserOptions": { args: ["--automation"] } },
    // With loopback alone, GLib would report that the machine is offline. There is no desktop, and so no bus.
    env: { GIO_USE_NETWORK_MONITOR: "base", DBUS_SESSION_BUS_ADDRESS: "disabled:" },
  },
};

/**
 * Sends commands to a server. One that is never answered fails its journey.
 * @param {string} address
 */
function executorAt(address) {
  const executor = new Executor(new HttpClient(address));
  return {
    /** @param {import("selenium-webdriver/lib/command.js").Command} command */
    execute(command) {
      const name = command.getName();
      const late = sleep(name === "newSession" ? START_MS : PATIENCE_MS).then(() => assert.fail(`the browser did not answer ${name}`));
      return Promise.race([executor.execute(command), late]);
    },
  };
}

/**
 * Starts a browser with a fresh profile. `printed` collects its output.
 * @param {Engine} engine
 */
export async function start({ server, capabilities, env }) {
  const port = await findFreePort("127.0.0.1");
  // A process group of its own, so that a browser that hangs ends with its server.
  const child = spawn(server, [`--port=${port}`], { env: { ...process.env, ...env }, detached: true });
  const kill = () => child.exitCode === null && process.kill(-child.pid, "SIGKILL");
  process.once("exit", kill);

  /** @type {string[]} */
  const printed = [];
  for (const input of [child.stdout, child.stderr]) createInterface({ input }).on("line", (line) => printed.push(line));

  const address = `http://127.0.0.1:${port}`;
  await waitForServer(address, START_MS);
  const driver = WebDriver.createSession(executorAt(address), capabilities);
  await driver.getSession().catch((error) => {
    throw new Error(`the browser did not start:\n${printed.join("\n")}`, { cause: error });
  });

  async function stop() {
    await driver.quit().catch(() => {});
    process.off("exit", kill);
    kill();
  }
  return { driver, printed, stop };
}
