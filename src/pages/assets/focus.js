// A choice that loads the same page anew, such as another floor or date, keeps the focus where it was made.

const STORAGE_KEY = "mesto-focus";

/** @typedef {{ path: string, selectors: string[] }} Choice */

/**
 * A selector for the elements that have this one's value of an attribute.
 * @param {Element | null} element
 * @param {string} name
 */
function like(element, name) {
  const value = element?.getAttribute(name);
  return value ? `[${name}="${CSS.escape(value)}"]` : ":not(*)";
}

/** @param {string[]} selectors Where the focus goes on the next page, the best first. */
function remember(selectors) {
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify({ path: location.pathname, selectors }));
  } catch {
    // Without storage, the focus starts at the top.
  }
}

/** The choice that has led to this page, if it was made on the same one. */
function takeChoice() {
  try {
    /** @type {Choice | null} */
    const choice = JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? "null");
    sessionStorage.removeItem(STORAGE_KEY);
    return choice?.path === location.pathname ? choice : null;
  } catch {
    return null;
  }
}

document.addEventListener("click", ({ target }) => {
  const link = target instanceof Element ? target.closest("#main :is(nav a, a.step)") : null;
  if (link) remember([`a${like(link, "aria-label")}`, `nav${like(link.closest("nav"), "aria-label")} [aria-current]`]);
});

document.addEventListener("submit", ({ target }) => {
  if (!(target instanceof Element) || !target.matches("#main form[method=get]")) return;

  const form = `form[method=get]${like(target, target.hasAttribute("id") ? "id" : "action")}`;
  remember([`${form} :not([type=hidden], button)${like(document.activeElement, "name")}`, `${form} button`]);
});

// A row that is opened to type one value puts the cursor there. It opens only after its click.
document.addEventListener("click", ({ target }) => {
  const row = target instanceof Element ? target.closest("details:not([open]) > summary")?.parentElement : null;
  const field = row?.querySelector("[data-first]");
  if (field instanceof HTMLElement) setTimeout(() => field.focus());
});

const selectors = takeChoice()?.selectors ?? [];
const chosen = selectors.map((selector) => document.querySelector(`#main ${selector}`)).find(Boolean);

// A message about an action comes first. A menu is closed again, so its button takes the focus.
if (chosen && !document.querySelector("#main [autofocus]")) {
  const control = chosen.closest("details:not([open])")?.querySelector("summary") ?? chosen;
  if (control instanceof HTMLElement) control.focus({ preventScroll: Boolean(location.hash) });
}
