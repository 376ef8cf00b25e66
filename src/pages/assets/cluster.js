// The cluster, live: asks the page for itself every few seconds, puts its new part in the old one's place, and draws rates
// and latencies of this node from its metrics. What happened while one looks is noted with its time.
import { fetchWithin } from "./request.js";

const sparks = document.getElementById("sparks");
const EVERY_MS = 2000;
const TIMEOUT_MS = 4000;
const KEPT = 90;

sparks.hidden = false;
const series = new Map();

/** The counts that the charts need, each summed over its labels; what this page asks for itself is left out. */
export function read(text) {
  const counts = { requests: 0, failures: 0, buckets: new Map(), commit: 0, disk: 0 };
  for (const line of text.split("\n")) {
    if (line.startsWith("#")) continue;
    const [, name, labels = "", value] = line.match(/^(\w+)(?:\{(.*)\})? (\S+)/) ?? [];
    if (!name || /route="(\/admin\/cluster(\/metrics)?|\/metrics)"/.test(labels)) continue;
    const number = Number(value);
    if (name === "mesto_http_requests_total") {
      counts.requests += number;
      if (/status="5/.test(labels)) counts.failures += number;
    } else if (name === "mesto_http_request_duration_seconds_bucket") {
      const bound = labels.match(/le="([^"]+)"/)[1];
      const upTo = bound === "+Inf" ? Infinity : Number(bound);
      counts.buckets.set(upTo, (counts.buckets.get(upTo) ?? 0) + number);
    } else if (name === "mesto_raft_commit_index") counts.commit = number;
    else if (name === "mesto_store_disk_bytes") counts.disk += number;
  }
  return counts;
}

/** The time in milliseconds within which this part of the answers of the last while came, by their buckets. */
export function within(part, before, now) {
  const bounds = [...now.keys()].sort((a, b) => a - b);
  const grown = bounds.map((bound) => now.get(bound) - (before.get(bound) ?? 0));
  const all = grown.at(-1);
  if (!all) return null;
  const at = grown.findIndex((count) => count >= all * part);
  const [low, high] = [at ? bounds[at - 1] : 0, bounds[at]];
  if (high === Infinity) return low * 1000;
  const below = at ? grown[at - 1] : 0;
  return (low + ((all * part - below) / (grown[at] - below || 1)) * (high - low)) * 1000;
}

const shown = (value, unit) => {
  const digits = value >= 100 || Number.isInteger(value) ? 0 : value >= 10 ? 1 : 2;
  return `${value.toLocaleString(document.documentElement.lang, { maximumFractionDigits: digits })}${unit && `\u00a0${unit}`}`;
};

function plot(id, value) {
  const figure = document.getElementById(`chart-${id}`);
  const values = series.get(id) ?? [];
  values.push(value);
  if (values.length > KEPT) values.shift();
  series.set(id, values);
  const known = values.filter((one) => one !== null);
  const unit = figure.dataset.unit ?? "";
  const text = value === null ? "–" : shown(value, unit);
  figure.querySelector("strong").textContent = text;
  const top = Math.max(...known, 0) || 1;
  const svg = figure.querySelector("svg");
  const label = figure.querySelector("figcaption").textContent;
  svg.setAttribute("aria-label", `${label}: ${text}${known.length ? `, ≤ ${shown(Math.max(...known), unit)}` : ""}`);
  let path = "";
  let pen = "M";
  values.forEach((one, at) => {
    if (one === null) return void (pen = "M");
    path += `${pen}${(240 * (KEPT - values.length + at + 1)) / KEPT} ${(52 - (one / top) * 46).toFixed(1)}`;
    pen = "L";
  });
  const line = document.createElementNS("http://www.w3.org/2000/svg", "path");
  line.setAttribute("d", path || "M0 0");
  svg.replaceChildren(line);
}

let last = null;
function draw(counts, lag) {
  const now = performance.now();
  if (last) {
    const seconds = (now - last.at) / 1000;
    // A node that has started anew counts from zero.
    const rate = (name) => Math.max(0, counts[name] - last.counts[name]) / seconds;
    plot("requests", rate("requests"));
    plot("failures", rate("failures"));
    plot("commits", rate("commit"));
    plot("half", within(0.5, last.counts.buckets, counts.buckets));
    plot("slow", within(0.99, last.counts.buckets, counts.buckets));
  }
  plot("lag", lag);
  plot("disk", counts.disk / 1e6);
  last = { at: now, counts };
}

function note(text) {
  const list = document.getElementById("history");
  list.querySelector(".fine")?.remove();
  const line = document.createElement("li");
  const time = document.createElement("time");
  time.textContent = new Date().toLocaleTimeString(document.documentElement.lang);
  line.append(time, ` ${text}`);
  list.prepend(line);
  while (list.children.length > 20) list.lastElementChild.remove();
}

async function look() {
  const live = document.getElementById("cluster-live");
  try {
    const [page, metrics] = await Promise.all([
      fetchWithin("/admin/cluster", { headers: { Accept: "text/html" }, cache: "no-store" }, TIMEOUT_MS),
      fetchWithin("/admin/cluster/metrics", { cache: "no-store" }, TIMEOUT_MS),
    ]);
    const fetched = new DOMParser().parseFromString(await page.text(), "text/html");
    const next = fetched.getElementById("cluster-now");
    if (!page.ok || !next) throw new Error("not now");
    const old = document.getElementById("cluster-now");
    const [{ leader, term }, before] = [next.dataset, old.dataset];
    if (leader !== before.leader || term !== before.term) {
      note((leader === "–" ? sparks.dataset.lost : sparks.dataset.elected).replace("[node]", leader).replace("[term]", term));
    }
    old.replaceWith(document.adoptNode(next));
    for (const part of document.querySelectorAll("[data-polled]")) {
      const fresh = fetched.getElementById(part.id);
      if (fresh && !fresh.isEqualNode(part)) part.replaceWith(document.adoptNode(fresh));
    }
    const lags = [...document.querySelectorAll("#cluster-now [data-lag]")].map((row) => Number(row.dataset.lag));
    if (metrics.ok) draw(read(await metrics.text()), lags.length ? Math.max(...lags) : null);
    if (live.textContent !== sparks.dataset.live) live.textContent = sparks.dataset.live;
  } catch {
    if (live.textContent !== sparks.dataset.notLive) live.textContent = sparks.dataset.notLive;
  }
}

(async () => {
  for (;;) {
    if (!document.hidden) await look();
    await new Promise((done) => setTimeout(done, EVERY_MS));
  }
})();
