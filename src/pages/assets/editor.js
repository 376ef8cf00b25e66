// The editor of floor plans. The hall is held in floor.js; this draws it, takes what mouse, finger and keyboard do, and
// saves. Nothing leaves the browser before it is saved, except the floor's picture, which is uploaded when it is chosen.
import { History, after, freeLabel as labelFreeAmong, goneOn, inReadingOrder, isAsIn, merged, opened, sizeOf, tableScale, toSave } from "./floor.js";
import { definitions, drawDesk, drawWall, drawWord, drawZones, el } from "./furniture.js";
import { fetchWithin } from "./request.js";
import { say as tell } from "./send.js";

const $ = (id) => document.getElementById(id);
const root = $("editor");
const svg = $("canvas");
const words = JSON.parse(root.dataset.say);
const MARGIN = 24;

const first = JSON.parse(root.dataset.floor);
const archived = (first.archived_labels ?? []).map((label) => ({ label }));

/**
 * The next label that no desk has. An archived desk keeps its label.
 * @param {{label: string}[]} desks
 * @param {string} like
 */
const freeLabel = (desks, like) => labelFreeAmong([...desks, ...archived], like);
let version = first.version;
const isNew = !first.id;
const address = root.dataset.save;
let base = opened(first);
let history = new History(structuredClone(base));
const floor = () => history.now;
const chosen = new Set();
let tool = "select";
let pointer = { x: 200, y: 200 };
let begun = null;
let drag = null;
let zoom = 1;
let saving = false;
let attempt = null;
let leaving = false;

// --- words ---

const worded = (id, given = {}) => (words[id] ?? id).replace(/\[(\w+)\]/g, (_, name) => given[name] ?? "");
const announce = (text) => {
  $("editor-say").textContent = "";
  requestAnimationFrame(() => ($("editor-say").textContent = text));
};
const called = (thing) => {
  if (thing.label !== undefined) return worded(thing.active ? "desk" : "off", { label: thing.label, x: thing.x, y: thing.y });
  return thing.text !== undefined ? worded("word", { text: thing.text }) : worded("wall", thing);
};

// --- what there is ---

const kinds = ["desks", "walls", "words"];
const things = () => [...inReadingOrder(floor().desks), ...floor().walls, ...floor().words];
const selected = () => things().filter((thing) => chosen.has(thing.key));
const desksChosen = () => floor().desks.filter((desk) => chosen.has(desk.key));
const kindOf = (thing) => (thing.label !== undefined ? "desk" : thing.text !== undefined ? "word" : "wall");
const grid = () => Number($("grid").value);
const onGrid = (value) => ($("snap").checked ? Math.round(value / grid()) * grid() : Math.round(value));
const inside = (value, most) => Math.min(Math.max(value, 0), most);
const point = ({ x, y }) => ({ x: inside(onGrid(x), floor().width), y: inside(onGrid(y), floor().height) });

// --- drawing ---

let scale = 1;
const hold = (thing) => chosen.has(thing.key);

function drawOver() {
  const layer = el("g", { class: "over" });
  const [only] = selected();
  if (tool === "select" && chosen.size === 1 && kindOf(only) === "desk") {
    const turn = (only.rotation * Math.PI) / 180;
    const away = (far) => [only.x + Math.sin(turn) * far, only.y - Math.cos(turn) * far];
    const [[x1, y1], [x2, y2]] = [away(44), away((sizeOf(only).height / 2 + 76) * (only.size ? 1 : scale))];
    layer.append(el("line", { class: "arm", x1, y1, x2, y2 }), el("circle", { class: "handle", "data-turn": "", cx: x2, cy: y2, r: 14 }));
  }
  if (tool !== "select" && document.activeElement === svg) {
    layer.append(el("path", { class: "crosshair", d: `M${pointer.x - 26} ${pointer.y}h52M${pointer.x} ${pointer.y - 26}v52` }));
  }
  if (begun) layer.append(el("line", { class: "wall begun", x1: begun.x, y1: begun.y, x2: pointer.x, y2: pointer.y }));
  if (drag?.band) {
    const { from, to } = drag;
    layer.append(el("rect", { class: "band", x: Math.min(from.x, to.x), y: Math.min(from.y, to.y), width: Math.abs(from.x - to.x), height: Math.abs(from.y - to.y) }));
  }
  return layer;
}

// Kept between drawings, so that the picture is not decoded again for every move of a desk.
const pictureLayer = el("g", { class: "floor-image" });
pictureLayer.append(el("rect", { rx: 10 }), el("image"));

/**
 * The floor's picture, or else the grid.
 * @param {number} width
 * @param {number} height
 */
function drawGround(width, height) {
  const url = root.dataset.image;
  svg.classList.toggle("with-image", Boolean(url));
  $("picture-off").hidden = !url;
  if (!url) return el("rect", { class: "grid", width, height, rx: 10 });
  for (const part of pictureLayer.children) {
    part.setAttribute("width", String(width));
    part.setAttribute("height", String(height));
  }
  if (pictureLayer.lastChild.getAttribute("href") !== url) pictureLayer.lastChild.setAttribute("href", url);
  return pictureLayer;
}

let over = el("g");
function draw() {
  const { width, height, desks, walls, words } = floor();
  scale = tableScale(desks);
  const whole = [width + 2 * MARGIN, height + 2 * MARGIN];
  svg.setAttribute("viewBox", `${-MARGIN} ${-MARGIN} ${whole.join(" ")}`);
  svg.setAttribute("width", whole[0]);
  svg.setAttribute("height", whole[1]);
  over = drawOver();
  svg.replaceChildren(
    definitions(),
    el("rect", { class: "floor", width, height, rx: 10 }),
    drawGround(width, height),
    drawZones(floor(), scale),
    ...walls.map((wall) => drawWall(wall, hold(wall), chosen.size === 1)),
    ...words.map((word) => drawWord(word, hold(word))),
    ...desks.map((desk) => drawDesk(desk, hold(desk), scale)),
    over,
  );
  root.dataset.tool = tool;
}

function drawOverOnly() {
  const next = drawOver();
  over.replaceWith(next);
  over = next;
}

// --- the panel ---

const put = (id, value) => {
  const input = $(id);
  if (input !== document.activeElement || input.type === "checkbox") input.type === "checkbox" ? (input.checked = value) : (input.value = value);
};
const common = (desks, what) => (new Set(desks.map(what)).size === 1 ? what(desks[0]) : undefined);

function panel() {
  const now = selected();
  const only = now.length === 1 ? now[0] : null;
  const desks = now.filter((thing) => kindOf(thing) === "desk");
  const shown = desks.length ? "desk" : only ? kindOf(only) : now.length ? "wall" : "hall";
  for (const part of root.querySelectorAll("[data-of]")) part.hidden = part.dataset.of !== shown;
  if (shown === "hall") panelOfHall();
  if (shown === "desk") panelOfDesks(desks);
  if (shown === "wall") for (const end of ["x1", "y1", "x2", "y2"]) (put(`wall-${end}`, only?.[end] ?? ""), ($(`wall-${end}`).disabled = !only));
  if (shown === "word" && only) (put("word-text", only.text), put("word-x", only.x), put("word-y", only.y));
  const clean = isAsIn(floor(), base) && !isNew;
  $("editor-state").textContent = saving ? worded("saving") : clean ? "" : worded("unsaved");
  root.dataset.clean = clean;
}

function panelOfHall() {
  put("hall-name", floor().name);
  put("hall-width", floor().width);
  put("hall-height", floor().height);
  const list = $("zones");
  const lines = floor().zones;
  const shown = [...list.children].map((line) => Number(line.dataset.key)).join();
  if (shown !== lines.map((zone) => zone.key).join()) {
    list.replaceChildren(...lines.map((zone) => {
      const line = $("zone-line").content.firstElementChild.cloneNode(true);
      line.dataset.key = zone.key;
      return line;
    }));
  }
  lines.forEach((zone, number) => {
    const line = list.children[number];
    line.className = `z${(number % 5) + 1}`;
    for (const [name, value] of [["zone-name", zone.name], ["zone-kind", zone.kind]]) {
      const input = line.querySelector(`.${name}`);
      if (input !== document.activeElement) input.value = value;
    }
    line.querySelector(".zone-slot").value = zone.rules.slot_minutes ?? "";
  });
}

function panelOfDesks(desks) {
  const one = desks.length === 1;
  $("desk-title").textContent = one ? desks[0].label : worded("selected", { count: desks.length });
  $("one-desk").hidden = !one;
  $("number-desks").hidden = one;
  $("line-up").hidden = desks.length < 2;
  if (one) (put("desk-label", desks[0].label), put("desk-x", desks[0].x), put("desk-y", desks[0].y), put("desk-turn", desks[0].rotation));
  const zone = $("desk-zone");
  const option = (value, text) => Object.assign(document.createElement("option"), { value, textContent: text });
  zone.replaceChildren(option("", worded("no-zone")), ...floor().zones.map((zone) => option(zone.key, zone.name)));
  const inZone = common(desks, (desk) => desk.zone ?? "");
  if (inZone === undefined) zone.prepend(option("mixed", "…"));
  zone.value = inZone === undefined ? "mixed" : inZone;
  $("desk-kind").value = common(desks, (desk) => desk.kind) ?? "";
  put("desk-capacity", common(desks, (desk) => desk.capacity) ?? "");
  for (const side of ["width", "height"]) {
    put(`desk-${side}`, common(desks, (desk) => desk.size?.[side]) ?? "");
    $(`desk-${side}`).placeholder = common(desks, (desk) => sizeOf(desk)[side]) ?? "";
  }
  offerAmenities();
  for (const box of root.querySelectorAll("[data-feature]")) {
    const have = desks.filter((desk) => desk.features.includes(box.dataset.feature)).length;
    box.checked = have === desks.length;
    box.indeterminate = have > 0 && have < desks.length;
  }
  const active = common(desks, (desk) => desk.active);
  $("desk-active").checked = active ?? false;
  $("desk-active").indeterminate = active === undefined;
}

/** Adds a chip for each amenity of the hall that has none yet. */
function offerAmenities() {
  const offered = new Set([...root.querySelectorAll("[data-feature]")].map((box) => box.dataset.feature));
  for (const name of new Set(floor().desks.flatMap((desk) => desk.features))) {
    if (offered.has(name)) continue;
    const chip = $("amenities").querySelector(".chip").cloneNode(true);
    chip.querySelector("input").dataset.feature = name;
    chip.querySelector("span").textContent = name;
    $("amenities").append(chip);
  }
}

/** Gives the chosen desks the amenities that were typed. */
function addAmenity() {
  const names = $("amenity-new").value.split(/[,;]/).map((name) => name.trim()).filter(Boolean);
  if (!names.length) return $("amenity-new").focus();
  history.change();
  for (const desk of desksChosen()) desk.features = [...new Set([...desk.features, ...names])].sort();
  $("amenity-new").value = "";
  refresh();
}

function refresh() {
  for (const key of chosen) if (!things().some((thing) => thing.key === key)) chosen.delete(key);
  draw();
  panel();
}

// --- choosing ---

function choose(keys, quiet) {
  chosen.clear();
  for (const key of keys) chosen.add(key);
  refresh();
  const now = selected();
  if (!quiet) announce(now.length === 1 ? called(now[0]) : now.length ? worded("selected", { count: now.length }) : worded("selected-none"));
}

function use(name) {
  tool = name;
  begun = null;
  for (const button of root.querySelectorAll("[data-tool]")) button.setAttribute("aria-pressed", button.dataset.tool === name);
  if (name !== "select") chosen.clear();
  refresh();
  announce(worded(`tool-${name}`));
}

// --- changing ---

/** Moves things by so much, all of them inside the hall. */
function shift(moving, dx, dy) {
  const { width, height } = floor();
  for (const thing of moving) {
    const xs = kindOf(thing) === "wall" ? [thing.x1, thing.x2] : [thing.x];
    const ys = kindOf(thing) === "wall" ? [thing.y1, thing.y2] : [thing.y];
    dx = Math.min(Math.max(dx, -Math.min(...xs)), width - Math.max(...xs));
    dy = Math.min(Math.max(dy, -Math.min(...ys)), height - Math.max(...ys));
  }
  for (const thing of moving) {
    if (kindOf(thing) === "wall") Object.assign(thing, { x1: thing.x1 + dx, x2: thing.x2 + dx, y1: thing.y1 + dy, y2: thing.y2 + dy });
    else Object.assign(thing, { x: thing.x + dx, y: thing.y + dy });
  }
}

function nudge(dx, dy) {
  history.change("nudge");
  const moving = selected();
  shift(moving, dx, dy);
  refresh();
  announce(moving.length === 1 ? called(moving[0]) : worded("moved", { count: moving.length }));
}

function turn(by) {
  const desks = desksChosen();
  if (!desks.length) return;
  history.change("turn");
  for (const desk of desksChosen()) desk.rotation = (((desk.rotation + by) % 360) + 360) % 360;
  refresh();
  announce(worded("turned", { degrees: desksChosen()[0].rotation }));
}

const fresh = () => Math.max(0, ...things().map((thing) => thing.key), ...floor().zones.map((zone) => zone.key)) + 1_000_000;

function placeDesk(at) {
  const now = history.change();
  const last = now.desks.at(-1);
  const label = last ? freeLabel(now.desks, after(last.label)) : freeLabel([], "A-1");
  const desk = { key: fresh(), label, ...point(at), rotation: last?.rotation ?? 0, zone: last?.zone ?? null, features: [...(last?.features ?? [])], active: true };
  Object.assign(desk, { kind: last?.kind ?? "desk", capacity: last?.capacity ?? null, size: structuredClone(last?.size ?? null) });
  now.desks.push(desk);
  refresh();
  announce(worded("placed", { label, x: desk.x, y: desk.y }));
  return desk;
}

/**
 * Continues a new desk as a row or a column, as far as the pointer. It is one step of the history with that desk.
 * @param {any} first
 * @param {number} count How many desks the hall has without the rest of the row.
 * @param {{ x: number, y: number }} to
 */
function placeRow(first, count, to) {
  const { desks } = floor();
  const end = point(to);
  const axis = Math.abs(end.x - first.x) >= Math.abs(end.y - first.y) ? "x" : "y";
  const isUpright = Math.round(first.rotation / 90) % 2 === 1;
  const { width, height } = sizeOf(first);
  // Desks behind each other need room for a chair between them.
  const pitch = onGrid((axis === "x") !== isUpright ? width + 20 : height + 80);
  const distance = end[axis] - first[axis];
  desks.length = count;
  for (let step = 1; step <= Math.abs(distance) / pitch; step += 1) {
    const label = freeLabel(desks, after(desks.at(-1).label));
    desks.push({ ...structuredClone(first), key: fresh(), label, [axis]: first[axis] + Math.sign(distance) * step * pitch });
  }
  draw();
}

function placeWall(from, to) {
  if (from.x === to.x && from.y === to.y) return;
  history.change().walls.push({ key: fresh(), x1: from.x, y1: from.y, x2: to.x, y2: to.y });
  refresh();
  announce(called(floor().walls.at(-1)));
}

function placeWord(at) {
  const word = { key: fresh(), ...point(at), text: worded("new-word") };
  history.change().words.push(word);
  use("select");
  choose([word.key]);
  $("word-text").focus();
  $("word-text").select();
}

/** Takes away what is chosen. A desk that was saved cannot go, since bookings refer to it: it is taken out of service. */
function remove() {
  const now = selected();
  if (!now.length) return;
  const change = history.change();
  let off = 0;
  change.desks = change.desks.filter((desk) => {
    if (!chosen.has(desk.key)) return true;
    if (desk.id) (off += 1), (desk.active = false);
    return Boolean(desk.id);
  });
  for (const kind of ["walls", "words"]) change[kind] = change[kind].filter((thing) => !chosen.has(thing.key));
  const said = off ? worded("switched-off", { count: off }) : worded("removed", { count: now.length });
  refresh();
  announce(said);
  if (off) tell(said);
}

function double() {
  const now = selected();
  if (!now.length) return;
  const change = history.change();
  const keys = [];
  for (const thing of now) {
    const { id: _, ...copy } = structuredClone(thing);
    copy.key = fresh();
    if (kindOf(copy) === "desk") copy.label = freeLabel(change.desks, after(copy.label));
    change[{ desk: "desks", wall: "walls", word: "words" }[kindOf(copy)]].push(copy);
    keys.push(copy.key);
  }
  const step = Math.max(grid(), 10) * 2;
  shift(kinds.flatMap((kind) => change[kind]).filter((thing) => keys.includes(thing.key)), step, step);
  choose(keys);
}

/** Numbers the chosen desks on from a first label, as one reads them. */
function number() {
  const first = $("number-first").value.trim() || $("number-first").placeholder;
  history.change();
  const desks = inReadingOrder(desksChosen());
  const others = floor().desks.filter((desk) => !chosen.has(desk.key));
  let label = first;
  for (const desk of desks) {
    label = freeLabel(others, label);
    desk.label = label;
    label = after(label);
  }
  refresh();
  announce(worded("numbered", { first: desks[0].label, last: desks.at(-1).label }));
}

function align(how) {
  history.change();
  const desks = desksChosen();
  const middle = (axis) => onGrid(desks.reduce((sum, desk) => sum + desk[axis], 0) / desks.length);
  const [x, y] = [middle("x"), middle("y")];
  for (const desk of desks) {
    if (how === "row") desk.y = y;
    if (how === "column") desk.x = x;
  }
  if (how === "spread") {
    const size = (axis) => Math.max(...desks.map((desk) => desk[axis])) - Math.min(...desks.map((desk) => desk[axis]));
    const axis = size("x") >= size("y") ? "x" : "y";
    const sorted = [...desks].sort((a, b) => a[axis] - b[axis]);
    const [from, step] = [sorted[0][axis], size(axis) / (sorted.length - 1)];
    sorted.forEach((desk, at) => (desk[axis] = Math.round(from + at * step)));
  }
  refresh();
  announce(worded("moved", { count: desks.length }));
}

function back(how) {
  const worked = history[how]();
  refresh();
  announce(worded(worked ? `${how === "undo" ? "un" : "re"}done` : `nothing-to-${how}`));
}

// --- mouse and finger ---

function at(event) {
  const { x, y } = new DOMPoint(event.clientX, event.clientY).matrixTransform(svg.getScreenCTM().inverse());
  return { x, y };
}
const keyAt = (event) => Number(event.target.closest("[data-key]")?.dataset.key) || null;

svg.addEventListener("pointerdown", (event) => {
  if (event.button || drag) return;
  const from = at(event);
  const key = keyAt(event);
  const many = event.shiftKey || event.ctrlKey || event.metaKey || $("several").checked;
  if (tool === "desk") {
    drag = { row: placeDesk(from), after: floor().desks.length };
  } else if (tool === "word") {
    return event.preventDefault(), placeWord(from);
  } else if (tool === "wall") {
    begun = pointer = point(from);
    drag = { wall: true };
  } else if (event.target.dataset.turn !== undefined) {
    drag = { turning: desksChosen()[0].key, from };
  } else if (event.target.dataset.end) {
    drag = { end: event.target.dataset.end, key, from };
  } else if (key) {
    if (many && chosen.has(key)) return choose([...chosen].filter((other) => other !== key));
    if (!chosen.has(key)) choose(many ? [...chosen, key] : [key]);
    drag = { from, start: structuredClone(selected()) };
  } else if (event.pointerType === "touch") {
    return;
  } else {
    drag = { band: true, from, to: from, before: many ? [...chosen] : [] };
  }
  svg.setPointerCapture(event.pointerId);
  svg.focus({ preventScroll: true });
  event.preventDefault();
});

svg.addEventListener("pointermove", (event) => {
  if (!drag) return;
  const to = at(event);
  if (drag.wall) {
    pointer = point(to);
    if (event.shiftKey) Math.abs(pointer.x - begun.x) > Math.abs(pointer.y - begun.y) ? (pointer.y = begun.y) : (pointer.x = begun.x);
    return drawOverOnly();
  }
  if (drag.row) return placeRow(drag.row, drag.after, to);
  if (drag.band) {
    drag.to = to;
    return drawOverOnly();
  }
  if (!drag.moved && Math.hypot(to.x - drag.from.x, to.y - drag.from.y) < 4) return;
  if (!drag.moved) history.change();
  drag.moved = true;
  if (drag.turning) {
    const desk = floor().desks.find((desk) => desk.key === drag.turning);
    const degrees = (Math.atan2(to.x - desk.x, desk.y - to.y) * 180) / Math.PI + 360;
    const step = event.shiftKey ? 1 : 15;
    desk.rotation = (Math.round(degrees / step) * step) % 360;
  } else if (drag.end) {
    const wall = floor().walls.find((wall) => wall.key === drag.key);
    const { x, y } = point(to);
    Object.assign(wall, { [`x${drag.end}`]: x, [`y${drag.end}`]: y });
  } else {
    const [first] = drag.start;
    const [x, y] = kindOf(first) === "wall" ? ["x1", "y1"] : ["x", "y"];
    const moving = selected();
    for (const thing of moving) Object.assign(thing, structuredClone(drag.start.find((one) => one.key === thing.key)));
    shift(moving, onGrid(first[x] + to.x - drag.from.x) - first[x], onGrid(first[y] + to.y - drag.from.y) - first[y]);
  }
  draw();
});

function letGo(event) {
  const done = drag;
  drag = null;
  if (!done) {
    if (event.pointerType === "touch" && tool === "select" && !keyAt(event) && chosen.size) choose([]);
    return;
  }
  if (done.wall) {
    const from = begun;
    begun = null;
    placeWall(from, pointer);
    return refresh();
  }
  if (done.row && floor().desks.length > done.after) announce(worded("numbered", { first: done.row.label, last: floor().desks.at(-1).label }));
  if (done.band) {
    const [left, right] = [done.from.x, done.to.x].sort((a, b) => a - b);
    const [top, bottom] = [done.from.y, done.to.y].sort((a, b) => a - b);
    const holds = (x, y) => x >= left && x <= right && y >= top && y <= bottom;
    const caught = things().filter((thing) => (kindOf(thing) === "wall" ? holds(thing.x1, thing.y1) && holds(thing.x2, thing.y2) : holds(thing.x, thing.y)));
    return choose([...done.before, ...caught.map((thing) => thing.key)]);
  }
  refresh();
  const now = selected();
  if (done.moved && now.length) announce(now.length === 1 ? called(now[0]) : worded("moved", { count: now.length }));
}
svg.addEventListener("pointerup", letGo);
svg.addEventListener("pointercancel", () => {
  if (drag?.moved) history.undo();
  drag = begun = null;
  refresh();
});

// --- keyboard ---

const arrows = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };

function step(by) {
  const all = things();
  if (!all.length) return;
  const here = all.findIndex((thing) => chosen.has(thing.key));
  choose([all[here < 0 ? (by > 0 ? 0 : all.length - 1) : (here + by + all.length) % all.length].key]);
}

function enter() {
  if (tool === "desk") placeDesk(pointer);
  else if (tool === "word") placeWord(pointer);
  else if (tool === "wall" && begun) {
    const from = begun;
    begun = null;
    placeWall(from, pointer);
  } else if (tool === "wall") {
    begun = { ...pointer };
    announce(worded("wall-begun", pointer));
  } else if (chosen.size) {
    const first = root.querySelector("[data-of]:not([hidden]) :is(input, select, button):not([hidden])");
    root.querySelector("#one-desk:not([hidden]) #desk-label")?.offsetParent ? $("desk-label").focus() : first?.focus();
  } else step(1);
}

const plain = {
  v: () => use("select"), d: () => use("desk"), w: () => use("wall"), t: () => use("word"),
  r: (event) => turn(event.shiftKey ? 15 : 90), "[": () => step(-1), "]": () => step(1), Enter: enter, " ": enter,
  Delete: remove, Backspace: remove, "+": () => enlarge(1.25), "=": () => enlarge(1.25), "-": () => enlarge(0.8),
  Escape: () => (begun ? ((begun = null), refresh()) : tool !== "select" ? use("select") : choose([])),
};
const withControl = {
  z: (event) => back(event.shiftKey ? "redo" : "undo"), y: () => back("redo"), d: double,
  a: () => (use("select"), choose(things().map((thing) => thing.key))),
};

/** Keys go by what they say; on a layout of other letters, by where they are. */
const keyOf = (event) => {
  const key = event.key.length === 1 ? event.key.toLowerCase() : event.key;
  const code = event.code.replace(/^Key/, "").toLowerCase();
  return /^[\u0400-\u04ff]$/.test(key) ? ({ bracketleft: "[", bracketright: "]" }[code] ?? code) : key;
};

svg.addEventListener("keydown", (event) => {
  if (event.altKey) return;
  const arrow = arrows[event.key];
  const key = keyOf(event);
  if (event.ctrlKey || event.metaKey) {
    if (!withControl[key]) return;
    withControl[key](event);
  } else if (arrow) {
    const by = event.shiftKey ? 1 : $("snap").checked ? grid() : 10;
    if (tool === "select" && chosen.size) nudge(arrow[0] * by, arrow[1] * by);
    else if (tool === "select") step(arrow[0] + arrow[1]);
    else {
      pointer = { x: inside(pointer.x + arrow[0] * by, floor().width), y: inside(pointer.y + arrow[1] * by, floor().height) };
      drawOverOnly();
      announce(worded("pointer", pointer));
    }
  } else if (plain[key]) plain[key](event);
  else return;
  event.preventDefault();
});
svg.addEventListener("focus", drawOverOnly);
svg.addEventListener("blur", drawOverOnly);

addEventListener("keydown", (event) => {
  if (!(event.ctrlKey || event.metaKey) || event.altKey) return;
  const key = keyOf(event);
  if (key === "s") event.preventDefault(), save();
  // In a field these undo what was typed there.
  else if ((key === "z" || key === "y") && !event.target.matches("input, textarea, select, #canvas")) event.preventDefault(), withControl[key](event);
});

// --- the panel's inputs ---

function enlarge(by) {
  zoom = Math.min(Math.max(zoom * by, 1), 6);
  if (zoom < 1.05) zoom = 1;
  $("layers").style.width = `${zoom * 100}%`;
}

const whole = (input, least = 0, most = 10_000) => {
  const value = Math.round(Number(input.value));
  return input.value === "" || Number.isNaN(value) ? null : inside(Math.max(value, least), most);
};
/**
 * Shows the number that is used, and says so if another one was typed.
 * @param {HTMLInputElement} input
 * @param {number} value
 */
function showUsed(input, value) {
  if (input.value !== "" && Number(input.value) !== value) tell(worded("adjusted", { typed: input.value, value }));
  input.value = String(value);
}
function typed(id, kind, change) {
  let used;
  $(id).addEventListener("change", (event) => {
    if (typeof used === "number" && event.target.value !== "") showUsed(event.target, used);
    used = undefined;
  });
  $(id).addEventListener("input", (event) => {
    const value = event.target.type === "number" ? whole(event.target) : event.target.value;
    if (value === null) return;
    history.change(`${kind} ${[...chosen].join()}`);
    used = change(value);
    refresh();
  });
}
const one = () => selected()[0];
const wallEnds = (name) => floor().walls.flatMap((wall) => [`${name}1`, `${name}2`].map((end) => [wall, end]));
const edge = (name, outline) => Math.max(1, ...[...floor().desks, ...floor().words].map((item) => item[name]), ...wallEnds(name).map(([wall, end]) => wall[end]).filter((at) => at !== outline));
// Names are held as a node will have them, without spaces around them: by these it is known again what was saved.
typed("hall-name", "name", (value) => (floor().name = value.trim()));
// The hall does not become smaller than what stands in it; walls along its edge go with the edge.
for (const [id, side, axis] of [["hall-width", "width", "x"], ["hall-height", "height", "y"]]) {
  $(id).addEventListener("change", (event) => {
    const value = whole(event.target, 1);
    if (value !== null) {
      const hall = history.change();
      const outline = hall[side];
      const along = wallEnds(axis).filter(([wall, end]) => wall[end] === outline);
      hall[side] = Math.max(value, edge(axis, outline));
      for (const [wall, end] of along) wall[end] = hall[side];
    }
    showUsed(event.target, floor()[side]);
    refresh();
  });
}
typed("desk-label", "label", (value) => (one().label = value.trim()));
typed("desk-x", "x", (value) => (one().x = inside(value, floor().width)));
typed("desk-y", "y", (value) => (one().y = inside(value, floor().height)));
typed("desk-turn", "turn", (value) => (one().rotation = value % 360));
typed("word-text", "text", (value) => (one().text = value.trim()));
typed("word-x", "x", (value) => (one().x = inside(value, floor().width)));
typed("word-y", "y", (value) => (one().y = inside(value, floor().height)));
for (const end of ["x1", "y1", "x2", "y2"]) typed(`wall-${end}`, end, (value) => (one()[end] = inside(value, end[0] === "x" ? floor().width : floor().height)));

$("desk-zone").addEventListener("change", (event) => {
  if (event.target.value === "mixed") return;
  history.change();
  for (const desk of desksChosen()) desk.zone = Number(event.target.value) || null;
  refresh();
});
$("desk-kind").addEventListener("change", (event) => {
  history.change();
  for (const desk of desksChosen()) desk.kind = event.target.value;
  refresh();
});
// A blank field removes the capacity, or restores the usual size.
for (const name of ["capacity", "width", "height"]) {
  $(`desk-${name}`).addEventListener("change", ({ target }) => {
    const value = whole(target, Number(target.min), Number(target.max));
    history.change();
    for (const desk of desksChosen()) {
      if (name === "capacity") desk.capacity = value;
      else desk.size = value === null ? null : { ...sizeOf(desk), [name]: value };
    }
    if (value !== null) showUsed(target, value);
    refresh();
  });
}
$("amenity-new").addEventListener("keydown", (event) => event.key === "Enter" && addAmenity());
$("desk-active").addEventListener("change", (event) => {
  history.change();
  for (const desk of desksChosen()) desk.active = event.target.checked;
  refresh();
});
root.addEventListener("change", (event) => {
  const feature = event.target.dataset?.feature;
  if (!feature) return;
  history.change();
  for (const desk of desksChosen()) {
    const others = desk.features.filter((own) => own !== feature);
    desk.features = event.target.checked ? [...others, feature].sort() : others;
  }
  refresh();
});

$("zones").addEventListener("input", (event) => {
  const key = Number(event.target.closest("li").dataset.key);
  const field = event.target.className.replace("zone-", "");
  const zone = history.change(`zone ${key} ${field}`).zones.find((zone) => zone.key === key);
  if (field === "slot") zone.rules = { ...zone.rules, slot_minutes: Number(event.target.value) || null };
  else zone[field] = event.target.value.trim();
  refresh();
});
$("zones").addEventListener("click", (event) => {
  if (!event.target.closest("button")) return;
  const key = Number(event.target.closest("li").dataset.key);
  const now = history.change();
  now.zones = now.zones.filter((zone) => zone.key !== key);
  for (const desk of now.desks) if (desk.zone === key) desk.zone = null;
  refresh();
});

const acts = {
  undo: () => back("undo"), redo: () => back("redo"), larger: () => enlarge(1.25), smaller: () => enlarge(0.8), save: () => save(),
  remove, double, number, amenity: addAmenity, row: () => align("row"), column: () => align("column"), spread: () => align("spread"),
  "turn-left": () => turn(-90), "turn-right": () => turn(90), merge: () => settle(true), theirs: () => settle(false),
  confirm: () => save(true),
  zone() {
    const now = history.change();
    let name = worded("new-zone");
    while (now.zones.some((zone) => zone.name === name)) name = after(name);
    now.zones.push({ key: fresh(), name, kind: "open", rules: {} });
    refresh();
    const input = $("zones").lastElementChild.querySelector("input");
    input.focus();
    input.select();
  },
};
root.addEventListener("click", (event) => {
  const button = event.target.closest("button");
  if (button?.dataset.tool) use(button.dataset.tool);
  else if (button?.dataset.act) acts[button.dataset.act]();
});

// --- the floor's picture ---

/**
 * Uploads the picture of a hall, or removes it.
 * @param {string} hall The hall's id.
 * @param {File | null} file
 * @returns {Promise<string>} Why it failed; empty if it did not.
 */
async function sendPicture(hall, file) {
  const post = async () => {
    const body = new FormData();
    body.set("form", root.dataset.form);
    body.set("key", random());
    body.set(file ? "image" : "remove", file ?? "yes");
    return understood(await fetch(`${root.dataset.halls}${hall}/image`, { method: "POST", body, headers: { Accept: "application/json" } }));
  };
  if (file) tell(worded("image-sending"), 0);
  try {
    let answer = await post();
    if (answer.said?.code === "form_refused" && (await renewForm())) answer = await post();
    tell("");
    if (answer.lost) return worded(answer.lost);
    if (answer.status >= 300) return answer.said.errors?.[0]?.said ?? answer.said.why ?? answer.said.title;
    root.dataset.image = answer.said.url ?? "";
    draw();
    tell(worded(file ? "image-saved" : "image-removed"));
    return "";
  } catch {
    tell("");
    return worded("image-failed");
  }
}

/**
 * Enlarges the hall to the proportions of its picture, so that no desk stands beside the picture.
 * @param {File} file
 */
async function takeShape(file) {
  const picture = await createImageBitmap(file).catch(() => null);
  if (!picture) return;
  const { width, height } = floor();
  const ratio = picture.width / picture.height;
  const [side, value] = ratio > width / height ? ["width", height * ratio] : ["height", width / ratio];
  if (value < floor()[side] * 1.02) return;
  $(`hall-${side}`).value = String(Math.round(value));
  $(`hall-${side}`).dispatchEvent(new Event("change"));
}

/** @param {File | null} file */
async function changePicture(file) {
  const { maxBytes, tooLarge } = $("picture").dataset;
  const isTooLarge = file && file.size > Number(maxBytes);
  if (file && !isTooLarge) await takeShape(file);
  // A new hall has no address yet. Saving it uploads the chosen file.
  if (isNew && !isTooLarge) return save();
  trouble(isTooLarge ? tooLarge : await sendPicture(first.id, file));
  $("picture").value = "";
}
$("picture").addEventListener("change", ({ target }) => target.files[0] && changePicture(target.files[0]));
$("picture-off").addEventListener("click", () => changePicture(null));

// --- saving ---

const wait = (ms) => new Promise((done) => setTimeout(done, ms));
const random = () => [...crypto.getRandomValues(new Uint8Array(12))].map((byte) => byte.toString(16).padStart(2, "0")).join("");

/** The page anew, as it would be opened now; nothing where whoever looks has to sign in first, or nobody answers. */
async function pageAnew() {
  const response = await fetch(location.pathname, { headers: { Accept: "text/html" } });
  return response.ok && !response.redirected ? new DOMParser().parseFromString(await response.text(), "text/html") : null;
}

/** Who has signed in anew since the page was opened has a session with forms of its own. */
async function renewForm() {
  const form = (await pageAnew())?.getElementById("editor")?.dataset.form;
  if (form) root.dataset.form = form;
  return Boolean(form);
}

/**
 * What an answer means. Not all come from the editor's handler: what is around it answers with a problem of the API, and what is
 * around the node, such as a proxy, with anything.
 */
async function understood(response) {
  if (response.redirected) return { lost: "signed-out" };
  const isJson = (response.headers.get("content-type") ?? "").includes("json");
  if (!isJson) return { status: response.status, said: { title: `${response.status} ${response.statusText}` }, again: response.ok || response.status >= 500 };
  const said = await response.json();
  return { status: response.status, said: { ...said, why: said.why ?? said.detail }, again: !response.ok && (said.retry ?? said.retryable) };
}

/** The answer to one save, asked for again under the same key while nobody knows what became of it. */
async function send(body, confirmed) {
  // On top of another version it is another request, though it may read the same.
  if (attempt?.body !== body || attempt.version !== version) attempt = { body, version, key: `floor-${random()}` };
  let renewed = false;
  for (const pause of [300, 600, 1000, 1500, 2000, 3000, 4000, 0]) {
    try {
      const ask = async () => {
        const response = await fetchWithin(address, {
          method: "PUT",
          headers: {
            Accept: "application/json", "Content-Type": "application/json", "Idempotency-Key": attempt.key,
            "Mesto-Form": root.dataset.form, ...(!isNew && { "If-Match": `"v${version}"` }),
            ...(confirmed && { "Mesto-Confirmed": "yes" }),
          },
          body,
        }, 20000);
        return understood(response);
      };
      let answer = await ask();
      if (answer.said?.code === "form_refused" && !renewed) {
        renewed = await renewForm();
        if (renewed) answer = await ask();
      }
      if (!answer.again) return answer;
    } catch {
      // The node is gone, or there is no network: asked again below.
    }
    if (!pause) return { lost: "no-answer" };
    tell(worded("no-answer"), 0);
    await wait(pause);
  }
}

function trouble(title, why = "", list = [], clash = false) {
  const box = $("editor-trouble");
  box.hidden = !title;
  $("editor-trouble-title").textContent = title;
  $("editor-trouble-why").textContent = why;
  $("editor-trouble-list").replaceChildren(...list.map((line) => Object.assign(document.createElement("li"), { textContent: line })));
  $("editor-clash").hidden = !clash;
  $("editor-confirm").hidden = true;
  if (title) box.focus();
}

/** Where something is wrong, by what it is called on the plan. */
function named(pointer, body) {
  const [, list, number] = pointer.split("/");
  if (list === "desks") return body.desks[number]?.label || `№ ${Number(number) + 1}`;
  if (list === "zones") return body.zones[number]?.name || `№ ${Number(number) + 1}`;
  return list === "name" ? body.name : pointer;
}

/** The floor whose affected bookings were shown last. Consent holds for that one only. */
let warnedOf;

async function save(confirmed = false) {
  if (saving) return;
  saving = true;
  panel();
  const sent = structuredClone(floor());
  const body = toSave(sent, base);
  const answer = await send(JSON.stringify(body), confirmed && warnedOf === JSON.stringify(body));
  saving = false;
  if (answer.lost) {
    trouble(worded(answer.lost));
  } else if (answer.status === 412) {
    trouble(answer.said.title, worded("clash"), [], true);
  } else if (answer.said.affected) {
    warnedOf = JSON.stringify(body);
    trouble(answer.said.title, answer.said.why, answer.said.affected);
    $("editor-confirm").hidden = false;
  } else if (answer.status >= 300) {
    trouble(answer.said.title, answer.said.why, (answer.said.errors ?? []).map((error) => `${named(error.pointer, body)}: ${error.said ?? error.detail}`));
  } else {
    sealed(sent, answer.said);
    trouble("");
    if (isNew) return moveOn(answer.said.id);
    tell(worded("saved"));
    renewTable();
  }
  panel();
}

/** What was sent is saved; what was drawn while it was on its way is a change since, on top of what the node has now. */
function sealed(sent, body) {
  const mine = floor();
  version = body.version;
  base = opened(body, sent);
  history = new History(structuredClone(base));
  if (!isAsIn(mine, sent)) goOn(goneOn(mine, sent, base));
  refresh();
}

function goOn(floor) {
  history.change();
  history.now = floor;
}

/** A hall that was new has a page of its own now; what is not saved yet goes along. */
async function moveOn(id) {
  const [file] = $("picture").files;
  if (file) {
    // Another save meanwhile would make the hall again.
    saving = true;
    sessionStorage.setItem(pictureTrouble(id), await sendPicture(id, file));
  }
  if (!isAsIn(floor(), base)) sessionStorage.setItem(luggage(id), JSON.stringify(floor()));
  leaving = true;
  location.assign(`${root.dataset.halls}${id}?done=saved`);
}
const luggage = (id) => `mesto-floor-${id}`;
const pictureTrouble = (id) => `mesto-picture-${id}`;

/** The hall is now as a node has it. What was undone before lies in the past: a desk that was saved stays. */
function taken(body) {
  const labels = new Set(selected().map((thing) => thing.label));
  version = body.version;
  base = opened(body);
  history = new History(structuredClone(base));
  renewTable();
  choose(floor().desks.filter((desk) => labels.has(desk.label)).map((desk) => desk.key), true);
}

/** The table below the plan says what is saved. */
async function renewTable() {
  try {
    const next = (await pageAnew())?.getElementById("desks");
    const old = $("desks");
    if (!next || !old) return;
    next.open = old.open;
    old.replaceWith(document.adoptNode(next));
  } catch {
    // It is said anew with the next page.
  }
}

/** Somebody else has saved meanwhile: what is mine on top of it, to be looked at and saved; or only theirs. */
async function settle(withMine) {
  try {
    const response = await fetch(address, { headers: { Accept: "application/json" }, cache: "no-store" });
    if (response.redirected) return trouble(worded("signed-out"));
    if (!response.ok) return trouble(worded("no-answer"));
    const body = await response.json();
    const [mine, before] = [floor(), base];
    taken(body);
    if (withMine) goOn(merged(before, mine, floor()));
    trouble("");
    refresh();
    if (withMine) tell(worded("merged"));
  } catch {
    trouble(worded("no-answer"));
  }
}

addEventListener("beforeunload", (event) => {
  if (!leaving && !isAsIn(floor(), base)) event.preventDefault();
});

root.hidden = false;
use("select");
trouble(sessionStorage.getItem(pictureTrouble(first.id)) ?? "");
sessionStorage.removeItem(pictureTrouble(first.id));
const brought = sessionStorage.getItem(luggage(first.id));
if (brought) {
  sessionStorage.removeItem(luggage(first.id));
  goOn(JSON.parse(brought));
  refresh();
}
