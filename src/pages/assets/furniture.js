// What stands in a hall, drawn for the editor.
import { footprint, sizeOf } from "./floor.js";

/** The average width of a letter of a label, in plan units. */
const LETTER_WIDTH = 18;

/** An element of a drawing. */
export function el(name, attributes = {}, ...children) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [key, value] of Object.entries(attributes)) if (value !== undefined) element.setAttribute(key, value);
  element.append(...children);
  return element;
}

/** A desk with its chair, as the plan of members has it. */
export function drawDesk(desk, isChosen, scale) {
  const isDesk = desk.kind === "desk";
  const has = (feature) => isDesk && desk.features.includes(feature);
  const { width, height } = sizeOf(desk);
  const [x, y] = [width / 2, height / 2];
  const body = el("g", { transform: `rotate(${desk.rotation})` }, el("rect", { class: "ring", x: -x - 8, y: -y - 8, width: width + 16, height: height + 16, rx: 20 }));
  if (isDesk) body.append(el("rect", { class: "chair", x: -24, y: -y - 36, width: 48, height: 23, rx: 11.5 }));
  body.append(el("rect", { class: "top", x: -x, y: -y, width, height, rx: 13 }));
  if (has("monitor")) body.append(el("path", { class: "thing", d: `M-22 ${y - 10}h44` }));
  if (has("lamp")) body.append(el("circle", { class: "thing", cx: x - 14, cy: y - 14, r: 5 }));
  const across = Math.floor((desk.rotation + 45) / 90) % 2 === 1 ? height : width;
  const fit = Math.min(isDesk ? 1 : 1.8, (0.92 * across) / (LETTER_WIDTH * (desk.label.length || 1)));
  const label = el("text", { class: "label", transform: `scale(${fit.toFixed(2)})` });
  label.textContent = desk.label;
  const state = `desk ${desk.active ? "free" : "shut"}${isDesk ? "" : ` ${desk.kind}`}${isChosen ? " chosen" : ""}`;
  return el("g", { class: state, "data-key": desk.key, transform: `translate(${desk.x} ${desk.y}) scale(${desk.size ? 1 : scale.toFixed(3)})` }, body, label);
}

/** A wall; where it alone is chosen, with handles at its ends. */
export function drawWall(wall, isChosen, alone) {
  const ends = { x1: wall.x1, y1: wall.y1, x2: wall.x2, y2: wall.y2 };
  const group = el("g", { class: `wall-item${isChosen ? " chosen" : ""}`, "data-key": wall.key });
  group.append(el("line", { class: "grip", ...ends }), el("line", { class: "wall", ...ends }));
  if (isChosen && alone) {
    for (const end of [1, 2]) group.append(el("circle", { class: "handle", "data-end": end, cx: wall[`x${end}`], cy: wall[`y${end}`], r: 14 }));
  }
  return group;
}

export function drawWord(word, isChosen) {
  const text = el("text", { class: "place", x: word.x, y: word.y });
  text.textContent = word.text;
  const half = word.text.length * 8 + 10;
  const grip = el("rect", { class: "grip", x: word.x - half, y: word.y - 22, width: half * 2, height: 44, rx: 8 });
  return el("g", { class: `word-item${isChosen ? " chosen" : ""}`, "data-key": word.key }, grip, text);
}

/** The ground under each zone's desks, with its name. */
export function drawZones({ zones, desks, width, height }, scale) {
  const layer = el("g");
  zones.forEach((zone, number) => {
    const own = desks.filter((desk) => desk.zone === zone.key).map((desk) => footprint(desk, scale));
    if (!own.length) return;
    const edge = (side, pick) => pick(...own.map((area) => area[side]));
    const x = Math.max(edge(0, Math.min) - 14 * scale, 10);
    const y = Math.max(edge(1, Math.min) - 14 * scale, 10);
    const right = Math.min(edge(2, Math.max) + 14 * scale, width - 10);
    const bottom = Math.min(edge(3, Math.max) + 40 * scale, height - 10);
    const name = el("text", { x: x + 16, y: bottom - 11 });
    name.textContent = zone.name;
    layer.append(el("g", { class: `zone z${(number % 5) + 1}` }, el("rect", { x, y, width: Math.max(right - x, 1), height: Math.max(bottom - y, 1), rx: 18 }), name));
  });
  return layer;
}

/** The patterns that the floor and what is out of service are filled with. */
export function definitions() {
  const dots = el("pattern", { id: "dots", width: 50, height: 50, patternUnits: "userSpaceOnUse" }, el("circle", { cx: 25, cy: 25, r: 2 }));
  const hatch = el("pattern", { id: "hatch", width: 12, height: 12, patternUnits: "userSpaceOnUse", patternTransform: "rotate(45)" }, el("rect", { width: 12, height: 12 }), el("path", { d: "M0 0V12" }));
  return el("defs", {}, dots, hatch);
}
