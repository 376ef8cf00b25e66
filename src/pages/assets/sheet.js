// Keeps the booking sheet true while it is filled in, and sends it.
//
// After each change the node renders the sheet again. Until that has arrived, the sheet lacks `data-current`, and the style hides
// every word that names the result. So the button never promises other than what the fields hold.
import { commitTyped, enhanceChips, typingField } from "./chips.js";
import { isControl, morph, stateOf } from "./morph.js";
import { answer, fieldsOf, say, showPage, words } from "./send.js";

/** @typedef {HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement} Control */
/**
 * @typedef {object} Listener
 * @property {(isByVisitor: boolean) => void} changed the values have changed
 * @property {(url: URL, page: Document) => void} done the sheet was accepted, and leads to this page
 */

/** The longest that an answer waits for the end of a press. */
const PRESS_MS = 1000;

/**
 * The sheet in a page, with the labels that only a script can keep true.
 * @param {Document} page
 */
export function sheetIn(page) {
  const form = page.getElementById("sheet");
  if (!(form instanceof HTMLFormElement)) return null;

  for (const option of form.querySelectorAll("option[data-exact]")) option.textContent = option.getAttribute("data-exact");
  return form;
}

/**
 * The page in a response; an empty one if there is none, or it broke off.
 * @param {Response | null} response
 */
export async function pageOf(response) {
  const text = await response?.text().catch(() => "");
  return new DOMParser().parseFromString(text ?? "", "text/html");
}

/**
 * Whether a field that decides the result differs from what the node has rendered.
 * @param {Element} field
 */
function isChanged(field) {
  if (field instanceof HTMLSelectElement) {
    const shown = [...field.options].find((option) => option.defaultSelected) ?? field.options[0];
    return field.value !== (shown?.value ?? "");
  }
  if (!(field instanceof HTMLInputElement)) return false;
  if (field.type === "checkbox") return field.checked !== field.defaultChecked;
  return (field.type === "date" || field.name === "user" || field.name === "agreed_amount") && field.value !== field.defaultValue;
}

/** @type {Promise<unknown>} */
let pressEnded = Promise.resolve();
// An answer that moved a button between press and release would lose the click.
addEventListener("pointerdown", () => {
  pressEnded = new Promise((resolve) => {
    for (const end of ["pointerup", "pointercancel"]) addEventListener(end, () => setTimeout(resolve), { once: true });
    setTimeout(resolve, PRESS_MS);
  });
});

/**
 * Moves the focus to the reason why a sheet has come back.
 * @param {HTMLFormElement} form
 */
export function focusReason(form) {
  const reason = form.querySelector("[aria-invalid]") ?? form.querySelector("[role=alert], .skipped, #uses");
  if (!(reason instanceof HTMLElement)) return;

  reason.closest("details")?.setAttribute("open", "");
  if (!isControl(reason)) reason.tabIndex = -1;
  reason.focus();
}

/**
 * The present state of each control.
 * @param {HTMLFormElement} form
 */
export const snapshot = (form) => new Map([...form.elements].filter(isControl).map((control) => [control, stateOf(control)]));

/**
 * Takes over a sheet. Returns the function that shows a newer version of it.
 * @param {HTMLFormElement} form
 * @param {Listener} listener
 */
export function enhance(form, listener) {
  /** Counts the requests. Only the answer to the newest is shown. */
  let round = 0;
  let isSending = false;
  let isUpdating = false;

  const mark = () => form.toggleAttribute("data-current", ![...form.elements].some(isChanged));

  /**
   * @param {HTMLFormElement} next
   * @param {Map<Control, string>} [sent] the values that were sent; those that have changed since then stay
   */
  function update(next, sent = new Map()) {
    const typing = typingField(form);
    const nextTyping = typingField(next);
    // Text that did not become chips comes back, in front of what is being typed.
    if (typing && nextTyping) nextTyping.value = [nextTyping.value, typing.value].filter(Boolean).join("\n");

    isUpdating = true;
    morph(form, next, (control) => control !== typing && sent.has(control) && sent.get(control) !== stateOf(control));
    isUpdating = false;
    mark();
    listener.changed(false);
  }

  async function refresh() {
    if (isSending) return;
    const own = ++round;
    const typing = typingField(form);
    if (typing !== document.activeElement) commitTyped(form);

    const body = fieldsOf(form);
    if (typing) body.set(typing.name, "");
    body.set("apply", "yes");
    const sent = snapshot(form);
    form.setAttribute("aria-busy", "true");
    const { response } = await answer(form, body);
    const next = sheetIn(await pageOf(response));
    await pressEnded;
    if (own !== round) return;

    // Without an answer the fields still hold, and the button says only its verb.
    form.removeAttribute("aria-busy");
    say("");
    if (next) update(next, sent);
  }

  /** @param {HTMLElement | null} button */
  async function send(button) {
    round += 1;
    isSending = true;
    commitTyped(form);
    const body = fieldsOf(form, button);
    const sent = snapshot(form);
    form.setAttribute("aria-busy", "true");
    button?.setAttribute("aria-busy", "true");

    const { response, again } = await answer(form, body);
    const page = await pageOf(response);
    say("");
    if (response?.redirected) {
      const url = new URL(response.url);
      if (again && url.searchParams.has("done")) url.searchParams.set("waited", "1");
      return listener.done(url, page);
    }

    isSending = false;
    form.removeAttribute("aria-busy");
    button?.removeAttribute("aria-busy");
    const next = sheetIn(page);
    if (next) {
      update(next, sent);
      focusReason(form);
    } else if (page.getElementById("kept-input")) {
      showPage(page);
    } else {
      // The sheet stays, with all that it holds.
      const reason = [...page.querySelectorAll("#main h1, #main .lead")].map((line) => line.textContent).join(". ");
      say(reason || words["gave-up"], 0);
    }
  }

  /**
   * Does what a button with `apply` asks of the node, so that a later change cannot overtake it.
   * @param {string} value such as `desk:ID`
   */
  function applyButton(value) {
    const [, name, wanted] = /^(\w+):(.+)$/.exec(value) ?? [];
    const field = form.elements.namedItem(name ?? "");
    if (field instanceof HTMLSelectElement) {
      field.value = wanted;
      field.focus();
    }
    changed();
  }

  function changed() {
    // A field that is removed loses the focus, and the form is incomplete at that moment.
    if (isUpdating) return queueMicrotask(changed);
    mark();
    listener.changed(true);
    refresh();
  }

  form.addEventListener("submit", (event) => {
    event.preventDefault();
    const button = event.submitter;
    if (button instanceof HTMLButtonElement && button.name === "apply") applyButton(button.value);
    else if (!isSending) send(button);
  });
  form.addEventListener("input", () => {
    mark();
    listener.changed(true);
  });
  form.addEventListener("change", ({ target }) => {
    // A date that is being typed passes through years such as 0002.
    const isDate = target instanceof HTMLInputElement && target.type === "date";
    const isCleared = isDate && !target.required && target.value === "";
    const isIncomplete = isDate && !isCleared && !/^[1-9]/.test(target.value);
    if (target === typingField(form) || isIncomplete) return;
    // The answer may have no field for people, as for a desk.
    if (target instanceof HTMLSelectElement) commitTyped(form);
    changed();
  });
  // What a press unfolds would otherwise lie behind the footer.
  form.addEventListener("click", ({ target }) => {
    const fold = target instanceof Element ? target.closest(".sheet-fold > summary")?.parentElement : null;
    if (fold) requestAnimationFrame(() => fold.scrollIntoView({ block: "nearest" }));
  });
  const foot = form.querySelector(".sheet-foot");
  if (foot) new ResizeObserver(() => document.documentElement.style.setProperty("--above-foot", `${foot.clientHeight + 8}px`)).observe(foot);
  enhanceChips(form, changed);

  // A browser may put values back into a page after its scripts have run.
  addEventListener("pageshow", () => setTimeout(mark));
  form.setAttribute("data-enhanced", "");
  mark();
  return update;
}
