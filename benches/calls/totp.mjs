// Gives an account a second factor, as an authenticator app would.

import { createHmac } from "node:crypto";

/** @import { Business } from "./business.mjs" */
/** @import { Caller } from "./caller.mjs" */

const BASE32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
const STEP_MS = 30_000;

/**
 * The present code of RFC 6238.
 * @param {string} secret In Base32.
 * @returns {string}
 */
export function codeOf(secret) {
  const bits = [...secret].map((letter) => BASE32.indexOf(letter).toString(2).padStart(5, "0")).join("");
  const key = Buffer.from(bits.match(/.{8}/g).map((byte) => Number.parseInt(byte, 2)));
  const step = Buffer.alloc(8);
  step.writeBigUInt64BE(BigInt(Math.floor(Date.now() / STEP_MS)));

  const hash = createHmac("sha1", key).update(step).digest();
  return `${(hash.readUInt32BE(hash.at(-1) & 0xf) & 0x7fffffff) % 1e6}`.padStart(6, "0");
}

/**
 * A member who has a second factor. They have signed in before that, and so need no code.
 * @param {Business} business
 * @returns {Promise<Caller>}
 */
export async function memberWithFactor(business) {
  const caller = await business.takeCaller();
  const { secret } = await caller.api("POST", "/me/totp");
  await caller.prepare("/");
  await caller.api("POST", "/me/totp/confirm", { code: codeOf(secret) });
  return caller;
}
