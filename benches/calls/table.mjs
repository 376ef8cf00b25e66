// Formats the figures as a Markdown table, and finds the calls that are too slow.

/** @typedef {Map<string, { ms: number, bytes: number }>} Figures Those of one size, by the call's name. */

/** The work of these follows the size of a file. */
const UNLIMITED = /backup|snapshot|\bimports?\b/;

/**
 * @param {number} size The number of members.
 * @returns {number} The most milliseconds that a call may take.
 */
function limitAt(size) {
  return size <= 1_000 ? 100 : 300;
}

/**
 * The table, with the slowest call at the largest size first.
 * @param {Map<number, Figures>} bySize In ascending order.
 * @returns {string}
 */
export function formatTable(bySize) {
  const columns = [...bySize.values()];
  const [smallest, largest] = [columns[0], columns.at(-1)];
  const hasGrowth = columns.length > 1;
  const sizes = [...bySize.keys()].map((size) => `${size.toLocaleString("en")} members, ms`);
  const headings = [...sizes, ...(hasGrowth ? ["growth"] : []), "KiB"];
  const lines = [`| call | ${headings.join(" | ")} |`, `|---|${"--:|".repeat(headings.length)}`];

  for (const [name, { ms, bytes }] of [...largest].sort(([, a], [, b]) => b.ms - a.ms)) {
    const cells = columns.map((figures) => figures.get(name)?.ms.toFixed(1) ?? "");
    if (hasGrowth) cells.push(smallest.has(name) ? `×${(ms / smallest.get(name).ms).toFixed(1)}` : "");
    lines.push(`| ${name} | ${cells.join(" | ")} | ${Math.ceil(bytes / 1024)} |`);
  }
  return lines.join("\n");
}

/**
 * @param {Map<number, Figures>} bySize
 * @returns {string[]} A line for each call and size.
 */
export function overLimit(bySize) {
  const lines = [];
  for (const [size, figures] of bySize) {
    const slow = [...figures].filter(([name, { ms }]) => ms > limitAt(size) && !isUnlimited(name));
    for (const [name, { ms }] of slow.sort(([, a], [, b]) => b.ms - a.ms)) {
      lines.push(`${name}: ${ms.toFixed(0)} ms with ${size} members, where the limit is ${limitAt(size)}`);
    }
  }
  return lines;
}

/**
 * The pages on which an import begins have the usual limit.
 * @param {string} name
 * @returns {boolean}
 */
function isUnlimited(name) {
  return UNLIMITED.test(name) && !/^`GET \S*imports/.test(name);
}
