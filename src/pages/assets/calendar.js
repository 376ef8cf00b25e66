// Draws the calendar's grid with EventCalendar, keeps it live, and turns a drag into a booking or a move.
//
// The library hands out `Date`s in the browser's time zone, which may skip an hour that the space has. So times are read only from
// strings and differences, and the labels are the node's.
import { openSheet, showSheetOf } from "./dialog.js";
import { sendsItself } from "./filter.js";
import { live } from "./live.js";
import { answer, expireUndo, say, words } from "./send.js";

/** @typedef {{ desk: string, start: string, end: string }} Place */
/** @typedef {{ time: string, text: string, link: string | null, desk: string, version: number | null, place: Place }} About */
/** @typedef {{ id?: string, start: string, end: string, resourceId: string, extendedProps: About }} Entry */
/**
 * @typedef {{ view: string, date: string, today: string, events: Entry[], resources: object[], first: number, last: number, step: number,
 *   focus: number, labels: Record<string, string>, hour12: boolean, sheet: string, name: string }} Grid
 */
/** @typedef {{ days: number, seconds: number }} Delta */
/** @typedef {{ event: { extendedProps: About }, delta?: Delta, startDelta?: Delta, endDelta?: Delta, newResource?: { id: string }, revert(): void }} Drag */
/** @typedef {{ setOption(name: string, value: unknown): void, unselect(): void }} Calendar */

const HOUR_PX = 56;
const page = /** @type {HTMLElement} */ (document.querySelector(".calendar"));
const frame = document.getElementById("grid");
/** @type {Grid} */
let grid = JSON.parse(frame?.dataset.grid ?? "null");
/** @type {Calendar | null} */
let calendar = null;
/** Live updates wait while a block is pressed or dragged or its move is on the way, because the library would put it back. */
let isBusy = false;
let isPressed = false;
let isCancelled = false;
let isOutdated = false;
/** @type {object[]} */
let sheetBlocks = [];

/**
 * @param {string} tag
 * @param {object} properties
 * @param {...(Node | string)} children
 */
function element(tag, properties, ...children) {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children);
  return made;
}

/**
 * @param {string} time
 * @param {Delta | undefined} delta
 */
const shifted = (time, delta) => new Date(Date.parse(`${time}Z`) + ((delta?.days ?? 0) * 86400 + (delta?.seconds ?? 0)) * 1000).toISOString().slice(0, 16);

/** @param {{ event: { display: string, extendedProps: Partial<About> }, timeText: string }} info */
function content({ event: { display, extendedProps: about }, timeText }) {
  if (display === "background") return "";
  const time = display === "preview" && grid.view !== "resourceTimelineWeek" ? timeText : (about.time ?? "");
  const parts = [element("b", {}, time), " ", element("span", { className: "user-text" }, about.text ?? "")];
  if (!about.link || display !== "auto") return { domNodes: [element("div", { title: `${time} ${about.text ?? ""}` }, ...parts)] };
  const link = element("a", { href: about.link, draggable: false, title: `${time} ${about.text}` }, ...parts, element("span", { className: "vh" }, ` ${about.desk}`));
  return { domNodes: [link] };
}

/** @param {{ resource: { title: string, extendedProps: { link: string, capacity: string | null } } }} info */
const heading = ({ resource: { title, extendedProps } }) => ({
  domNodes: [element("a", { href: extendedProps.link, className: "user-text" }, title), element("small", {}, extendedProps.capacity ?? "")],
});

/**
 * Opens the booking sheet. Without an end, the sheet offers the usual length.
 * @param {{ id: string } | undefined} resource
 * @param {string} start
 * @param {string} [end]
 */
function book(resource, start, end) {
  const sheet = new URL(grid.sheet, location.href);
  if (resource) sheet.searchParams.set("desk", resource.id);
  if (grid.view === "resourceTimelineWeek") sheet.searchParams.set("date", start.slice(0, 10));
  else sheet.searchParams.set("local_start", start);
  if (end && grid.view !== "resourceTimelineWeek") sheet.searchParams.set("local_end", end);
  openSheet(sheet);
}

/** @param {Drag} drag */
async function move({ event, delta, startDelta, endDelta, newResource, revert }) {
  const { link, version, place } = event.extendedProps;
  const form = document.getElementById("drag");
  const isSame = !newResource && [delta, startDelta, endDelta].every((it) => !it?.days && !it?.seconds);
  if (isCancelled || isSame || !(form instanceof HTMLFormElement)) return settle(revert);
  const body = new URLSearchParams([...new FormData(form)].map(([name, value]) => [name, String(value)]));
  // Each drag is a request of its own, also where it repeats one that was refused.
  body.set("key", crypto.getRandomValues(new Uint32Array(3)).join("-"));
  body.set("page", body.get("back") ?? "");
  body.set("dragged", delta ? "move" : "resize");
  body.set("version", String(version));
  body.set("desk", newResource?.id ?? place.desk);
  body.set("local_start", shifted(place.start, delta ?? startDelta));
  body.set("local_end", shifted(place.end, delta ?? endDelta));
  form.setAttribute("action", `${link}/move`);
  const { response } = /** @type {{ response: Response | null }} */ (await answer(form, body));
  const result = new DOMParser().parseFromString((await response?.text().catch(() => "")) ?? "", "text/html");
  const data = result.getElementById("grid")?.dataset.grid;
  // A move that needs an approval, answers or the consent to its costs leads to the sheet.
  if (response?.redirected && !data) {
    settle(revert);
    return showSheetOf(result) || location.assign(response.url);
  }
  say("");
  if (!takeMessage(result)) say(result.querySelector("#main .lead")?.textContent ?? words["gave-up"], 0);
  isOutdated = true;
  settle(data ? () => draw(JSON.parse(data)) : revert);
}

/**
 * Shows the message of the calendar's page after an action. Returns false if it has none.
 * @param {Document} result
 */
function takeMessage(result) {
  const toast = result.querySelector(".toast");
  if (!toast) return false;

  document.querySelector(".toast")?.remove();
  document.getElementById("main")?.prepend(toast);
  expireUndo(toast);
  /** @type {HTMLElement} */ (document.getElementById("say")).textContent = toast.querySelector("strong")?.textContent ?? "";
  return true;
}

/**
 * Draws the block of the sheet that is open over the grid, or takes it away.
 * @param {HTMLFormElement | null} sheet
 */
function drawSheet(sheet) {
  const [resourceId, start, end] = sheet?.dataset.block?.split(" ") ?? [];
  const text = /** @type {HTMLInputElement | null | undefined} */ (sheet?.querySelector("[name=title]"))?.value ?? "";
  const block = { resourceId, start, end, editable: false, classNames: ["sheet-block"], extendedProps: { text } };
  const next = start ? [block] : [];
  if (JSON.stringify(next) === JSON.stringify(sheetBlocks)) return;

  sheetBlocks = next;
  calendar?.unselect();
  draw(grid);
}

/**
 * Ends a drag, and catches up with what has changed meanwhile.
 * @param {() => void} last
 */
function settle(last) {
  last();
  isBusy = false;
  if (isOutdated) ask(true);
  isOutdated = false;
}

/** @param {Grid} next */
function draw(next) {
  const focused = frame?.contains(document.activeElement) ? document.activeElement?.getAttribute("href") : null;
  const before = grid;
  grid = next;
  if (JSON.stringify(before.resources) !== JSON.stringify(grid.resources)) calendar?.setOption("resources", grid.resources);
  if (before.first !== grid.first) calendar?.setOption("slotMinTime", grid.first * 60);
  if (before.last !== grid.last) calendar?.setOption("slotMaxTime", grid.last * 60);
  calendar?.setOption("events", [...grid.events, ...sheetBlocks]);
  if (focused) requestAnimationFrame(() => /** @type {HTMLElement | null | undefined} */ (frame?.querySelector(`a[href="${CSS.escape(focused)}"]`))?.focus({ preventScroll: true }));
}

/**
 * Gives the grid the node's labels, and takes away roles of a table that it does not have the children for.
 * @param {HTMLElement} root
 */
function tidy(root) {
  for (const part of root.querySelectorAll("[role]:not(.ec-main)")) for (const name of ["role", "aria-colindex", "aria-colspan"]) part.removeAttribute(name);
  for (const part of root.querySelectorAll("aside")) part.setAttribute("role", "none");
  for (const part of root.querySelectorAll("span[aria-label], time[aria-label]")) part.removeAttribute("aria-label");
  for (const time of root.querySelectorAll("time")) {
    const key = time.dateTime.length > 10 ? time.dateTime.slice(11, 16) : time.dateTime;
    time.dataset.label = grid.labels[key] ?? "";
    time.classList.toggle("today", key === grid.today);
  }
  for (const [name, value] of [["role", "group"], ["aria-label", grid.name], ["tabindex", "0"]]) root.querySelector(".ec-main")?.setAttribute(name, value);
}

/**
 * Whether a pointer is over the visible part of the grid, below its headings.
 * @param {HTMLElement} root
 * @param {PointerEvent} pointer
 */
function isOnBody(root, { clientX: x, clientY: y }) {
  const { left, right, top, bottom } = root.getBoundingClientRect();
  return x >= left && x <= right && y >= (root.querySelector(".ec-header")?.getBoundingClientRect().bottom ?? top) && y <= bottom;
}

/** @param {HTMLElement} root */
function create(root) {
  const hasHours = grid.view !== "resourceTimelineWeek";
  const slotMinutes = Math.max(grid.step, 15) === 60 ? 60 : 30;
  const start = () => {
    [isBusy, isCancelled] = [true, false];
  };
  const library = /** @type {{ EventCalendar: { create(root: HTMLElement, options: object): Calendar } }} */ (/** @type {unknown} */ (window)).EventCalendar;
  calendar = library.create(root, {
    view: grid.view,
    date: grid.date,
    events: grid.events,
    resources: grid.resources,
    firstDay: 1,
    height: "100%",
    headerToolbar: { start: "", center: "", end: "" },
    allDaySlot: false,
    columnWidth: "minmax(7.5rem, 1fr)",
    dayHeaderFormat: () => "",
    slotLabelFormat: () => "",
    slotDuration: hasHours ? slotMinutes * 60 : { days: 1 },
    ...(hasHours && {
      slotLabelInterval: 3600,
      snapDuration: grid.step * 60,
      slotHeight: (HOUR_PX * slotMinutes) / 60,
      slotMinTime: grid.first * 60,
      slotMaxTime: grid.last * 60,
      scrollTime: Math.max(grid.first, grid.focus - 30) * 60,
    }),
    slotEventOverlap: false,
    eventTimeFormat: { hour: "2-digit", minute: "2-digit", hourCycle: grid.hour12 ? "h12" : "h23" },
    eventContent: content,
    resourceLabelContent: heading,
    longPressDelay: 300,
    selectable: true,
    select: (/** @type {{ resource?: { id: string }, startStr: string, endStr: string }} */ it) => (isCancelled ? calendar?.unselect() : book(it.resource, it.startStr, it.endStr)),
    dateClick: (/** @type {{ resource?: { id: string }, dateStr: string }} */ it) => book(it.resource, it.dateStr),
    eventDragStart: start,
    eventResizeStart: start,
    eventDrop: move,
    eventResize: move,
  });
  new MutationObserver(() => tidy(root)).observe(root, { childList: true, subtree: true });
  tidy(root);
  // A week on a phone opens at its date.
  requestAnimationFrame(() => {
    const [main, day] = [root.querySelector(".ec-main"), root.querySelector(`.ec-header time[datetime="${grid.date}"]`)?.parentElement];
    if (main && day) main.scrollLeft += day.getBoundingClientRect().left - main.getBoundingClientRect().left - (root.querySelector(".ec-sidebar")?.clientWidth ?? 0);
  });
  root.addEventListener("pointerdown", (event) => {
    // One move at a time: the next would be judged against a version that is about to change.
    if (isBusy) event.stopPropagation();
    else [isPressed, isCancelled] = [isOnBody(root, event), false];
  }, true);
  const release = (/** @type {PointerEvent} */ event) => {
    // The library would take a drop beside the grid for a time that is scrolled out of sight.
    if (isPressed && !isOnBody(root, event)) isCancelled = true;
    isPressed = false;
    setTimeout(() => isBusy || settle(() => {}));
  };
  addEventListener("pointerup", release, true);
  addEventListener("pointercancel", release, true);
  // The release of a dragged block is no click on its link.
  root.addEventListener("click", (event) => (isBusy || isCancelled) && event.detail > 0 && event.preventDefault(), true);
  addEventListener("keydown", ({ key }) => key === "Escape" && (isCancelled = true));
  // The library forgets a drag that the browser has taken over, and leaves its block behind.
  addEventListener("pointercancel", () => root.querySelector(".ec-ghost") && location.reload());
}

const ask = live(
  () => `${page.dataset.query}${calendar ? "" : "&table=yes"}`,
  (/** @type {{ grid?: Grid, table?: string }} */ next) => {
    const table = /** @type {HTMLElement} */ (document.getElementById("agenda"));
    if (isBusy || isPressed) isOutdated = true;
    else if (next.grid) JSON.stringify(next.grid) === JSON.stringify(grid) || draw(next.grid);
    else if (next.table && !table.contains(document.activeElement)) table.innerHTML = next.table;
  },
);
document.addEventListener("sheet-shown", (event) => calendar && drawSheet(/** @type {CustomEvent} */ (event).detail));
// The grid takes a new booking in by itself, and so stays scrolled to where it was.
document.addEventListener("sheet-booked", (event) => {
  if (!calendar) return;
  event.preventDefault();
  takeMessage(/** @type {CustomEvent} */ (event).detail);
  ask(true);
});
sendsItself(document.getElementById("calendar-filter"));
try {
  // The library's layout needs subgrid, which Safari 15 and Chrome before 117 lack.
  if (frame && CSS.supports("grid-template-columns", "subgrid")) create(frame);
} catch {
  // An empty frame gives way to the table.
  calendar = null;
  frame?.replaceChildren();
}
