// The staff pages: an action keeps its place, a table follows its search while one types, and rows can be selected.

const PLACE = "mesto-place";
const PAUSE_MS = 150;

/** The scrolled elements of the page, each with its id. */
const scrollers = () => [...document.querySelectorAll("[data-keep-scroll]")];

/** Where the page's content begins. A message above it may push it down. */
const contentTop = () => scrollY + (document.querySelector("#main > :not(.toast)")?.getBoundingClientRect().top ?? 0);

document.addEventListener("submit", ({ target }) => {
  if (!(target instanceof HTMLFormElement) || target.method !== "post") return;
  const inner = scrollers().map(({ id, scrollLeft, scrollTop }) => [id, scrollLeft, scrollTop]);
  sessionStorage.setItem(PLACE, JSON.stringify({ path: location.pathname, top: scrollY, content: contentTop(), inner }));
});

function restorePlace() {
  /** @type {{ path: string, top: number, content: number, inner: [string, number, number][] } | null} */
  const place = JSON.parse(sessionStorage.getItem(PLACE) ?? "null");
  sessionStorage.removeItem(PLACE);
  const message = document.querySelector(".toast");
  if (!message) return;
  // A message that is there when the page loads is not read out, and Undo should be the next stop of the keyboard.
  message.setAttribute("tabindex", "-1");
  /** @type {HTMLElement} */ (message).focus({ preventScroll: true });
  if (place?.path !== location.pathname) return;
  if (place.top) scrollTo(0, place.top + contentTop() - place.content);
  for (const [id, left, top] of place.inner) document.getElementById(id)?.scrollTo(left, top);
}
restorePlace();

/**
 * Replaces the element that a filter names with that of the page for the filter's values.
 * @param {HTMLFormElement} form
 */
async function update(form) {
  const address = () => `${form.action}?${new URLSearchParams([...new FormData(form)].map(([name, value]) => [name, String(value)]).filter(([, value]) => value))}`;
  const [asked, id] = [address(), form.dataset.updates ?? ""];
  const text = await fetch(asked, { headers: { Accept: "text/html" } }).then((response) => response.text(), () => "");
  if (address() !== asked) return;
  const part = new DOMParser().parseFromString(text, "text/html").getElementById(id);
  // An error or the sign-in page is shown as a page of its own.
  if (!part) return location.assign(asked);
  document.getElementById(id)?.replaceWith(part);
  history.replaceState(null, "", asked);
  /** @type {HTMLElement} */ (document.getElementById("say")).textContent = part.querySelector(".pager span, .lead")?.textContent ?? "";
}

/** @param {HTMLInputElement} box */
function select(box) {
  const all = /** @type {HTMLInputElement} */ (box.form?.querySelector("[data-select-all]"));
  const rows = /** @type {HTMLInputElement[]} */ ([...(box.form?.querySelectorAll("tbody [type=checkbox]") ?? [])]);
  if (box === all) for (const row of rows) row.checked = all.checked;
  const count = rows.filter((row) => row.checked).length;
  all.checked = count === rows.length;
  all.indeterminate = count > 0 && !all.checked;
  const label = /** @type {HTMLElement | null} */ (box.form?.querySelector("[data-selected]"));
  if (label) label.textContent = `${label.dataset.selected}: ${count}`;
}

// Rooms are booked by the hour, so their allowance is in hours until somebody chooses otherwise.
document.addEventListener("change", ({ target }) => {
  if (!(target instanceof HTMLSelectElement)) return;
  const unit = target.form?.elements.namedItem(target.name.replace(/kinds$/, "unit"));
  if (target.name.endsWith("unit")) target.dataset.isChosen = "yes";
  else if (target.name.endsWith("kinds") && unit instanceof HTMLSelectElement && unit.closest("[data-is-new]") && !unit.dataset.isChosen) {
    unit.value = target.value === "room" ? "hours" : "days";
  }
});

// Escape closes a fold that lies over the page, unless a control inside has used the key.
document.addEventListener("keydown", (event) => {
  const popup = document.querySelector("details[data-popup][open]");
  if (event.key !== "Escape" || event.defaultPrevented || !popup || document.querySelector("dialog[open]")) return;
  popup.removeAttribute("open");
  popup.querySelector("summary")?.focus();
});

// Following the link that closes a message would load the page anew, and lose its place.
document.addEventListener("click", (event) => {
  const message = event.target instanceof Element ? event.target.closest(".toast .close")?.closest(".toast") : null;
  if (!message) return;
  event.preventDefault();
  message.remove();
  const address = new URL(location.href);
  for (const name of ["done", "waited"]) address.searchParams.delete(name);
  history.replaceState(history.state, "", address);
  document.getElementById("main")?.focus({ preventScroll: true });
});

let pause = 0;
document.addEventListener("input", ({ target }) => {
  if (!(target instanceof HTMLElement)) return;
  if (target instanceof HTMLInputElement && target.closest(".select")) select(target);
  const form = target.closest("form[data-updates]");
  if (!(form instanceof HTMLFormElement)) return;
  clearTimeout(pause);
  pause = setTimeout(() => update(form), PAUSE_MS);
});
