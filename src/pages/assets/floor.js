// A hall as the editor holds it: what can be reckoned about it without a page. Numbers are plan units.

const HALF_DEPTH = 36;
const CHAIR_DEPTH = 50;
const USUAL_SIZES = { desk: { width: 120, height: 72 }, room: { width: 240, height: 180 }, parking: { width: 130, height: 260 } };

/**
 * The size of a desk before it is rotated: its own, or the usual one of its kind.
 * @param {{ kind?: "desk" | "room" | "parking", size?: { width: number, height: number } | null }} desk
 */
export const sizeOf = (desk) => desk.size ?? USUAL_SIZES[desk.kind ?? "desk"];

let keys = 0;
const keyed = (thing) => ({ key: (keys += 1), ...thing });

/** Gives each thing the key of one that was there and is the same, and any other a new one. */
const keyedAs = (before, isSame) => {
  const left = [...before];
  return (thing) => {
    const at = left.findIndex((other) => isSame(thing, other));
    return at < 0 ? keyed(thing) : { key: left.splice(at, 1)[0].key, ...thing };
  };
};
const nothing = { zones: [], desks: [], walls: [], words: [] };

/**
 * The hall that a node sent. Zones are named by their keys within it, since new ones have no id yet. What `before` has too keeps
 * the key that it has there, so that what is chosen stays chosen.
 */
export function opened(body, before = nothing) {
  keys = Math.max(keys, ...Object.values(before).flatMap((list) => (Array.isArray(list) ? list.map((thing) => thing.key) : [])));
  const byName = (name) => (thing, other) => (other.id ? other.id === thing.id : other[name] === thing[name]);
  const alike = (thing, other) => same(thing, bare(other));
  const zones = body.zones
    .map((zone) => ({ id: zone.id, name: zone.name, kind: zone.kind, rules: zone.rules }))
    .map(keyedAs(before.zones, byName("name")));
  const keyOf = new Map(zones.map((zone) => [zone.id, zone.key]));
  const desks = body.desks
    .map((desk) => ({
      id: desk.id,
      label: desk.label,
      x: desk.x,
      y: desk.y,
      rotation: desk.rotation,
      zone: keyOf.get(desk.zone) ?? null,
      features: [...desk.features].sort(),
      kind: desk.kind ?? "desk",
      capacity: desk.capacity ?? null,
      size: desk.size ?? null,
      active: desk.active,
    }))
    .map(keyedAs(before.desks, byName("label")));
  const { width, height } = body.plan;
  const walls = body.plan.walls.map(keyedAs(before.walls, alike));
  const words = body.plan.labels.map(keyedAs(before.words, alike));
  return { name: body.name, width, height, zones, desks, walls, words };
}

/** As text in which the order of fields does not count: a node has another than what was drawn here. */
const text = (value) =>
  JSON.stringify(value, (_, inner) => (inner && typeof inner === "object" && !Array.isArray(inner) ? Object.fromEntries(Object.entries(inner).sort(([a], [b]) => (a < b ? -1 : 1))) : inner));
const same = (one, other) => text(one) === text(other);
const bare = ({ key: _, ...thing }) => thing;
const zoneIn = (floor, key) => {
  const zone = floor.zones.find((zone) => zone.key === key);
  return zone && (zone.id ?? zone.name);
};
const deskBody = (floor, desk) => ({ ...bare(desk), zone: zoneIn(floor, desk.zone) ?? null });

/** What is sent to be saved: the hall, and of its desks those that are new or not as they were. */
export function toSave(floor, base) {
  const before = new Map(base.desks.filter((desk) => desk.id).map((desk) => [desk.id, deskBody(base, desk)]));
  const desks = floor.desks.map((desk) => deskBody(floor, desk));
  return {
    name: floor.name,
    plan: { width: floor.width, height: floor.height, walls: floor.walls.map(bare), labels: floor.words.map(bare) },
    zones: floor.zones.map(bare),
    desks: desks.filter((desk) => !desk.id || !same(desk, before.get(desk.id))),
  };
}

export const isAsIn = (floor, base) => same(toSave(floor, base), toSave(base, base));

/**
 * My changes since `base` on top of what somebody else has made of it meanwhile. Zones and desks are merged field by field: who
 * moves a desk says nothing about whether it is in service. Where both changed one field, mine counts.
 */
export function merged(base, mine, theirs) {
  const pick = (before, ours, others) => (same(before, ours) ? others : ours);
  const picked = (before, ours, others) => Object.fromEntries(Object.keys(others).map((name) => [name, pick(before[name], ours[name], others[name])]));
  // Walls and words have no ids: those that I took away go from theirs, and those that I drew or moved are added.
  const list = (name) => {
    const [before, ours, others] = [base, mine, theirs].map((floor) => new Set(floor[name].map((thing) => text(bare(thing)))));
    const kept = theirs[name].filter((thing) => ours.has(text(bare(thing))) || !before.has(text(bare(thing))));
    const drawn = (thing) => !before.has(text(bare(thing))) && !others.has(text(bare(thing)));
    return [...kept, ...mine[name].filter(drawn)];
  };
  const result = {
    name: pick(base.name, mine.name, theirs.name),
    width: pick(base.width, mine.width, theirs.width),
    height: pick(base.height, mine.height, theirs.height),
    walls: list("walls"),
    words: list("words"),
  };
  const by = (things) => new Map(things.filter((thing) => thing.id).map((thing) => [thing.id, thing]));
  const zones = { base: by(base.zones), mine: by(mine.zones) };
  const kept = theirs.zones.filter((zone) => zones.mine.has(zone.id) || !zones.base.has(zone.id));
  const fresh = mine.zones.filter((zone) => !zone.id && !theirs.zones.some((other) => other.name === zone.name));
  result.zones = kept.map((zone) => {
    const [before, ours] = [zones.base.get(zone.id), zones.mine.get(zone.id)];
    return before && ours ? { ...picked(before, ours, zone), key: zone.key } : zone;
  });
  result.zones.push(...fresh);
  const zoneOf = (floor, desk) => {
    const zone = floor.zones.find((zone) => zone.key === desk.zone);
    return zone ? (result.zones.find((other) => (zone.id ? other.id === zone.id : other.name === zone.name))?.key ?? null) : null;
  };
  const desks = { base: by(base.desks), mine: by(mine.desks) };
  result.desks = theirs.desks.map((desk) => {
    const [before, ours] = [desks.base.get(desk.id), desks.mine.get(desk.id)];
    const zone = zoneOf(theirs, desk);
    if (!before || !ours) return { ...desk, zone };
    // A zone is known by its id in all three, and by a key of its own in each.
    const isZoneTheirs = same(zoneIn(base, before.zone), zoneIn(mine, ours.zone));
    return { ...picked(before, ours, desk), key: desk.key, zone: isZoneTheirs ? zone : zoneOf(mine, ours) };
  });
  for (const desk of mine.desks) if (!desk.id) result.desks.push({ ...desk, zone: zoneOf(mine, desk) });
  return result;
}

/**
 * A hall as it is in the editor once `sent`, which was part of its past, is `saved`, opened with the keys of `sent`: what was drawn
 * since, on top of what a node has. That is what was sent, unless the answer was lost at first and somebody else has saved before
 * it was asked for again. What was new has ids, by which it will be known; a desk that was taken away meanwhile is there, but out
 * of service.
 */
export function goneOn(floor, sent, saved) {
  const idOf = new Map([...saved.zones, ...saved.desks].map(({ key, id }) => [key, id]));
  const known = (floor) => {
    const now = structuredClone(floor);
    for (const list of ["zones", "desks"]) {
      const fresh = new Set(sent[list].filter((thing) => !thing.id).map((thing) => thing.key));
      for (const thing of now[list]) if (fresh.has(thing.key)) thing.id = idOf.get(thing.key);
      // What somebody else has renamed or removed by now is there as they have it.
      now[list] = now[list].filter((thing) => thing.id || !fresh.has(thing.key));
    }
    return now;
  };
  const [before, now] = [known(sent), known(floor)];
  for (const desk of before.desks) if (!now.desks.some((own) => own.key === desk.key)) now.desks.push({ ...desk, active: false });
  return merged(before, now, saved);
}

/** The label after one: its last number counts on, as wide as it was. */
export function after(label) {
  const [, head, digits, tail] = label.match(/^(.*?)(\d+)(\D*)$/) ?? [null, `${label}-`, "0", ""];
  return `${head}${String(Number(digits) + 1).padStart(digits.length, "0")}${tail}`;
}

/** The next label that no desk has. */
export function freeLabel(desks, like) {
  const taken = new Set(desks.map((desk) => desk.label));
  let label = like;
  while (taken.has(label)) label = after(label);
  return label;
}

/** Desks as one reads them: row by row, from the left. Desks whose middles are within half a table are in one row. */
export function inReadingOrder(desks) {
  const rows = [];
  for (const desk of [...desks].sort((a, b) => a.y - b.y || a.x - b.x)) {
    const row = rows.at(-1);
    if (row && desk.y - row[0].y <= HALF_DEPTH) row.push(desk);
    else rows.push([desk]);
  }
  return rows.flatMap((row) => row.sort((a, b) => a.x - b.x));
}

/** How large desks are drawn so that no two touch: as the plan that members see has it. */
export function tableScale(all) {
  const desks = all.filter((desk) => !desk.size);
  let scale = 1;
  for (let one = 0; one < desks.length; one += 1) {
    const a = desks[one];
    const upright = Math.floor((a.rotation + 45) / 90) % 2 === 1;
    for (let other = one + 1; other < desks.length; other += 1) {
      const [dx, dy] = [Math.abs(a.x - desks[other].x), Math.abs(a.y - desks[other].y)];
      const [along, across] = upright ? [dy, dx] : [dx, dy];
      const [own, others] = [sizeOf(a), sizeOf(desks[other])];
      const room = Math.max(along / ((own.width + others.width) / 2 + 8), across / ((own.height + others.height) / 2 + 8));
      if (room < scale) scale = Math.max(room, 0.2);
    }
  }
  return scale;
}

/** What a desk with its chair covers: left, top, right, bottom. */
export function footprint(desk, scale) {
  const { width, height } = sizeOf(desk);
  const chair = desk.kind === "desk" ? CHAIR_DEPTH : 0;
  const [side, front, back] = [width / 2, height / 2, height / 2 + chair].map((length) => (desk.size ? length : length * scale));
  const { x, y } = desk;
  switch (Math.floor((desk.rotation + 45) / 90) % 4) {
    case 0:
      return [x - side, y - back, x + side, y + front];
    case 1:
      return [x - front, y - side, x + back, y + side];
    case 2:
      return [x - side, y - front, x + side, y + back];
    default:
      return [x - back, y - side, x + front, y + side];
  }
}

/** What was before, and what was undone. Changes of one kind that follow each other quickly are one step. */
export class History {
  #past = [];
  #future = [];
  #kind = null;
  #at = 0;

  constructor(now) {
    this.now = now;
  }

  /** The hall, to be changed: what it was can be had back. */
  change(kind = null) {
    const at = performance.now();
    if (!kind || kind !== this.#kind || at - this.#at > 900) {
      this.#past.push(structuredClone(this.now));
      if (this.#past.length > 200) this.#past.shift();
    }
    this.#future = [];
    [this.#kind, this.#at] = [kind, at];
    return this.now;
  }

  undo() {
    if (!this.#past.length) return false;
    this.#future.push(this.now);
    [this.now, this.#kind] = [this.#past.pop(), null];
    return true;
  }

  redo() {
    if (!this.#future.length) return false;
    this.#past.push(this.now);
    [this.now, this.#kind] = [this.#future.pop(), null];
    return true;
  }
}
