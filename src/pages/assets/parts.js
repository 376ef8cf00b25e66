// Parts of a form that follow its fields: the end follows the start, and the node's answer changes only what differs, so that
// nobody's typing is interrupted.
import { morph } from "./morph.js";

const DAY_MINUTES = 24 * 60;

/**
 * Brings the elements with `data-part` up to those of a newer page. Returns false if that page has other parts.
 * @param {Document} page
 */
export function replaceParts(page) {
  const [parts, newer] = [document, page].map((root) => [...root.querySelectorAll("#main [data-part]")]);
  const [ids, newerIds] = [parts, newer].map((all) => all.map((part) => part.id).join());
  if (!parts.length || ids !== newerIds) return false;

  parts.forEach((part, number) => morph(part, newer[number]));
  return true;
}

/**
 * A time field's value as a number of minutes. It is an instant, or a time on the clock such as `09:30` or `06:00+1`.
 * @param {string} value
 */
function minutesOf(value) {
  const clock = /^(\d\d):(\d\d)(?:\+(\d+))?b?$/.exec(value);
  if (!clock) return Date.parse(value) / 60000;

  const [, hour, minute, days = "0"] = clock;
  return Number(days) * DAY_MINUTES + Number(hour) * 60 + Number(minute);
}

/**
 * Moves the end of a form's time by as much as its start has moved, as far as its choices reach.
 * @param {HTMLSelectElement} start
 */
export function followStart(start) {
  const end = start.form?.elements.namedItem("ends_at");
  if (!(end instanceof HTMLSelectElement)) return;

  // The answer that brings a new default also takes `data-before` away.
  const shown = [...start.options].find((option) => option.defaultSelected) ?? start.options[0];
  const from = minutesOf(start.value);
  const wanted = minutesOf(end.value) + from - minutesOf(start.dataset.before ?? shown.value);

  const later = [...end.options].filter(({ value }) => minutesOf(value) > from);
  const next = later.filter(({ value }) => minutesOf(value) <= wanted).pop() ?? later[0];
  if (next) end.value = next.value;
  start.dataset.before = start.value;
}
