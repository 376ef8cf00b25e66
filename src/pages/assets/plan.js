// The live plan and the live list. The server says what each desk offers (day.json). This asks again when the space changes or
// another time is wanted, repaints what has changed, and keeps the address and the links in step with what is shown.
import { hideCard, showCard } from "./desk-card.js";
import { sendsItself } from "./filter.js";
import { closeFolds } from "./folds.js";
import { live } from "./live.js";
import { say } from "./send.js";
import { deskAt } from "./zoom.js";

const TIME_FIELDS = ["from", "to", "end_day"];

const find = document.querySelector(".find");
const filter = document.getElementById("filter");
const plan = document.getElementById("plan");
const form = document.getElementById("desk-form");
const desks = new Map();
for (const element of document.querySelectorAll(".hall a.desk, table.desks tbody tr")) desks.set(element.id, element);

/** What is asked for. It is kept apart from the fields, which may be half typed or restored by the browser. */
const wanted = new URLSearchParams(find.dataset.query);
/** The time that the server last answered with. All links and buttons are for this one. */
let time = JSON.parse(find.dataset.time);
let picked = null;
let note = document.getElementById("find-note")?.innerHTML;
/** Whether the next answer is to a time that the visitor has chosen. */
let isChoosing = false;

function text(id, value) {
  const element = document.getElementById(id);
  if (element && element.textContent !== value) element.textContent = value;
}

// --- what has changed ---

/** Repaints what has changed; answers which desks have another state. */
function repaint(next) {
  const began = performance.now();
  const changed = [];
  for (const [id, now] of Object.entries(next.desks)) {
    const element = desks.get(id);
    if (!element) continue;
    const known = element.classList[1];
    if (known !== now.state) {
      element.classList.replace(known, now.state);
      changed.push([element, now]);
    }
    if (plan) repaintDesk(element, now);
    else repaintRow(element, now);
  }

  text("summary", next.summary);
  text("find-when", next.when);
  for (const id of ["paper-when", "list-caption"]) text(id, next.dated);
  if (note !== next.note) document.getElementById("find-note").innerHTML = next.note;
  ({ note } = next);
  document.getElementById("any-desk")?.toggleAttribute("hidden", next.has_obstacle);
  performance.measure("repaint", { start: began });
  return changed;
}

/** What is as it was is left alone: each attribute that is written costs the browser a look at the styles of all below. */
function repaintDesk(element, now) {
  if (element.getAttribute("aria-label") !== now.said) {
    element.setAttribute("aria-label", now.said);
    writeName(element, now.person);
  }

  const { dataset } = element;
  const hasOtherLink = dataset.link !== now.link;
  for (const name of ["cells", "times", "link", "when", "uses", "price", "amount", "refusal"]) {
    if (dataset[name] === now[name]) continue;
    if (now[name] === undefined) delete dataset[name];
    else dataset[name] = now[name];
  }
  if (hasOtherLink) reach(element);
}

function repaintRow(row, { state, word, why, times, action }) {
  const tag = row.querySelector("[data-state]");
  tag.textContent = word;
  tag.className = `tag ${state}`;
  row.querySelector("[data-why]").textContent = why;
  row.querySelector("[data-times]").textContent = times;

  const link = row.querySelector("td:last-child a");
  link.hidden = !action;
  if (!action) return;
  link.className = action.class;
  link.href = action.link;
  link.textContent = action.word;
  link.setAttribute("aria-label", `${action.word}, ${row.querySelector("th").textContent}`);
}

/**
 * Writes at a desk who sits there.
 * @param {Element} desk
 * @param {string | null} name
 */
function writeName(desk, name) {
  desk.querySelector(".person")?.remove();
  if (!name) return;
  const label = document.createElementNS(desk.namespaceURI, "text");
  label.classList.add("person");
  label.textContent = name;
  desk.append(label);
}

/** A desk is a link only while it can be had. */
function reach(element) {
  if (!element.dataset.link) {
    element.removeAttribute("href");
    element.setAttribute("role", "img");
  } else if (element.getAttribute("href") !== element.dataset.link) {
    element.setAttribute("href", element.dataset.link);
    element.removeAttribute("role");
  }
}

/** Takes what the day is now: shows it, and says what has changed before one's eyes. */
function take(next, quietly) {
  // The day has passed, or has been closed or opened: that is another page.
  if (next.date !== wanted.get("date") || !next.time !== !time) return location.reload();
  if (!time) return;

  const before = picked?.dataset.when;
  const changed = repaint(next);
  if (next.time.starts_at !== time.starts_at || next.time.ends_at !== time.ends_at) {
    ({ time } = next);
    showTime();
  }
  if (picked) showCard(picked, time);

  // Who is about to book a desk learns that it can be had for another time than a moment ago, or no more.
  if (picked && picked.dataset.when !== before && !isChoosing && !form?.dataset.sending) {
    const { said, when } = next.desks[picked.id];
    say([said.split(" · ")[0], ...(when ? [when] : [])].join(", "));
  }
  isChoosing = false;
  if (quietly) return;

  for (const [element] of changed) {
    element.classList.add("changed");
    setTimeout(() => element.classList.remove("changed"), 1500);
  }
  if (changed.length && changed.length < 4) {
    const said = changed.map(([, now]) => now.said.split(" · ")[0]);
    document.getElementById("say").textContent = said.join(". ");
  }
}

// --- what is wanted ---

function sift() {
  const began = performance.now();
  const zone = wanted.get("zone");
  const kind = wanted.get("kind");
  const features = wanted.getAll("feature");
  for (const element of desks.values()) {
    const own = (element.dataset.features ?? "").split(",");
    const fits = (!kind || (element.dataset.kind ?? "desk") === kind) && (!zone || element.dataset.zone === zone) && features.every((one) => own.includes(one));
    if (element.classList.contains("dim") === !fits) continue;
    element.classList.toggle("dim", !fits);
    // It stays a link, of no use for now: links that come and go cost the browser more than all the rest of this.
    if (fits) {
      element.removeAttribute("aria-disabled");
      reach(element);
    } else {
      element.setAttribute("aria-disabled", "true");
    }
  }
  performance.measure("sift", { start: began });
}

/** On the plan, a choice counts at once. The list is a page of its own for each, and waits for Apply. */
function follow({ target }) {
  const { name } = target;
  if (TIME_FIELDS.includes(name)) {
    straighten(name);
    setTime(wanted, Object.fromEntries(new FormData(filter)));
    isChoosing = true;
  } else {
    wanted.delete(name);
    for (const value of new FormData(filter).getAll(name)) if (value) wanted.append(name, value);
    text("filter-count", String(["kind", "zone", "feature"].flatMap((own) => wanted.getAll(own)).length || ""));
    sift();
    if (picked && isLeftOut(picked)) drop();
  }
  takeAlong();
  refresh(true);
}

/** Names a time in a query. */
function setTime(query, { from, to, end_day: endDay }) {
  query.delete("all_day");
  query.set("from", from);
  query.set("to", to);
  if (Number(endDay)) query.set("end_day", endDay);
  else query.delete("end_day");
  return query;
}

/** The server may have fitted the time to now, so the fields follow its answer. */
function showTime() {
  for (const name of TIME_FIELDS) {
    const field = filter.elements[name];
    if (field && (plan || !field.closest("details").open)) field.value = time[name];
  }
  takeAlong();
}

/** The address, and all that leads on from here or back to here, take along what is chosen. */
function takeAlong() {
  const { path } = find.dataset;
  const address = new URLSearchParams(wanted);
  if (picked) address.set("desk", picked.id);
  const here = `${path}?${address}`;
  history.replaceState(history.state, "", here + location.hash);
  const signIn = document.querySelector('.about a[href^="/sign-in"]');
  if (signIn) signIn.href = `/sign-in?${new URLSearchParams({ next: here })}`;

  const shown = setTime(new URLSearchParams(wanted), time);
  for (const field of document.querySelectorAll(":is(.find, .foot) input:is([name=page], [name=back], [name=query])")) {
    if (!field.closest("dialog")) field.value = `${path}?${shown}`;
  }
  for (const link of find.querySelectorAll("a[data-own]")) link.search = withOwn(link);
  for (const link of find.querySelectorAll("a[data-takes]")) link.search = takenBy(link, shown);
}

/** The query of a link to another day, hall or view, which keeps the parameter that is its own. */
function withOwn(link) {
  const { own } = link.dataset;
  const query = new URLSearchParams(wanted);
  const value = new URL(link.href).searchParams.get(own);
  if (value) query.set(own, value);
  else query.delete(own);

  // Another hall has other zones, and may have other kinds. On another day the chosen desk is still there.
  if (own === "hall") for (const name of ["zone", "kind"]) query.delete(name);
  if (own === "date" && picked) query.set("desk", picked.id);
  return query;
}

/** The query of a link to another way of booking. */
function takenBy(link, shown) {
  const { takes } = link.dataset;
  const query = new URLSearchParams(takes.includes("filters") ? shown : "");
  query.delete("view");
  if (!takes.includes("desk")) return query;

  if (picked) query.set("desk", picked.id);
  for (const name of ["starts_at", "ends_at"]) query.set(name, time[name]);
  return query;
}

/**
 * An end that is not after its start moves along, so that the two always make sense. Where the space is open overnight, such an
 * end that was chosen is on the next day.
 */
function straighten(moved) {
  const { from, to, end_day: endDay } = filter.elements;
  if (to.value > from.value || Number(endDay?.value) > 0) return;
  if (moved === "to" && endDay) {
    endDay.value = "1";
    return;
  }
  const later = [...to.options].find((option) => option.value > from.value);
  if (moved !== "to" && later) to.value = later.value;
  const earlier = [...from.options].reverse().find((option) => option.value < to.value);
  if (moved === "to" && earlier) from.value = earlier.value;
}

// --- the desk that was picked ---

function pick(element) {
  picked?.classList.remove("chosen");
  picked = element;
  element.classList.add("chosen");
  // A time that was only suggested now stays, also on the next day and after a reload.
  if (!wanted.has("all_day") && !isChoosing) setTime(wanted, time);
  showCard(element, time);
  reveal(element);
  takeAlong();
}

/** Scrolls a desk into the part of the plan that the card leaves. */
function reveal(element, behavior = matchMedia("(prefers-reduced-motion: reduce)").matches ? "auto" : "smooth") {
  const MARGIN_PX = 24;
  const frame = plan.getBoundingClientRect();
  const desk = element.getBoundingClientRect();
  const beyond = (before, after) => Math.min(0, before - MARGIN_PX) || Math.max(0, after + MARGIN_PX);
  plan.scrollBy({ left: beyond(desk.left - frame.left, desk.right - frame.right), top: beyond(desk.top - frame.top, desk.bottom - frame.bottom), behavior });
}

function drop() {
  if (!picked) return;
  picked.classList.remove("chosen");
  picked = null;
  hideCard();
  takeAlong();
}

const isLeftOut = (element) => element.classList.contains("dim");

if (plan) {
  const all = [...desks.values()];
  plan.addEventListener("click", (event) => {
    const element = deskAt(event);
    if (!element) return drop();
    if (event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    if (isLeftOut(element)) drop();
    else pick(element);
  });
  plan.addEventListener("focusin", (event) => {
    const element = event.target.closest("a.desk");
    if (element) rove(element);
  });
  // One stop of the tab key for the whole plan; within it, the arrow keys go to the nearest desk that way.
  const rove = (stop) => {
    for (const element of all) element.setAttribute("tabindex", element === stop ? "0" : "-1");
  };
  rove(all.find((element) => element.hasAttribute("href")) ?? all[0]);
  const ways = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };
  const place = (element) => {
    const { x, y, width, height } = element.querySelector(".top").getBoundingClientRect();
    return [x + width / 2, y + height / 2];
  };
  plan.addEventListener("keydown", (event) => {
    const element = event.target.closest("a.desk");
    if (!element) return;
    if (event.key === "Enter" || event.key === " ") {
      event.preventDefault();
      if (isLeftOut(element)) return;
      pick(element);
      (form && !form.hidden ? form.querySelector("button") : document.getElementById("desk")).focus();
      return;
    }
    const way = ways[event.key];
    if (!way) return;
    event.preventDefault();
    const [x, y] = place(element);
    let best = null;
    let least = Infinity;
    for (const other of all) {
      if (other === element) continue;
      const [ox, oy] = place(other);
      const along = (ox - x) * way[0] + (oy - y) * way[1];
      const aside = Math.abs((ox - x) * way[1]) + Math.abs((oy - y) * way[0]);
      const far = along + aside * 2.5;
      if (along > 4 && far < least) {
        best = other;
        least = far;
      }
    }
    best?.setAttribute("tabindex", "0");
    best?.focus();
  });
  const close = () => {
    picked?.focus({ preventScroll: true });
    drop();
  };
  document.getElementById("desk-close").addEventListener("click", close);
  document.addEventListener("keydown", ({ key, defaultPrevented }) => {
    if (key === "Escape" && !defaultPrevented && !document.querySelector("dialog[open]")) close();
  });

  filter.addEventListener("change", follow);
  filter.addEventListener("submit", (event) => {
    // "All day" is the server's to work out. All else has been applied already.
    if (event.submitter?.name) return;
    event.preventDefault();
    closeFolds();
  });

  // After Back or a reload the desk is chosen again, but not under the message that it has been booked.
  const address = new URLSearchParams(location.search);
  const named = desks.get(address.get("desk"));
  const own = plan.querySelector("a.desk.mine");
  if (named && !isLeftOut(named) && !address.has("done")) pick(named);
  else if (own) reveal(own, "auto");
}

const dateForm = document.getElementById("date-form");
sendsItself(dateForm);
dateForm.addEventListener("submit", (event) => {
  event.preventDefault();
  const query = new URLSearchParams(wanted);
  query.set("date", dateForm.elements.date.value);
  location.assign(`${find.dataset.path}?${query}`);
});

const refresh = live(() => new URLSearchParams(wanted), take);
