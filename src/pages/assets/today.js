// Keeps the Today page live, and searches while one types.
import { live } from "./live.js";
import "./zoom.js";

/** @typedef {{ index: number, live: string, places: string }} Update */

const SEARCH_PAUSE_MS = 150;

const form = /** @type {HTMLFormElement} */ (document.getElementById("today-search"));

/** The page's parameters, with the search as it is typed. */
const query = () => new URLSearchParams([...new FormData(form)].map(([name, value]) => [name, String(value)]).filter(([, value]) => value));

/**
 * Replaces the lists and plans, and keeps the focus and the scroll positions.
 * @param {string} html
 */
function paintLists(html) {
  const part = document.getElementById("today-live");
  if (!part || part.querySelector("[data-sending]")) return;
  const focused = part.contains(document.activeElement) ? document.activeElement : null;
  const owner = focused?.closest("[id]");
  const selector = focused?.matches("a") ? `a[href="${CSS.escape(focused.getAttribute("href") ?? "")}"]` : "button";
  const plans = [...part.querySelectorAll("[data-keep-scroll]")].map(({ id, scrollLeft, scrollTop }) => ({ id, scrollLeft, scrollTop }));
  part.innerHTML = html;
  for (const { id, scrollLeft, scrollTop } of plans) document.getElementById(id)?.scrollTo(scrollLeft, scrollTop);
  const again = owner && document.getElementById(owner.id);
  const next = owner === focused ? again : (again?.querySelector(selector) ?? again?.querySelector("a"));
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

const ask = live(
  query,
  (/** @type {Update} */ update) => {
    paintLists(update.live);
    paintPlaces(update.places);
  },
);

let pause = 0;
form.addEventListener("input", () => {
  clearTimeout(pause);
  pause = setTimeout(() => {
    history.replaceState(null, "", `${location.pathname}?${query()}`);
    ask();
  }, SEARCH_PAUSE_MS);
});

// A click on a free desk of the plan chooses it for the walk-in.
document.addEventListener("click", ({ target }) => {
  const desk = target instanceof Element ? target.closest(".box")?.getAttribute("data-desk") : null;
  const option = desk && document.querySelector(`#walk-in option[value^="${desk} "]`);
  if (!(option instanceof HTMLOptionElement)) return;
  option.selected = true;
  /** @type {HTMLElement} */ (document.querySelector("#walk-in [name='guest/name']")).focus();
});
