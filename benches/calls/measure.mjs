// Runs the rows against a filled node, and takes the median of each call.

import { Call } from "./call.mjs";

/** @import { Business } from "./business.mjs" */
/** @import { Row, Rows } from "./call.mjs" */
/** @import { Figures } from "./table.mjs" */

const REPEATS = 3;

/**
 * Marks a row whose work cannot be taken back, so that each of its runs gets the filled state anew.
 * @param {Row} row
 * @returns {Row}
 */
export function irreversible(row) {
  return async (call, business) => {
    await row(call, business);
    await business.rewind();
  };
}

/**
 * Each group of rows begins with the filled state. A row that fails has no figures.
 * @param {Business} business
 * @param {Rows[]} groups
 * @returns {Promise<{ figures: Figures, failures: string[] }>}
 */
export async function measure(business, groups) {
  const figures = new Map();
  const failures = [];
  for (const rows of groups) {
    await business.rewind();
    for (const [key, row] of Object.entries(rows)) {
      const call = new Call(key, business);
      try {
        await repeat(row, call, business);
      } catch (error) {
        failures.push(`\`${key}\`: ${error.message}`);
        console.error(failures.at(-1));
        continue;
      }

      for (const [name, timings] of call.timings) {
        figures.set(name, timings.toSorted((a, b) => a.ms - b.ms)[Math.floor(timings.length / 2)]);
      }
    }
  }
  return { figures, failures };
}

/**
 * @param {Row} row
 * @param {Call} call
 * @param {Business} business
 * @returns {Promise<void>}
 */
async function repeat(row, call, business) {
  for (let round = 0; round < REPEATS; round++) {
    try {
      await row(call, business);
    } finally {
      await business.tidy();
    }
  }
  if (call.timings.size === 0) throw new Error("the row times nothing");
}
