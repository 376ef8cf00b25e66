// The sheet's people: turns text into chips when it is complete, and removes chips. The node decides whom a text names, so a new
// chip is provisional until the next answer.

/**
 * The field in which people are typed.
 * @param {Element} form
 */
export const typingField = (form) => /** @type {HTMLTextAreaElement | null} */ (form.querySelector("[data-typing]"));

/**
 * @param {HTMLFormElement} form
 * @param {string} name the field that is sent for it
 * @param {string} value
 * @param {string} label
 */
function addChip(form, name, value, label) {
  const chip = Object.assign(document.createElement("li"), { className: "person-chip provisional" });
  const field = Object.assign(document.createElement("input"), { type: "hidden", name, value });
  chip.append(field, Object.assign(document.createElement("span"), { className: "user-text", textContent: label }));
  form.querySelector(".people-chips")?.append(chip);
}

/**
 * Makes the typed text a provisional chip. Returns whether there was any.
 * @param {HTMLFormElement} form
 */
export function commitTyped(form) {
  const field = typingField(form);
  const text = field?.value.trim();
  if (!field || !text) return false;

  addChip(form, "colleague", text, text);
  field.value = "";
  field.dispatchEvent(new Event("input", { bubbles: true }));
  return true;
}

/**
 * Whether a key ends the person who is being typed. A comma may lie within a name, so it does only after an address.
 * @param {KeyboardEvent} event
 * @param {string} text
 */
const endsPerson = ({ key }, text) => key === "Enter" || key === ";" || (key === "," && /@\S+\.\S+$/.test(text));

/**
 * @param {HTMLFormElement} form
 * @param {() => void} changed is called when the list has changed
 */
export function enhanceChips(form, changed) {
  const commit = () => commitTyped(form) && changed();
  /** @param {Event} event */
  const fieldOf = (event) => (event.target === typingField(form) ? typingField(form) : null);

  form.addEventListener("picked", (event) => {
    const { chip, name } = /** @type {CustomEvent<{ chip: string, name: string }>} */ (event).detail;
    addChip(form, "person", chip, name);
    changed();
  });

  form.addEventListener("keydown", (event) => {
    const field = fieldOf(event);
    if (!field || event.defaultPrevented || event.isComposing) return;

    const last = form.querySelector(".person-chip:last-child button");
    if (endsPerson(event, field.value)) commit();
    else if (event.key === "Backspace" && !field.value && last instanceof HTMLElement) last.focus();
    else return;
    event.preventDefault();
  });

  form.addEventListener("input", (event) => {
    const text = fieldOf(event)?.value ?? "";
    const isPasted = /** @type {InputEvent} */ (event).inputType === "insertFromPaste";
    // The keyboards of some phones send no key for Enter, only the line break.
    if (text.includes("\n") || (isPasted && /[@;,]/.test(text))) commit();
  });

  form.addEventListener("focusout", (event) => {
    // Somebody who has only gone to another window, to look an address up, is still typing.
    if (fieldOf(event) && document.hasFocus()) commit();
  });

  form.addEventListener("click", (event) => {
    const target = /** @type {Element} */ (event.target);
    const chip = /** @type {HTMLElement | null} */ (target.closest(".person-chip"));
    const field = typingField(form);
    if (target.matches(".people-box, .people-chips")) field?.focus();

    // A click on somebody without an address brings the name back, to be completed.
    const isRemoval = target.closest("button") !== null;
    if (!chip || !field || !(isRemoval || chip.dataset.text)) return;
    event.preventDefault();
    chip.remove();
    field.focus();
    if (!isRemoval) field.value = `${chip.dataset.text} `;
    changed();
  });
}
