// Parts of a form that follow its fields: the end follows the start, and the node's answer replaces only what has changed, so that
// nobody's typing is interrupted.

/**
 * Replaces the elements with `data-part` by those of a newer page. Returns false if that page has other parts.
 * @param {Document} page
 */
export function replaceParts(page) {
  const [parts, newer] = [document, page].map((it) => [...it.querySelectorAll("#main [data-part]")]);
  if (!parts.length || String(parts.map(({ id }) => id)) !== String(newer.map(({ id }) => id))) return false;
  parts.forEach((part, number) => {
    const [next, focused] = [newer[number], document.activeElement];
    const names = (/** @type {Element} */ it) => String([...it.querySelectorAll("[name]")].map((field) => field.getAttribute("name")));
    const isTypedIn = part.contains(focused) && focused?.matches("textarea, input:not([type=checkbox], [type=radio])");
    if (part.isEqualNode(next) || ((isTypedIn || part.id === "sheet-details") && names(part) === names(next))) return;
    // A button stays, so that a press that began on it still counts.
    const [button, nextButton] = [part, next].map((it) => it.querySelector(":scope > button.main:last-child"));
    if (button && nextButton) {
      if (!button.isEqualNode(nextButton)) button.lastElementChild?.replaceWith(nextButton.lastElementChild ?? "");
      nextButton.remove();
      while (button.previousSibling) button.previousSibling.remove();
      return button.before(...next.childNodes);
    }
    const hadFocus = part.contains(focused);
    part.replaceWith(next);
    const same = [...next.querySelectorAll(`[name="${CSS.escape(focused?.getAttribute("name") ?? "")}"]`)];
    const field = same.find((it) => it.getAttribute("value") === focused?.getAttribute("value")) ?? same[0];
    if (hadFocus && field instanceof HTMLElement) field.focus({ preventScroll: true });
  });
  return true;
}

/**
 * Moves the end of a form's time by as much as its start has moved, as far as its choices reach.
 * @param {HTMLSelectElement} start
 */
export function followStart(start) {
  const end = start.form?.elements.namedItem("ends_at");
  if (!(end instanceof HTMLSelectElement)) return;
  const before = start.dataset.before ?? ([...start.options].find((it) => it.defaultSelected) ?? start.options[0]).value;
  const wanted = Date.parse(end.value) + Date.parse(start.value) - Date.parse(before);
  const later = [...end.options].filter(({ value }) => Date.parse(value) > Date.parse(start.value));
  const next = later.filter(({ value }) => Date.parse(value) <= wanted).pop() ?? later[0];
  if (next) end.value = next.value;
  start.dataset.before = start.value;
}
