// Suggests people under a field with `data-picker`, as a combobox. The field works as a plain one until this has loaded.
//
// A field for one person takes the chosen one as its value. A field with `data-typing` belongs to a list of people, and announces
// the choice with the event `picked`. With `data-source` the people come from that address, and may fill in other fields of the form.
// Choosing a person who has a `path` opens that page.

/** @typedef {{ id: string, name: string, email: string | null, value: string, chip: string, note?: string, path?: string, fields?: Record<string, string> }} Person */

const PAUSE_MS = 120;
let pickers = 0;

/**
 * @param {string} tag
 * @param {Record<string, string>} attributes
 * @param {...(Node | string)} children
 */
function element(tag, attributes, ...children) {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  made.append(...children);
  return made;
}

/**
 * @param {Person} person
 * @param {string} id
 */
function optionOf(person, id) {
  const option = element("li", { id, role: "option" }, element("strong", {}, person.name));
  if (person.email && person.email !== person.name) option.append(" ", element("span", {}, person.email));
  if (person.note) option.append(" ", element("span", {}, `· ${person.note}`));
  return option;
}

/** @param {HTMLInputElement | HTMLTextAreaElement} input */
export function enhance(input) {
  if (input.hasAttribute("aria-controls")) return;
  const isList = input.hasAttribute("data-typing");
  const label = input.labels?.[0]?.querySelector("span")?.textContent ?? "";
  const list = element("ul", { id: `picker-${++pickers}`, role: "listbox", hidden: "", "aria-label": label, "data-own": "" });
  input.closest("label")?.after(list);
  input.setAttribute("aria-autocomplete", "list");
  input.setAttribute("aria-controls", list.id);
  // A text area may not be a combobox.
  if (!isList) input.setAttribute("role", "combobox");

  /** @type {Person[]} */
  let people = [];
  let suggestedFor = "";
  let active = -1;
  let timer = 0;

  /** @param {number} number */
  function activate(number) {
    active = number;
    [...list.children].forEach((option, own) => option.setAttribute("aria-selected", String(own === number)));
    if (number < 0) input.removeAttribute("aria-activedescendant");
    else input.setAttribute("aria-activedescendant", list.children[number].id);
  }

  /** @param {boolean} isOpen */
  function open(isOpen) {
    list.hidden = !isOpen;
    if (!isList) input.setAttribute("aria-expanded", String(isOpen));
    activate(-1);
    if (isOpen && isList) list.scrollIntoView({ block: "nearest" });
  }

  /** @param {Person} person */
  function choose(person) {
    if (person.path) return location.assign(person.path);

    input.value = isList ? "" : person.value;
    for (const [name, value] of Object.entries(person.fields ?? {})) {
      const field = input.form?.elements.namedItem(name);
      if (field instanceof HTMLInputElement) field.value = value;
    }
    open(false);
    input.dispatchEvent(new CustomEvent(isList ? "picked" : "change", { bubbles: true, detail: person }));
  }

  async function suggest() {
    const typed = input.value;
    // A sheet's field suggests only for some of its choices.
    if (!typed.trim() || !input.hasAttribute("data-picker")) return open(false);
    const source = input.dataset.source ?? "/people.json";
    const response = await fetch(`${source}?${new URLSearchParams({ q: typed })}`).catch(() => null);
    /** @type {Person[] | null} */
    const found = response?.ok ? await response.json().catch(() => null) : null;
    if (!found || input.value !== typed || document.activeElement !== input) return;

    people = found;
    suggestedFor = typed;
    const nobody = element("li", { role: "option", "aria-disabled": "true" }, input.dataset.picker ?? "");
    list.replaceChildren(...(people.length ? people.map((person, number) => optionOf(person, `${list.id}-${number}`)) : [nobody]));
    // An address needs no suggestion, and may be that of somebody who cannot be found.
    open(people.length > 0 || !typed.includes("@"));
  }

  /** @param {KeyboardEvent} event */
  function onKey(event) {
    if (list.hidden || event.isComposing) return;
    const step = { ArrowDown: 1, ArrowUp: people.length - 1 }[event.key];
    const isCurrent = isList && suggestedFor === input.value && !input.value.includes("@");
    const isOnlyMatch = isCurrent && people.length === 1;

    if (step !== undefined && people.length) activate(active < 0 && event.key === "ArrowUp" ? step : (active + step) % people.length);
    else if (event.key === "Enter" && (active >= 0 || isOnlyMatch)) choose(people[Math.max(active, 0)]);
    // Of several matches, the first is only marked: it may be the wrong person.
    else if (event.key === "Enter" && isCurrent && people.length > 1) activate(0);
    else if (event.key === "Escape") open(false);
    else return;
    event.preventDefault();
  }

  input.addEventListener("keydown", /** @type {EventListener} */ (onKey));
  input.addEventListener("input", () => {
    clearTimeout(timer);
    activate(-1);
    if (input.value) timer = setTimeout(suggest, PAUSE_MS);
    else open(false);
  });
  input.addEventListener("blur", () => open(false));
  // The field keeps the focus, or the list would close before the click.
  list.addEventListener("mousedown", (event) => event.preventDefault());
  list.addEventListener("click", ({ target }) => {
    const person = people[[...list.children].findIndex((option) => option.contains(/** @type {Node} */ (target)))];
    if (person) choose(person);
  });

  open(false);
  if (input.value !== input.defaultValue) suggest();
}
