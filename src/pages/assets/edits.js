// What is typed into one form outlasts the sending of another, on every page.
//
// When a form is sent, the edits in the page's other forms go into the tab's storage. The next page that has those fields puts
// them back, and says that they are not saved. Passwords, one-time codes and consents are never stored.

/** @typedef {HTMLInputElement | HTMLSelectElement} Control */
/** @typedef {{ page: string, state: string, keys: string[] }} Edit */

const STORAGE_KEY = "mesto-edits";
const MAX_EDITS = 500;
const CONTROLS = "#main form[method=post] :is(input, select, textarea)[name]";
/** The planner keeps its choice in the address, and the selected rows of a table are no edit. */
const NOT_KEPT = `[type=hidden], [type=password], [type=file], [readonly], [name*=secret], [autocomplete=one-time-code],
  [type=checkbox][required], .select input, #planner *, dialog *`;

/** The id of the signed-in user, or an empty text. Nobody else gets their edits. */
const user = document.body.dataset.user ?? "";

/** @type {Edit[]} */
let edits = [];

/** @param {Edit[]} all */
function store(all) {
  edits = all.slice(-MAX_EDITS);
  try {
    if (edits.length) sessionStorage.setItem(STORAGE_KEY, JSON.stringify({ user, edits }));
    else sessionStorage.removeItem(STORAGE_KEY);
  } catch {
    // The browser stores nothing for this site. The edits then last until the page is left.
  }
}

try {
  /** @type {{ user: string, edits: Edit[] } | null} */
  const stored = JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? "null");
  store(stored?.user === user ? stored.edits : []);
} catch {
  // As above.
}

/**
 * @param {Control} control
 * @returns {control is HTMLInputElement & { type: "checkbox" | "radio" }}
 */
const isTickable = (control) => ["checkbox", "radio"].includes(control.type);

/** @param {HTMLOptionElement[]} options */
const valuesOf = (options) => options.map(({ value }) => value).join("\n");

/** @param {Control} control */
function stateOf(control) {
  if (control instanceof HTMLSelectElement) return valuesOf([...control.selectedOptions]);
  return isTickable(control) ? String(control.checked) : control.value;
}

/**
 * The state with which the node has rendered a control.
 * @param {Control} control
 */
function renderedStateOf(control) {
  if (!(control instanceof HTMLSelectElement)) return isTickable(control) ? String(control.defaultChecked) : control.defaultValue;

  const options = [...control.options];
  const selected = options.filter((option) => option.defaultSelected);
  return valuesOf(selected.length || control.multiple ? selected : options.slice(0, 1));
}

/**
 * @param {Control} control
 * @param {string} state
 */
function setState(control, state) {
  if (control instanceof HTMLSelectElement) {
    const values = state.split("\n");
    const isOffered = [...control.options].some(({ value }) => values.includes(value));
    if (isOffered || control.multiple) for (const option of control.options) option.selected = values.includes(option.value);
  } else if (isTickable(control)) {
    control.checked = state === "true";
  } else {
    control.value = state;
  }
}

/** @param {Control} control */
const isEdited = (control) => stateOf(control) !== renderedStateOf(control);

/**
 * The controls whose edits are kept, each with the keys by which the next page knows it.
 *
 * A control is known by its form's action and its name. The rows of a list may share both, so a second key adds the saved values
 * of its form, and its position among those of its name.
 */
function keptControls() {
  const all = /** @type {Control[]} */ ([...document.querySelectorAll(CONTROLS)]).filter((control) => !control.matches(NOT_KEPT));

  /** @type {Map<HTMLFormElement | null, string>} */
  const savedValues = new Map();
  for (const control of all.filter((one) => !isTickable(one))) {
    savedValues.set(control.form, `${savedValues.get(control.form) ?? ""} ${renderedStateOf(control).slice(0, 40)}`);
  }

  /** @type {Map<string, number>} */
  const counts = new Map();
  /** @param {string} key */
  const count = (key) => counts.set(key, (counts.get(key) ?? 0) + 1).get(key);

  const named = all.map((control) => {
    const { form, name, value } = control;
    const key = [form?.getAttribute("action"), form?.dataset.part, name, isTickable(control) ? value : ""].join(" ");
    const keyOfRow = `${key} |${savedValues.get(form) ?? ""}`;
    count(key);
    return { control, key, exactKey: `${keyOfRow} ${String(count(keyOfRow))}` };
  });
  return named.map(({ control, key, exactKey }) => ({ control, keys: counts.get(key) === 1 ? [key, exactKey] : [exactKey] }));
}

/**
 * The path of the page that a control is on. A page that answers a form has that form's address, so the address cannot tell.
 * @param {Control} control
 */
const pageOf = ({ form }) => form?.querySelector("[name=page]")?.getAttribute("value")?.split("?")[0] ?? location.pathname;

/**
 * @param {Edit} edit
 * @param {string[]} keys
 */
const hasKey = (edit, keys) => edit.keys.some((key) => keys.includes(key));

/** @param {SubmitEvent} event */
function keepEdits({ target }) {
  let all = edits;
  for (const { control, keys } of keptControls()) {
    const page = pageOf(control);
    all = all.filter((edit) => edit.page !== page || !hasKey(edit, keys));
    if (control.form !== target && isEdited(control)) all.push({ page, state: stateOf(control), keys });
  }
  store(all);
}

/**
 * The page says "Saved" of another form, so a kept edit must say that it is not.
 * @param {Control} control
 */
function markUnsaved(control) {
  const holder = control.closest(".field") ?? (control.closest("label") ?? control).parentElement;
  if (holder?.querySelector(":scope > .unsaved")) return;

  /** @type {{ unsaved: string }} */
  const words = JSON.parse(document.body.dataset.words ?? "{}");
  const remark = document.createElement("p");
  remark.className = "wrong unsaved";
  remark.textContent = words.unsaved;
  holder?.append(remark);
}

/** Puts the kept edits back into the fields that this page has. The others wait for their page. */
export function restoreEdits() {
  if (!edits.length) return;

  // A form may lead to another page with the same fields, such as that of the plan which it has saved.
  const followsSaving = Boolean(document.querySelector("#main .toast"));
  for (const { control, keys } of keptControls()) {
    const edit = edits.find((one) => hasKey(one, keys) && (followsSaving || one.page === pageOf(control)));
    if (!edit) continue;

    store(edits.filter((other) => other !== edit));
    setState(control, edit.state);
    if (!isEdited(control)) continue;

    // A visitor's forms sign in or ask for something, and save nothing.
    if (user) markUnsaved(control);
    for (let fold = control.closest("details"); fold; fold = fold.parentElement?.closest("details") ?? null) fold.open = true;
    // `fresh.js` reloads no page into which somebody has typed.
    control.dispatchEvent(new Event("input", { bubbles: true }));
  }
}

document.addEventListener("submit", keepEdits);
