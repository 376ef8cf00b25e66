// Shows the booking sheet as a dialog over the calendar or the plan, and brings a sheet back after Back, Forward or a reload.
//
// An open dialog is an entry of the history with the address of the page below it. Two events on `document` let that page follow:
// `sheet-shown` has the sheet, or null once it is closed; `sheet-booked` has the page's new version, and a page that takes that in
// cancels the event, so that it is not loaded again.
import { dropDraft, findDraft, newDraftId, saveDraft } from "./drafts.js";
import { fetchWithin } from "./request.js";
import { answer, fieldsOf, say, words } from "./send.js";
import { enhance, focusReason, pageOf, sheetIn, snapshot } from "./sheet.js";

/** @typedef {{ id: string, action: string, body: string, isEdited: boolean }} Draft */

const SHEET_PATH = /^\/((admin\/)?spaces\/[^/]+\/(book|again|guest|for-team)|bookings\/[^/]+\/edit)$/;
const LOAD_MS = 20000;
/** The longest that a new sheet waits for the history to leave the entry of the last one. */
const BACK_MS = 2000;
const hasDialogs = typeof HTMLDialogElement === "function";

/** @type {HTMLDialogElement | null} */
let dialog = null;
/** Counts the attempts to open a sheet. Only the newest one opens. */
let opening = 0;
/** @type {Promise<unknown>} */
let wentBack = Promise.resolve();

/** @returns {string | undefined} */
const currentDraftId = () => history.state?.sheet;

/** @param {HTMLFormElement | null} form */
const announce = (form) => document.dispatchEvent(new CustomEvent("sheet-shown", { detail: form }));

/**
 * Takes over a sheet, and keeps its values as a draft.
 * @param {HTMLFormElement} form
 * @param {Pick<Draft, "id" | "isEdited">} draft
 * @param {(url: URL, page: Document) => void} leave
 */
function watch(form, { id, isEdited }, leave) {
  let isDone = false;

  /** @param {boolean} isByVisitor */
  function changed(isByVisitor) {
    if (isDone || !form.isConnected) return;
    isEdited ||= isByVisitor;
    saveDraft({ id, action: form.getAttribute("action") ?? "", body: String(fieldsOf(form)), isEdited });
    announce(form);
  }

  const update = enhance(form, {
    changed,
    done(url, page) {
      isDone = true;
      dropDraft(id);
      leave(url, page);
    },
  });
  return { update, changed };
}

/**
 * Asks the node for the sheet of a draft.
 * @param {Draft} draft
 */
async function load({ action, body }) {
  const form = document.createElement("form");
  form.setAttribute("action", action);
  const { response } = await answer(form, new URLSearchParams(`${body}&apply=yes`));
  say("");
  return sheetIn(await pageOf(response));
}

/** Leaves the history entry of a closed sheet. That takes a moment, and would cancel a sheet that is opened meanwhile. */
function goBack() {
  wentBack = new Promise((resolve) => {
    addEventListener("popstate", resolve, { once: true });
    setTimeout(resolve, BACK_MS);
  });
  history.back();
}

/** Offers a sheet again that was closed with input in it. */
function offerToReopen() {
  const text = Object.assign(document.createElement("strong"), { textContent: words["not-booked"] });
  const button = Object.assign(document.createElement("button"), { className: "small", textContent: words.reopen });
  button.addEventListener("click", () => history.forward());

  const toast = Object.assign(document.createElement("div"), { className: "banner toast", id: "reopen" });
  toast.setAttribute("role", "status");
  toast.append(text, button);
  document.querySelector(".toast")?.remove();
  document.getElementById("main")?.prepend(toast);
}

/**
 * Leaves an accepted sheet for the page that it leads to.
 * @param {URL} url
 * @param {Document} page
 */
function leaveDialog(url, page) {
  const booked = new CustomEvent("sheet-booked", { detail: page, cancelable: true });
  if (url.pathname === location.pathname && !document.dispatchEvent(booked)) dialog?.close();
  else location.replace(url);
}

/**
 * @param {HTMLFormElement} form
 * @param {Pick<Draft, "id" | "isEdited">} draft
 */
function showDialog(form, draft) {
  const own = Object.assign(document.createElement("dialog"), { className: "sheet-dialog" });
  own.setAttribute("aria-labelledby", "sheet-title");
  // A phone's keyboard would cover half of the sheet. Without `autofocus` anywhere, a hidden button that books would get the focus.
  if (matchMedia("(pointer: coarse)").matches) form.querySelector("input[autofocus]")?.removeAttribute("autofocus");
  if (!form.querySelector("[autofocus]")) form.querySelector("h1")?.setAttribute("autofocus", "");
  own.append(form);
  document.getElementById("reopen")?.remove();
  document.getElementById("main")?.prepend(own);
  dialog = own;
  watch(form, draft, leaveDialog).changed(false);

  own.addEventListener("click", (event) => {
    const target = /** @type {Element} */ (event.target);
    const isBeside = target === own && !findDraft(draft.id)?.isEdited;
    if (!isBeside && !target.closest(".sheet-close")) return;
    event.preventDefault();
    own.close();
  });
  own.addEventListener("close", () => {
    own.remove();
    if (dialog !== own) return;
    dialog = null;
    announce(null);
    if (currentDraftId() === draft.id) goBack();
    if (findDraft(draft.id)?.isEdited) offerToReopen();
  });
  own.showModal();
}

/**
 * Shows the sheet of a page that has arrived, as a new entry of the history. Returns false if that cannot be done.
 * @param {Document} page
 */
export function showSheetOf(page) {
  const form = sheetIn(page);
  if (!form || !hasDialogs || document.getElementById("sheet")) return false;

  const id = newDraftId();
  history.pushState({ ...history.state, sheet: id }, "");
  showDialog(form, { id, isEdited: false });
  if (form.querySelector("[role=alert]")) focusReason(form);
  return true;
}

/**
 * Opens the sheet at an address over this page, to which it then returns.
 * @param {URL} url
 */
export async function openSheet(url) {
  const back = new URL(location.href);
  for (const name of ["done", "waited"]) back.searchParams.delete(name);
  if (!url.searchParams.has("back")) url.searchParams.set("back", back.pathname + back.search);

  await wentBack;
  const own = ++opening;
  const response = await fetchWithin(url, { headers: { Accept: "text/html" } }, LOAD_MS).catch(() => null);
  const page = await pageOf(response);
  // Whatever came in the sheet's place, such as the sign-in page, is shown at its own address.
  if (own === opening && !dialog && !showSheetOf(page)) location.assign(url);
}

/** Opens or closes the dialog, as the history's entry says. */
async function followHistory() {
  const own = ++opening;
  const draft = findDraft(currentDraftId());
  if (!draft) return dialog?.close();
  if (dialog || !hasDialogs) return;

  const form = await load(draft);
  if (form && own === opening && !dialog) showDialog(form, draft);
}

/**
 * Takes over a sheet that is the page itself.
 * @param {HTMLFormElement} form
 */
async function watchPage(form) {
  const draft = findDraft(currentDraftId());
  const id = currentDraftId() ?? newDraftId();
  history.replaceState({ ...history.state, sheet: id }, "");
  const { update } = watch(form, { id, isEdited: draft?.isEdited ?? false }, (url) => location.assign(url));
  if (!draft?.isEdited) {
    // A field may have been changed while this script was loading.
    if (!form.hasAttribute("data-current")) form.dispatchEvent(new Event("change"));
    return;
  }

  // The fields hold the address's values until the draft is back, so they must not be used. An older browser ignores `inert`,
  // and there a field that is changed meanwhile keeps its value.
  form.setAttribute("inert", "");
  const before = snapshot(form);
  const restored = await load(draft);
  form.removeAttribute("inert");
  if (restored) update(restored, before);
}

/** @param {MouseEvent} event */
function openLink(event) {
  const link = /** @type {Element} */ (event.target).closest("a[href]");
  const asksForTab = event.ctrlKey || event.metaKey || event.shiftKey || event.altKey;
  if (!link || event.defaultPrevented || asksForTab || dialog) return;

  const url = new URL(link.getAttribute("href") ?? "", location.href);
  if (url.origin !== location.origin || !SHEET_PATH.test(url.pathname)) return;
  event.preventDefault();
  openSheet(url);
}

const pageSheet = sheetIn(document);
if (pageSheet) {
  watchPage(pageSheet);
} else {
  // On the window, so that the page's own scripts see a click first.
  if (hasDialogs && document.querySelector(".find")) addEventListener("click", openLink);
  addEventListener("popstate", followHistory);
  followHistory();
}
