// The live plan and the live table. What a desk is, the server says (day.json); this asks again when the space changes or
// another time is wanted, and repaints what has changed. It also shows the desk that was picked, and moves the focus on
// the plan with the arrow keys.
import { sendsItself } from "./filter.js";
import { live } from "./live.js";
import { say } from "./send.js";
import { deskAt } from "./zoom.js";

const find = document.querySelector(".find");
const filter = document.getElementById("filter");
const plan = document.getElementById("plan");
const card = document.getElementById("desk");
const form = document.getElementById("desk-form");
const desks = new Map();
for (const element of document.querySelectorAll(".hall a.desk, table.desks tbody tr")) desks.set(element.id, element);

let picked = null;
let day = null;
const slots = plan ? JSON.parse(plan.dataset.slots) : {};
const text = (id, value) => {
  const element = document.getElementById(id);
  if (element) element.textContent = value;
};

/** What the filter asks for of the day that is shown, as an address: another date counts once it is sent. */
function query() {
  const pairs = new URLSearchParams(new FormData(filter));
  pairs.set("date", filter.elements.date.defaultValue);
  for (const [name, value] of [...pairs]) if (!value) pairs.delete(name, value);
  return pairs;
}

// --- what has changed ---

/** Repaints what has changed; answers which desks that were. */
function repaint(next, quietly) {
  const began = performance.now();
  const changed = [];
  day = next;
  for (const [id, now] of Object.entries(next.desks)) {
    const element = desks.get(id);
    if (!element) continue;
    const svg = element.localName === "a";
    const known = element.dataset.state ?? element.classList[1];
    // What is as it was is left alone: each attribute that is written costs the browser a look at the styles of all below.
    if (svg && known === now.state && isAsItWas(element, now)) continue;
    if (known !== now.state) {
      element.classList.replace(known, now.state);
      if (!quietly) changed.push([element, now]);
    }
    element.dataset.state = now.state;
    element.dataset.cells = now.cells;
    element.dataset.times = now.times;
    if (svg) {
      element.setAttribute("aria-label", now.said);
      writeName(element, now.person);
      for (const name of ["link", "when"]) {
        if (now[name]) element.dataset[name] = now[name];
        else delete element.dataset[name];
      }
      reach(element);
    } else {
      const tag = element.querySelector("[data-state]");
      tag.textContent = now.word;
      tag.className = `tag ${now.state}`;
      element.querySelector("[data-why]").textContent = now.why ?? "";
      element.querySelector("[data-times]").textContent = now.times;
      lead(element, now);
    }
  }
  text("summary", next.summary);
  text("paper-when", next.when);
  if (picked) show(picked);
  performance.measure("repaint", { start: began });
  return changed;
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

function isAsItWas(element, now) {
  const { cells, times, link } = element.dataset;
  // For when it can be had follows from its link.
  return cells === now.cells && times === now.times && (link ?? null) === now.link && element.getAttribute("aria-label") === now.said;
}

/** The way to have a desk of the table: to book it, or as much of the time as is free, or to wait for it. */
function lead(row, now) {
  const { book, part, wait } = row.closest("table").dataset;
  const word = now.link ? (now.state === "partly" ? part : book) : now.state === "taken" && wait;
  const way = row.querySelector("td:last-child a");
  way.hidden = !word;
  if (!word) return;
  way.className = now.link ? "button small" : "wait";
  way.href = now.link ?? waitLink(row);
  way.textContent = word;
  way.setAttribute("aria-label", `${word}, ${row.querySelector("th").textContent}`);
}

/** Where one waits for a desk, for the time that is chosen. */
function waitLink({ id }) {
  const { from, to } = day ?? document.getElementById("desk-some").dataset;
  return `${find.dataset.path}/wait?${new URLSearchParams({ desk: id, starts_at: from, ends_at: to })}`;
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
  const before = picked?.dataset.when;
  const changed = repaint(next, quietly);
  for (const [element] of changed) {
    element.classList.add("changed");
    setTimeout(() => element.classList.remove("changed"), 1500);
  }
  if (changed.length && changed.length < 4) {
    const said = changed.map(([, now]) => now.said.split(" · ")[0]);
    document.getElementById("say").textContent = said.join(". ");
  }
  // Who is about to book a desk learns that it can be had for another time than a moment ago, or no more.
  if (picked && !quietly && picked.dataset.when !== before && !form?.dataset.sending) {
    const { said, when } = day.desks[picked.id];
    say([said.split(" · ")[0], ...(when ? [when] : [])].join(", "));
  }
}

// --- what is wanted ---

function sift() {
  const began = performance.now();
  const wanted = query();
  const zone = wanted.get("zone");
  const kind = wanted.get("kind");
  const features = wanted.getAll("feature");
  for (const element of desks.values()) {
    if (element.localName !== "a") continue;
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

/** Whether a field of the filter is followed at once. What another day or another list needs is a page of its own. */
const isFollowed = ({ name }) => plan && name !== "date";
sendsItself(filter, isFollowed);

filter.addEventListener("change", ({ target }) => {
  if (!isFollowed(target)) return;
  if (["from", "to", "end_day"].includes(target.name)) straighten(target.name);
  sift();
  takeAlong();
  refresh(true);
});

/**
 * The address, and all that leads on from here or back to here, take along what is chosen. Ways to another day, hall or view
 * keep what is their own.
 */
function takeAlong() {
  const { path } = find.dataset;
  const here = `${path}?${query()}`;
  history.replaceState(null, "", here);
  for (const link of find.querySelectorAll("a[data-own]")) {
    const { own } = link.dataset;
    const pairs = query();
    const value = new URL(link.href).searchParams.get(own);
    pairs.delete(own);
    if (value) pairs.set(own, value);
    // Another hall has other zones, and may have other kinds.
    if (own === "hall") for (const name of ["zone", "kind"]) pairs.delete(name);
    link.href = `${path}?${pairs}`;
  }
  for (const field of document.querySelectorAll("input[name=page], input[name=back]")) field.value = here;
  const signIn = document.querySelector('.about a[href^="/sign-in"]');
  if (signIn) signIn.href = `/sign-in?${new URLSearchParams({ next: here })}`;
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

function show(element) {
  const said = element.getAttribute("aria-label");
  const [label] = said.split(":");
  const [state, ...rest] = said.slice(label.length + 2).split(" · ");
  const zone = element.dataset.zone ? rest[0] : "";
  const features = rest[element.dataset.zone ? 1 : 0];
  text("desk-label", label);
  const [word, ...why] = state.split(": ");
  text("desk-state", word);
  text("desk-why", why.join(": "));
  text("desk-place", zone ?? "");
  document.getElementById("desk-features").replaceChildren(
    ...(features ? features.split(", ") : []).map((name) => {
      const item = document.createElement("li");
      item.textContent = name;
      return item;
    }),
  );
  const times = document.getElementById("desk-times");
  times.textContent = element.dataset.times || times.dataset.none;
  document.getElementById("desk-times-word").hidden = !element.dataset.times;
  const link = element.dataset.link ? new URLSearchParams(element.dataset.link.split("?")[1]) : null;
  bar(element);
  if (form) {
    form.hidden = !link;
    if (link) {
      for (const name of ["desk", "starts_at", "ends_at"]) form.elements[name].value = link.get(name);
      text("desk-when", element.dataset.when);
      showTerms(element.dataset.zone ?? "", Date.parse(link.get("starts_at")));
    }
  }
  const button = document.getElementById("desk-link");
  if (button) {
    button.hidden = !link;
    if (link) button.href = element.dataset.link;
  }
  ways(element, link);
  document.getElementById("desk-none").hidden = true;
  document.getElementById("desk-some").hidden = false;
}

/**
 * Shows the terms of a zone, for a booking that starts at a time.
 * @param {string} zone
 * @param {number} startsMs
 */
function showTerms(zone, startsMs) {
  for (const terms of form.querySelectorAll("[data-terms]")) {
    const isBinding = startsMs - Date.now() < Number(terms.dataset.noticeMs);
    terms.hidden = terms.dataset.terms !== zone || isBinding !== terms.hasAttribute("data-binding") || !terms.firstChild;
  }
}

/** What else there is: waiting for what is taken, having what is free again and again. */
function ways(element, link) {
  const wait = document.getElementById("desk-wait");
  const again = document.getElementById("desk-again");
  if (!wait || !again) return;
  const taken = element.classList.contains("taken") || element.classList.contains("partly");
  wait.hidden = !taken;
  wait.href = waitLink(element);
  again.hidden = !link;
  if (link) again.href = `${find.dataset.path}/again?${link}`;
}

function bar(element) {
  const letters = [...(element.dataset.cells ?? "")];
  const row = letters.map((letter, at) => {
    const cell = document.createElement("i");
    cell.className = letter;
    cell.title = (slots[element.dataset.zone] ?? slots[""])[at] ?? "";
    return cell;
  });
  document.getElementById("desk-bar").replaceChildren(...row);
}

function pick(element) {
  picked?.classList.remove("chosen");
  picked = element;
  element.classList.add("chosen");
  card.classList.add("open");
  show(element);
  // On a phone the card lies over the lower part of the screen: the desk goes where it can be seen.
  if (innerWidth <= 640) {
    const behavior = matchMedia("(prefers-reduced-motion: reduce)").matches ? "auto" : "smooth";
    const { top } = element.getBoundingClientRect();
    scrollBy({ top: top - innerHeight * 0.22, behavior });
    const { left, width } = element.getBoundingClientRect();
    plan.scrollBy({ left: left + width / 2 - innerWidth / 2, behavior });
  }
}

function drop() {
  picked?.classList.remove("chosen");
  picked = null;
  card.classList.remove("open");
  document.getElementById("desk-some").hidden = true;
  document.getElementById("desk-none").hidden = false;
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
  plan.addEventListener("pointerover", (event) => {
    const element = event.target.closest("a.desk");
    if (element && event.pointerType === "mouse" && !picked) show(element);
  });
  plan.addEventListener("focusin", (event) => {
    const element = event.target.closest("a.desk");
    if (!element) return;
    rove(element);
    if (!picked || picked === element) show(element);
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
      if (form && !form.hidden) form.querySelector("button").focus();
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
  document.addEventListener("keydown", (event) => {
    if (event.key !== "Escape" || !picked) return;
    picked.focus();
    drop();
  });
}

// A table is of what was sent, whatever the filter holds by now.
const asked = query();
const refresh = live(plan ? query : () => asked, take);
