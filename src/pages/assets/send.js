// Sends forms so that a lost answer loses nothing: the form goes again, under the key that it was rendered with, until
// there is an answer. Whoever sends it learns what is going on.
import { restoreEdits } from "./edits.js";
import { replaceParts } from "./parts.js";
import { fetchWithin } from "./request.js";

export const words = JSON.parse(document.body.dataset.words);

const pauses = [300, 500, 800, 1000, 1500, 2000, 2000, 3000, 3000, 4000, 5000, 5000];

/** Says something to everyone: shown for a while, and read out. */
export function say(text, seconds = 6) {
  document.getElementById("say").textContent = text;
  let note = document.querySelector(".note");
  if (!text) return note?.remove();
  // An open dialog covers the page, and keeps its status line from being read out.
  const dialog = document.querySelector("dialog[open]");
  if (note?.parentElement !== (dialog ?? document.body)) {
    note?.remove();
    note = document.createElement("p");
    note.className = "note";
    note.setAttribute(...(dialog ? ["role", "status"] : ["aria-hidden", "true"]));
    (dialog ?? document.body).append(note);
  }
  note.textContent = text;
  clearTimeout(say.timer);
  if (seconds) say.timer = setTimeout(() => note.remove(), seconds * 1000);
}

/**
 * Takes each Undo button within `root` away when its time is over.
 * @param {ParentNode} root
 */
export function expireUndo(root) {
  // A timer cannot wait longer than this.
  const longest = 2 ** 31 - 1;
  for (const undo of root.querySelectorAll("[data-expires-in-ms]")) setTimeout(() => undo.remove(), Math.min(undo.dataset.expiresInMs, longest));
}

const wait = (ms) => new Promise((done) => setTimeout(done, ms));

/**
 * The fields of a form, with the button that sends it. Safari before 16.4 would leave the button out.
 * @param {HTMLFormElement} form
 * @param {HTMLElement | null} [button]
 */
export function fieldsOf(form, button) {
  const fields = new URLSearchParams(new FormData(form));
  if (button?.name) fields.append(button.name, button.value);
  return fields;
}

/** The answer to a form, however long it takes within reason; and whether it had to be asked for again. */
export async function answer(form, body) {
  let again = false;
  for (let attempt = 0; ; attempt++) {
    const pause = pauses[attempt];
    const hint = setTimeout(() => say(words.sending, 0), 400);
    let response = null;
    try {
      const request = { method: "POST", body, headers: { Accept: "text/html" } };
      response = await fetchWithin(form.getAttribute("action") ?? location.href, request, 20000);
    } catch {
      // The node is gone, or there is no network: below it is asked again.
    }
    clearTimeout(hint);
    // 502 is a proxy's word for a node that is gone.
    if (response && ![502, 503, 504].includes(response.status)) return { response, again };
    if (!pause) return { response, again };
    again = true;
    say(navigator.onLine === false ? words.offline : response ? words["no-leader"] : words["no-answer"], 0);
    await wait(pause);
  }
}

/**
 * Puts back what was just typed where the answer asks for it once more and for something besides: a password is in no page that is
 * sent. What is there again need not be seen; answers what is left to be filled in.
 */
function putBack(typed) {
  const again = document.querySelector("#main [data-typed]");
  const fields = [...(again?.querySelectorAll("input") ?? [])];
  if (!fields.length || !fields.every(({ name }) => typed.get(name))) return null;
  for (const field of fields) field.value = typed.get(field.name);
  again.hidden = true;
  return again.closest("form").querySelector(":scope > .field input");
}

/**
 * The pages that a question or a refusal has replaced, with all that was typed into them. Each of those is an entry of the history,
 * as it is without scripts.
 * @type {{title: string, main: Element}[]}
 */
const replaced = [];

/** Keeps the page that a question is about to replace. */
function keepPage() {
  history.replaceState({ ...history.state, questions: replaced.length }, "");
  replaced.push({ title: document.title, main: document.querySelector("#main") });
  history.pushState({ ...history.state, questions: replaced.length }, "");
}

/**
 * Shows a kept page again, if there is one.
 * @param {number} questions How many questions had been asked before it.
 */
function restorePage(questions) {
  const [before] = replaced.splice(questions);
  if (!before) return;

  document.title = before.title;
  document.querySelector("#main").replaceWith(before.main);
  restoreEdits();
  before.main.querySelector("form button.main")?.focus();
}

/**
 * Leads from a question back to its form.
 * @param {MouseEvent} event
 */
function goBack(event) {
  if (!event.target.closest?.("a[data-back]") || !replaced.length) return;
  event.preventDefault();
  restorePage(replaced.length - 1);
  history.back();
}

/**
 * Puts a page in the place of this one, at the same address.
 * @param {Document} page
 */
export function showPage(page) {
  document.title = page.title;
  for (const part of ["#main", ".foot"]) document.querySelector(part).replaceWith(document.adoptNode(page.querySelector(part)));
  document.querySelector("#main h1")?.setAttribute("tabindex", "-1");
  // On the way back a browser fills in the page of this address by position, and would tick the wrong boxes from this one.
  for (const control of document.querySelectorAll("#main :is(input, select, textarea):not([autocomplete])")) control.setAttribute("autocomplete", "off");
  restoreEdits();
}

/** Shows a page that has the booking sheet as a dialog, and says whether it did. */
let showSheet = async () => false;

/** Shows a page that is the answer to a form and has no address of its own, such as a conflict. */
async function show(response, typed) {
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  // What a proxy says in a node's place is nothing to go on with.
  if (!page.querySelector("#main")) return say(words["gave-up"], 0);
  if (page.querySelector("#sheet") && (await showSheet(page))) return;
  // A refused form stays on the screen, unless the response keeps its input.
  const refused = page.querySelector('[data-code="form_refused"] .lead, [data-code="payload_too_large"] .lead');
  if (refused && !page.querySelector("#kept-input")) return say(refused.textContent, 0);
  if (typed.has("apply") && response.ok && replaceParts(page)) return;
  // Without this script the link would lead to an empty form, so it is hidden until now.
  const back = page.querySelector("a[data-back]");
  back?.removeAttribute("hidden");
  // The same form with other choices stays where it is.
  const stays = ["day", "apply"].find((name) => typed.has(name) && response.ok);
  // A review that is shown again takes the place of the first, so that Back still leads to the form.
  if ((back || !stays) && !document.querySelector("#review")) keepPage();
  showPage(page);
  const heading = document.querySelector("#main h1");
  if (stays) {
    const button = document.querySelector(`#main [name=${stays}][value="${CSS.escape(typed.get(stays))}"]`);
    return (button ?? document.querySelector("#main [autofocus]"))?.focus({ preventScroll: true });
  }
  scrollTo(0, 0);
  (putBack(typed) ?? document.querySelector("#main .alert[autofocus]") ?? heading)?.focus();
  sendAgain();
}

/**
 * Whether a button only asks for the same form with other choices.
 * @param {HTMLButtonElement | null} button
 */
const isRefresh = (button) => button?.name === "apply";

async function send(form, submitter) {
  const body = fieldsOf(form, submitter);
  const button = submitter ?? form.querySelector("button");
  button?.setAttribute("aria-busy", "true");
  const turn = (form.dataset.sending = isRefresh(submitter) ? "refresh" : "yes");
  try {
    const { response, again } = await answer(form, body);
    // What was chosen or sent meanwhile is newer than this answer.
    if (form.dataset.sending !== turn) return;
    if (turn === "refresh" && String(fieldsOf(form, submitter)) !== String(body)) return await send(form, submitter);
    if (!response) return say(words["gave-up"], 0);
    if (!response.redirected) {
      say("");
      return await show(response, body);
    }
    const to = new URL(response.url);
    if (again && to.searchParams.has("done")) to.searchParams.set("waited", "1");
    location.assign(to);
  } finally {
    if (form.dataset.sending === turn) delete form.dataset.sending;
    button?.removeAttribute("aria-busy");
  }
}

let rounds = 2;

/**
 * The page of a form whose answer was lost sends it again by itself. Not for ever: whoever has given up and left the page open
 * must not get their desk an hour later. The button stays.
 */
function sendAgain() {
  const again = document.querySelector("form[data-again]");
  if (again && rounds-- > 0) setTimeout(() => again.requestSubmit(), 1000);
}

/** Takes over every form that says that it may be sent like this. */
export function takeOver(sheetShower) {
  // A browser that does not say which button was pressed sends its forms itself.
  if (!window.SubmitEvent || !window.AbortController) return;
  showSheet = sheetShower;
  document.addEventListener("submit", (event) => {
    const form = event.target;
    // The browser sends files itself: it shows their progress, and waits as long as they take.
    if (!form.matches("form[data-send]") || form.enctype === "multipart/form-data") return;
    event.preventDefault();
    if (!form.dataset.sending || (form.dataset.sending === "refresh" && !isRefresh(event.submitter))) send(form, event.submitter);
  });
  document.addEventListener("click", goBack);
  addEventListener("popstate", ({ state }) => restorePage(state?.questions ?? replaced.length));
  sendAgain();
}
