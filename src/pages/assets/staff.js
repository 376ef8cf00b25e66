// The staff pages: an action keeps its place, a table follows its search while one types, and rows can be selected.

const PLACE = "mesto-place";
const PAUSE_MS = 150;

/** The scrolled elements of the page, each with its id. */
const scrollers = () => [...document.querySelectorAll("[data-keep-scroll]")];

/** The fields whose text outlasts the sending of another form. */
const keptFields = () => /** @type {HTMLInputElement[]} */ ([...document.querySelectorAll("[data-keep-place] input:not([type=hidden])")]);

document.addEventListener("submit", ({ target }) => {
  if (!(target instanceof HTMLFormElement) || target.method !== "post") return;
  const inner = scrollers().map(({ id, scrollLeft, scrollTop }) => [id, scrollLeft, scrollTop]);
  const typed = keptFields().filter(({ form }) => form !== target).map(({ name, value }) => [name, value]);
  sessionStorage.setItem(PLACE, JSON.stringify({ path: location.pathname, top: scrollY, inner, typed }));
});

function restorePlace() {
  /** @type {{ path: string, top: number, inner: [string, number, number][], typed: [string, string][] } | null} */
  const place = JSON.parse(sessionStorage.getItem(PLACE) ?? "null");
  sessionStorage.removeItem(PLACE);
  const message = document.querySelector(".toast");
  if (!message) return;
  // A message that is there when the page loads is not read out, and Undo should be the next stop of the keyboard.
  message.setAttribute("tabindex", "-1");
  /** @type {HTMLElement} */ (message).focus({ preventScroll: true });
  if (place?.path !== location.pathname) return;
  for (const field of keptFields()) field.value ||= new Map(place.typed).get(field.name) ?? "";
  scrollTo(0, place.top);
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

let pause = 0;
document.addEventListener("input", ({ target }) => {
  if (!(target instanceof HTMLElement)) return;
  if (target instanceof HTMLInputElement && target.closest(".select")) select(target);
  const form = target.closest("form[data-updates]");
  if (!(form instanceof HTMLFormElement)) return;
  clearTimeout(pause);
  pause = setTimeout(() => update(form), PAUSE_MS);
});
