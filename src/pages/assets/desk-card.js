// Fills the card of the desk that is chosen on the plan. The button's words and the form's fields come from one answer of the
// server and are written together, so the button always names what it books.

/** @typedef {{ starts_at: string, ends_at: string }} Time */

/** @param {string} id */
const part = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * Writes a text, and hides its element if there is none.
 * @param {string} id
 * @param {string | undefined} text
 */
function write(id, text) {
  part(id).textContent = text ?? "";
  part(id).hidden = !text;
}

/**
 * @param {SVGElement} desk
 * @param {Time} time The time that the page shows. The desk may be on offer for a part of it.
 */
export function showCard(desk, time) {
  const { link } = desk.dataset;
  const offer = link ? new URLSearchParams(link.split("?")[1]) : null;

  describe(desk);
  drawDay(desk);
  fillForm(desk, offer);
  fillLinks(desk, offer, time);
  part("desk").hidden = false;
  makeRoom();
}

export function hideCard() {
  part("desk").hidden = true;
  makeRoom();
}

/** On a phone the card lies over the foot of the plan, which then ends above it. */
function makeRoom() {
  const card = part("desk");
  const frame = /** @type {HTMLElement} */ (part("plan").parentElement);
  document.body.classList.toggle("has-card", !card.hidden);

  const isOver = !card.hidden && getComputedStyle(card).position === "fixed";
  const covered = isOver ? Math.max(0, frame.getBoundingClientRect().bottom - card.getBoundingClientRect().top) : 0;
  part("plan").style.marginBottom = `${covered}px`;
  for (const control of /** @type {NodeListOf<HTMLElement>} */ (frame.querySelectorAll("#zoom, #zoom + .icon"))) {
    control.style.transform = `translateY(${-covered}px)`;
  }
}

/**
 * Takes apart the sentence that names a desk: "A-1 Person: State: note · Zone · feature, feature".
 * @param {SVGElement} desk
 */
function describe(desk) {
  const said = desk.getAttribute("aria-label") ?? "";
  const label = desk.querySelector(".label")?.textContent ?? "";
  const person = desk.querySelector(".person")?.textContent;
  const drawn = person ? `${label} ${person}` : label;
  const [status, ...facts] = said.slice(drawn.length + 2).split(" · ");
  const [state, ...note] = status.split(": ");
  const isFree = desk.classList.contains("free");
  const { kind, uses, times, refusal } = desk.dataset;

  // "Desk A-08" reads well, but "Desk Window 2" does not.
  part("desk-kind").hidden = Boolean(kind && kind !== "desk") || /^\p{L}{3}/u.test(label);
  write("desk-label", label);
  write("desk-state", isFree ? "" : state);
  part("desk-state").className = `tag ${desk.classList[1]}`;
  write("desk-facts", [note.join(": "), ...facts, uses].filter(Boolean).join(" · "));
  write("desk-refusal", refusal);

  const { some, none } = part("desk-times").dataset;
  write("desk-times", times ? `${some} ${times}` : none);
  part("desk-times").classList.toggle("wide-only", isFree);
}

/**
 * The desk's day as a bar of slots.
 * @param {SVGElement} desk
 */
function drawDay(desk) {
  const { cells = "", zone = "" } = desk.dataset;
  /** @type {Record<string, string[]>} */
  const namesByZone = JSON.parse(part("plan").dataset.slots ?? "{}");
  const names = namesByZone[zone] ?? namesByZone[""];

  const slots = [...cells].map((letter, at) => Object.assign(document.createElement("i"), { className: letter, title: names[at] ?? "" }));
  part("desk-bar").replaceChildren(...slots);
}

/**
 * @param {SVGElement} desk
 * @param {URLSearchParams | null} offer
 */
function fillForm(desk, offer) {
  const form = document.getElementById("desk-form");
  if (!form) return;
  form.hidden = !offer;

  for (const name of ["desk", "starts_at", "ends_at"]) {
    const field = /** @type {HTMLInputElement} */ (form.querySelector(`[name=${name}]`));
    field.value = offer?.get(name) ?? "";
  }
  write("desk-when", desk.dataset.when);
  write("desk-price", desk.dataset.price);

  // The form agrees to an amount only if the card has shown one.
  const { amount } = desk.dataset;
  const agreed = form.querySelector("[name=max_amount]");
  if (agreed) Object.assign(agreed, { value: amount ?? "", disabled: !amount });

  const noticeMs = Date.parse(offer?.get("starts_at") ?? "") - Date.now();
  for (const terms of /** @type {NodeListOf<HTMLElement>} */ (form.querySelectorAll("[data-terms]"))) {
    const isBinding = noticeMs < Number(terms.dataset.noticeMs);
    const applies = terms.dataset.terms === (desk.dataset.zone ?? "") && isBinding === terms.hasAttribute("data-binding");
    terms.hidden = !applies || !terms.firstChild;
  }
}

/**
 * @param {SVGElement} desk
 * @param {URLSearchParams | null} offer
 * @param {Time} time
 */
function fillLinks(desk, offer, time) {
  const whole = new URLSearchParams({ desk: desk.id, starts_at: time.starts_at, ends_at: time.ends_at });

  // A guest may have a desk that the rules refuse to the host.
  const queries = {
    "desk-again": offer,
    "desk-guest": offer ?? (desk.matches(".free") ? whole : null),
    "desk-wait": desk.matches(".taken, .partly") ? whole : null,
  };
  for (const [id, query] of Object.entries(queries)) {
    const link = document.getElementById(id);
    link?.toggleAttribute("hidden", !query);
    link?.setAttribute("href", `${link.dataset.path}?${query ?? whole}`);
  }

  const signIn = document.getElementById("desk-link");
  signIn?.toggleAttribute("hidden", !offer);
  signIn?.setAttribute("href", desk.dataset.link ?? "/sign-in");
}
