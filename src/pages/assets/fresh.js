// Reloads a page that time has made untrue: "Today" has become yesterday, or check-in has opened.
//
// The node marks the pages that may be reloaded (`shared/freshness.rs`). Such a page asks for
// itself again and compares, so nothing here knows a rule of booking. It is replaced only after
// the node has answered well, and only if the answer differs.
import { atEvery, setClock } from "./clock.js";
import { fetchWithin } from "./request.js";

const MINUTE_MS = 60000;
const TIMEOUT_MS = 20000;
const RETRY_MS = 5000;
/** Only a new day interrupts somebody who has used the page more recently than this. */
const QUIET_MS = 30000;
/** The parameters that choose a day and a time on it. */
const WHEN = ["date", "from", "to", "end_day"];

/** @typedef {HTMLInputElement | HTMLSelectElement} Control */

const main = /** @type {HTMLElement} */ (document.getElementById("main"));
/** The part of the page that `live.js` keeps current. */
const livePart = /** @type {HTMLElement | null} */ (main.querySelector(".find[data-space]"));
const space = livePart?.dataset.space ?? location.pathname.match(/^\/spaces\/([^/]+)/)?.[1];
/** This is read before any other script has changed the page. */
const servedText = livePart ? "" : textOf(main);

/** @type {Set<Control>} */
const edited = new Set();
let usedAt = Date.now();
let retry = 0;

/**
 * What a page says. The message after an action is left out, since it expires by itself.
 * @param {HTMLElement} page
 */
function textOf(page) {
  const parts = [...page.children].filter((part) => !part.matches(".toast"));
  return parts.map((part) => part.textContent).join();
}

/**
 * The day and the times that a page's filter holds.
 * @param {HTMLElement} page
 */
function choicesOf(page) {
  /** @param {string} name */
  const control = (name) => page.querySelector(`form[method=get] [name=${name}]:not([type=hidden])`);
  return WHEN.map((name) => /** @type {Control | null} */ (control(name))?.value).join();
}

/**
 * Whether the page's address holds the value of a control, so that a reload keeps it.
 * @param {Control} control
 */
function isInAddress(control) {
  if (control.form?.getAttribute("method") !== "get") return false;

  const values = new URLSearchParams(location.search).getAll(control.name);
  if (control instanceof HTMLInputElement && ["checkbox", "radio"].includes(control.type)) {
    return values.includes(control.value) === control.checked;
  }
  return (values[0] ?? "") === control.value;
}

/** Whether a reload would lose nothing that was entered or is shown only now. */
export function mayReload() {
  if (!main.isConnected || !main.dataset.renderedAt) return false;
  if (document.querySelector("dialog[open], #sheet, [data-sending]")) return false;
  return [...edited].every((control) => !control.isConnected || isInAddress(control));
}

/** @param {URL | string} address */
async function get(address) {
  const headers = { "Mesto-Check": "yes" };
  const response = await fetchWithin(address, { headers, cache: "no-store" }, TIMEOUT_MS);
  if (response.status >= 500 || response.status === 429) throw new Error("later");
  return response.ok && !response.redirected ? response : null;
}

/** The address that the page should have by now, and whether its space is in another day. */
async function followDay() {
  const address = new URL(location.href);
  const answer = space && (await get(`/spaces/${space}/today.json?since=${main.dataset.renderedAt}`));
  if (!answer) return { address, isNewDay: false };

  /** @type {{ then: string, today: string }} */
  const { then, today } = await answer.json();
  const date = address.searchParams.get("date") || then;

  // A date that was past when the page was opened was chosen as such, and stays.
  if (then <= date && date < today) {
    for (const name of [...WHEN, "done"]) address.searchParams.delete(name);
  }
  return { address, isNewDay: then < today };
}

async function reloadIfUntrue() {
  const before = location.href;
  const { address, isNewDay } = await followDay();
  const html = (await (await get(address))?.text()) ?? "";
  const newer = new DOMParser().parseFromString(html, "text/html").getElementById("main");
  if (!newer?.dataset.renderedAt) return;
  setClock(newer);

  const hasChanged = livePart ? choicesOf(newer) !== choicesOf(main) : textOf(newer) !== servedText;
  const isDue = isNewDay || (hasChanged && Math.abs(Date.now() - usedAt) > QUIET_MS);
  if (!isDue || !mayReload() || location.href !== before) return;

  // Going to an address that differs only in its fragment would load nothing.
  if (address.search === location.search) location.reload();
  else location.replace(address);
}

/** @param {boolean} isBack */
function check(isBack) {
  clearTimeout(retry);
  if (isBack) usedAt = 0;
  if (document.hidden || !mayReload()) return;

  // After a sleep the network often comes back later than the page.
  reloadIfUntrue().catch(() => {
    clearTimeout(retry);
    retry = setTimeout(check, RETRY_MS, false);
  });
}

if (main.dataset.renderedAt) {
  document.addEventListener("input", ({ target }) => {
    const control = /** @type {Control} */ (target);
    if (control.form) edited.add(control);
  });
  for (const type of ["pointerdown", "keydown", "wheel"]) {
    addEventListener(type, () => (usedAt = Date.now()), { capture: true, passive: true });
  }

  // Days and slots begin at whole five minutes. The rest of a live page is kept by `live.js`.
  atEvery(livePart ? 5 * MINUTE_MS : MINUTE_MS, check);
}
