// Keeps the Today page live, and searches while one types.
import { live } from "./live.js";
import "./zoom.js";

/** @typedef {{ index: number, live: string, places: string }} Update */

const SEARCH_PAUSE_MS = 150;
const VISITORS_EVERY_MS = 30000;
/** A click follows the release of a finger after a moment. */
const CLICK_PAUSE_MS = 350;

const form = /** @type {HTMLFormElement} */ (document.getElementById("today-search"));

/** The page's parameters, with the search as it is typed. */
const query = () => new URLSearchParams([...new FormData(form)].map(([name, value]) => [name, String(value)]).filter(([, value]) => value));

/**
 * Makes an element's content equal to that of a newer one. Elements that are in both stay in the page, so they keep the
 * focus and their scroll positions, and the browser keeps the visible rows where they are.
 * @param {Element} part
 * @param {Element | DocumentFragment} newer
 */
function patch(part, newer) {
  const ids = new Set([...newer.children].map(({ id }) => id));
  for (const child of [...part.children]) if (child.id && !ids.has(child.id)) child.remove();

  let old = part.firstChild;
  for (const next of [...newer.childNodes]) {
    if (old instanceof Element && next instanceof Element && old.tagName === next.tagName && old.id === next.id) {
      if (!old.isEqualNode(next)) {
        copyAttributes(old, next);
        patch(old, next);
      }
      old = old.nextSibling;
    } else if (old instanceof Text && next instanceof Text) {
      old.data = next.data;
      old = old.nextSibling;
    } else {
      part.insertBefore(next, old);
    }
  }

  while (old) {
    const rest = old.nextSibling;
    old.remove();
    old = rest;
  }
}

/**
 * Only the reader opens and closes a fold, so `open` stays as it is.
 * @param {Element} element
 * @param {Element} newer
 */
function copyAttributes(element, newer) {
  for (const name of element.getAttributeNames()) if (name !== "open" && !newer.hasAttribute(name)) element.removeAttribute(name);
  for (const { name, value } of newer.attributes) if (element.getAttribute(name) !== value) element.setAttribute(name, value);
}

/**
 * Updates the lists and the plan. A row that moves to another list takes its open fold and the focus along.
 * @param {string} html
 */
function paintLists(html) {
  const part = document.getElementById("today-live");
  if (!part) return;
  const unfolded = [...part.querySelectorAll("li > details[open]")].map((fold) => fold.parentElement?.id ?? "");
  const focused = document.activeElement;
  const focusedRow = focused?.closest("#today-rows li")?.id;

  patch(part, Object.assign(document.createElement("template"), { innerHTML: html }).content);

  for (const id of unfolded) document.getElementById(id)?.querySelector("details")?.setAttribute("open", "");
  if (!focused || focused.isConnected || !focusedRow) return;
  const controls = [...(document.getElementById(focusedRow)?.querySelectorAll(focused.localName) ?? [])];
  const same = controls.find((control) => control.getAttribute("href") === focused.getAttribute("href"));
  const next = same ?? document.getElementById("today-rows");
  if (next instanceof HTMLElement) next.focus({ preventScroll: true });
}

/**
 * Replaces the free desks of the walk-in form, unless one is being chosen. A choice that is still free stays.
 * @param {string} html
 */
function paintPlaces(html) {
  const part = document.getElementById("walk-in-places");
  if (!part || part.contains(document.activeElement)) return;
  const chosen = [...part.querySelectorAll("select")].map(({ value }) => value.split(" ")[0]);
  part.innerHTML = html;
  part.querySelectorAll("select").forEach((select, number) => {
    const same = [...select.options].find(({ value }) => value.split(" ")[0] === chosen[number]);
    if (same) same.selected = true;
  });
}

/** The newest update that is not painted yet. @type {Update | null} */
let waiting = null;
let isPressed = false;
let paintTimer = 0;

/** Paints the waiting update, but not while a button is being pressed or its form is on its way. */
function paint() {
  clearTimeout(paintTimer);
  if (!waiting || isPressed) return;
  if (document.querySelector("#today-live [data-sending]")) {
    paintTimer = setTimeout(paint, CLICK_PAUSE_MS);
    return;
  }

  paintLists(waiting.live);
  paintPlaces(waiting.places);
  waiting = null;
}

let releaseTimer = 0;
document.addEventListener("pointerdown", ({ target }) => {
  // The list of a select takes the release for itself.
  if (target instanceof HTMLSelectElement) return;
  clearTimeout(releaseTimer);
  isPressed = true;
});
for (const type of ["pointerup", "pointercancel", "contextmenu", "blur"]) {
  addEventListener(type, () => {
    clearTimeout(releaseTimer);
    releaseTimer = setTimeout(() => {
      isPressed = false;
      paint();
    }, CLICK_PAUSE_MS);
  });
}

const ask = live(query, (/** @type {Update} */ update) => {
  waiting = update;
  paint();
});

// The space's stream tells only of desks, so visitors and the requests of other spaces have to be asked for.
setInterval(() => form.isConnected && !document.hidden && ask(true), VISITORS_EVERY_MS);

let searchTimer = 0;

/** Asks for what is typed. The page's address and its forms lead back to this search from now on. */
function search() {
  clearTimeout(searchTimer);
  const address = `${location.pathname}?${query()}`;
  history.replaceState(history.state, "", address);
  for (const page of document.querySelectorAll(":is(.today, .toast) [name=page]")) page.setAttribute("value", address);
  ask();
}

form.addEventListener("input", () => {
  clearTimeout(searchTimer);
  searchTimer = setTimeout(search, SEARCH_PAUSE_MS);
});
form.addEventListener("submit", (event) => {
  event.preventDefault();
  search();
  // A phone's keyboard would cover the matches.
  if (matchMedia("(pointer: coarse)").matches) form.q.blur();
});

const add = /** @type {HTMLDetailsElement} */ (document.getElementById("today-add"));
const focusGuestName = () => /** @type {HTMLElement | null} */ (add.querySelector("[name='guest/name']"))?.focus();

// On a phone, the keyboard would cover the other ways to add somebody.
add.addEventListener("toggle", () => {
  const isUntouched = document.activeElement === add.firstElementChild;
  if (add.open && isUntouched && matchMedia("(pointer: fine)").matches) focusGuestName();
});

// A click on a free desk of the plan chooses it for a walk-in.
document.addEventListener("click", ({ target }) => {
  const desk = target instanceof Element ? target.closest(".box")?.getAttribute("data-desk") : null;
  const option = desk && document.querySelector(`#walk-in option[value^="${desk} "]`);
  if (!(option instanceof HTMLOptionElement)) return;
  option.selected = true;
  add.open = true;
  focusGuestName();
});
