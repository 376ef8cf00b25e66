// Makes an element like its newer version and keeps its nodes, so that the focus, the caret, an open list and a press that has
// begun all stay.

/** Attributes that scripts and the visitor set, and that the newer version knows nothing of. */
const OWN_ATTRIBUTES = [
  "open",
  "role",
  "aria-autocomplete",
  "aria-controls",
  "aria-expanded",
  "aria-activedescendant",
  "aria-busy",
  "data-enhanced",
];

/** @typedef {HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement} Control */

/**
 * @param {Node} node
 * @returns {node is Control}
 */
export const isControl = (node) =>
  node instanceof HTMLInputElement || node instanceof HTMLSelectElement || node instanceof HTMLTextAreaElement;

/**
 * @param {Node} node
 * @returns {node is HTMLInputElement}
 */
const isTickable = (node) => node instanceof HTMLInputElement && ["checkbox", "radio"].includes(node.type);

/**
 * The value that a control shows, or whether it is ticked.
 * @param {Control} control
 */
export const stateOf = (control) => (isTickable(control) ? String(control.checked) : control.value);

/**
 * Two nodes with the same key stand for the same thing.
 * @param {Node} node
 */
function keyOf(node) {
  if (!(node instanceof Element)) return node.nodeName;

  const named = node.classList.contains("field") ? node.querySelector("[name]") : node;
  const value = node.matches("option, button, [type=checkbox], [type=radio]") ? node.getAttribute("value") : "";
  // A field has an id only while it has an error.
  const id = isControl(node) ? "" : node.getAttribute("id");
  return [node.nodeName, id, node.classList[0], named?.getAttribute("name"), value].join(" ");
}

/**
 * @param {Element} old
 * @param {Element} next
 */
function morphAttributes(old, next) {
  for (const name of old.getAttributeNames()) {
    if (!next.hasAttribute(name) && !OWN_ATTRIBUTES.includes(name)) old.removeAttribute(name);
  }
  for (const { name, value } of next.attributes) {
    if (old.getAttribute(name) !== value && name !== "autofocus") old.setAttribute(name, value);
  }
}

/**
 * @param {Element} old
 * @param {Element} next
 * @param {(control: Control) => boolean} isKept
 */
function morphChildren(old, next, isKept) {
  // A script has added those with `data-own`.
  const left = [...old.childNodes].filter((node) => !(node instanceof Element && node.hasAttribute("data-own")));
  const keys = left.map(keyOf);

  let position = 0;
  for (const child of [...next.childNodes]) {
    const found = keys.indexOf(keyOf(child), position);
    if (found < 0) {
      old.insertBefore(child, left[position] ?? null);
      continue;
    }

    for (const gone of left.slice(position, found)) gone.remove();
    position = found + 1;
    const same = left[found];
    if (same instanceof Element && child instanceof Element) morph(same, child, isKept);
    else if (same.nodeValue !== child.nodeValue) same.nodeValue = child.nodeValue;
  }
  for (const gone of left.slice(position)) gone.remove();
}

/**
 * Changes `old` to match `next`, whose nodes it may take.
 * @param {Element} old
 * @param {Element} next
 * @param {(control: Control) => boolean} [isKept] whether a control keeps its present value
 */
export function morph(old, next, isKept = () => false) {
  const state = isControl(old) && isControl(next) ? stateOf(isKept(old) ? old : next) : null;

  morphAttributes(old, next);
  morphChildren(old, next, isKept);

  if (state === null || !isControl(old) || stateOf(old) === state) return;
  if (isTickable(old)) old.checked = state === "true";
  else old.value = state;
}
