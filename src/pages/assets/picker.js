// Suggests people under a field with `data-picker`, as a combobox. The field works as a plain one until this has loaded.

/** @typedef {{ id: string, name: string, email: string | null, value: string, line: string }} Person */

const PAUSE_MS = 120;
let pickers = 0;

/**
 * @param {Person} person
 * @param {string} id
 */
function optionOf(person, id) {
  const option = Object.assign(document.createElement("li"), { id, role: "option" });
  option.append(Object.assign(document.createElement("strong"), { textContent: person.name }));
  if (person.email && person.email !== person.name) {
    option.append(" ", Object.assign(document.createElement("span"), { textContent: person.email }));
  }
  return option;
}

/** @param {HTMLInputElement} input */
export function enhance(input) {
  if (input.role === "combobox") return;
  const list = Object.assign(document.createElement("ul"), { id: `picker-${++pickers}`, role: "listbox", hidden: true });
  list.ariaLabel = input.labels?.[0]?.textContent ?? "";
  input.closest("label")?.after(list);
  Object.assign(input, { role: "combobox", ariaAutoComplete: "list", ariaExpanded: "false" });
  input.setAttribute("aria-controls", list.id);
  /** @type {Person[]} */
  let people = [];
  let active = -1;
  let timer = 0;
  /** The list that this picker adds people to, if it is not for one person. */
  const lines = input.form?.querySelector(/** @type {"textarea"} */ (`textarea[name="${input.closest("[data-adds-to]")?.getAttribute("data-adds-to")}"]`));

  /** @param {number} number */
  function activate(number) {
    active = number;
    [...list.children].forEach((option, own) => (option.ariaSelected = String(own === number)));
    if (number < 0) input.removeAttribute("aria-activedescendant");
    else input.setAttribute("aria-activedescendant", list.children[number].id);
  }

  /** @param {boolean} isOpen */
  function open(isOpen) {
    list.hidden = !isOpen;
    input.ariaExpanded = String(isOpen);
    activate(-1);
  }

  /** @param {Person} person */
  function choose(person) {
    const path = input.form?.dataset.open;
    if (path) return location.assign(path + person.id);
    if (lines) return add(person.line);
    input.value = person.value;
    open(false);
    input.dispatchEvent(new Event("change", { bubbles: true }));
  }

  /** @param {string} text */
  function add(text) {
    if (lines) lines.value = [lines.value.trim(), text.trim()].filter(Boolean).join("\n");
    input.value = "";
    open(false);
  }

  input.addEventListener("paste", (event) => {
    const text = event.clipboardData?.getData("text") ?? "";
    if (!lines || !/[@\n;]/.test(text)) return;
    event.preventDefault();
    add(input.value + text);
  });

  async function suggest() {
    const typed = input.value;
    const response = await fetch(`/people.json?${new URLSearchParams({ q: typed })}`).catch(() => null);
    /** @type {Person[] | null} */
    const found = response?.ok ? await response.json().catch(() => null) : null;
    if (!found || input.value !== typed || document.activeElement !== input) return;
    people = found;
    const nobody = Object.assign(document.createElement("li"), { role: "option", ariaDisabled: "true", textContent: input.dataset.picker });
    list.replaceChildren(...(people.length ? people.map((person, number) => optionOf(person, `${list.id}-${number}`)) : [nobody]));
    // An address needs no suggestion, and may be that of somebody who cannot be found.
    open(people.length > 0 || (typed.trim() !== "" && !typed.includes("@")));
  }

  input.addEventListener("input", () => {
    clearTimeout(timer);
    activate(-1);
    timer = setTimeout(suggest, PAUSE_MS);
  });
  input.addEventListener("keydown", (event) => {
    if (lines && event.key === "Enter" && (list.hidden || active < 0) && input.value.trim()) {
      event.preventDefault();
      return add(!list.hidden && people.length === 1 && !input.value.includes("@") ? people[0].line : input.value);
    }
    if (list.hidden) return;
    const step = { ArrowDown: 1, ArrowUp: people.length - 1 }[event.key];
    if (step !== undefined && people.length) activate(active < 0 && event.key === "ArrowUp" ? step : (active + step) % people.length);
    else if (event.key === "Enter" && active >= 0) choose(people[active]);
    else if (event.key === "Escape") open(false);
    else return;
    event.preventDefault();
  });
  input.addEventListener("blur", () => open(false));
  // The field keeps the focus, or the list would close before the click.
  list.addEventListener("mousedown", (event) => event.preventDefault());
  list.addEventListener("click", ({ target }) => {
    const person = people[[...list.children].findIndex((option) => option.contains(/** @type {Node} */ (target)))];
    if (person) choose(person);
  });
  if (input.value !== input.defaultValue) suggest();
}
