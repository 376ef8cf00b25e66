// Keeps a page in step with its space. The space's stream says that something has changed; what it is now, the page asks
// for: one question at a time, and again after a growing pause where nobody could answer, so that no change is missed.
import { say, words } from "./send.js";

const find = document.querySelector(".find");
const LONGEST_PAUSE_MS = 15000;
const STEP_MS = 300000;

/** Follows the space. `query()` is what to ask for, `paint(day, quietly)` takes the answer. Returns what asks at once. */
export function live(query, paint) {
  let { index } = find.dataset;
  let asking = false;
  let next = null;
  let failures = 0;
  let timer = 0;
  let stream = null;

  /** The day as it is now; none where nobody can say at present, or ever. */
  async function look() {
    const response = await fetch(`${find.dataset.path}/day.json?${query()}`, { cache: "no-store", signal: AbortSignal.timeout(20000) });
    if (response.ok) return response.json();
    // The space is private or removed by now: the page says so.
    if (response.status === 404) location.reload();
    if (response.status >= 500 || response.status === 429) throw new Error("later");
    return null;
  }

  async function ask(quietly = false) {
    clearTimeout(timer);
    if (asking) {
      next = { quietly: quietly && (next?.quietly ?? true) };
      return;
    }
    asking = true;
    let day = null;
    try {
      day = await look();
      failures = 0;
    } catch {
      const pause = Math.min(LONGEST_PAUSE_MS, 500 * 2 ** failures) * (0.75 + Math.random() / 2);
      failures += 1;
      timer = setTimeout(() => ask(quietly), pause);
    }
    asking = false;
    // What has been asked for meanwhile is newer than this answer; where there was none, it waits for the next try too.
    const wanted = next;
    next = null;
    if (wanted && !failures) return ask(wanted.quietly && quietly);
    if (!day || !find.isConnected) return;
    ({ index } = day);
    paint(day, quietly);
  }

  function follow() {
    if (!find.isConnected) return;
    const own = new EventSource(`/spaces/${find.dataset.space}/events?after=${index}`);
    stream = own;
    let broken = false;
    const changed = () => {
      // The answer to a form may have taken the place of all this.
      if (!find.isConnected) return own.close();
      if (failures) return;
      clearTimeout(timer);
      timer = setTimeout(ask, 40);
    };
    own.addEventListener("change", changed);
    own.addEventListener("reset", changed);
    own.addEventListener("ready", () => {
      if (broken) {
        broken = false;
        say(words.live, 2);
        ask(true);
      }
      find.dataset.live = "yes";
    });
    own.addEventListener("error", () => {
      find.dataset.live = "no";
      if (!broken) {
        broken = true;
        setTimeout(() => stream === own && broken && say(words["not-live"], 4), 1500);
      }
      // A stream that the browser gives up on (any answer that is not a stream) is opened anew.
      if (own.readyState !== EventSource.CLOSED) return;
      setTimeout(() => stream === own && follow(), 1500);
      if (!failures) ask(true);
    });
  }
  addEventListener("pagehide", () => stream.close());
  // A phone that was locked may have a stream that looks open and is dead.
  document.addEventListener("visibilitychange", () => {
    if (document.hidden || !find.isConnected) return;
    stream.close();
    follow();
    ask(true);
  });
  // Slots begin without anybody doing anything, at whole five minutes. Not all pages ask at the same moment.
  const askAtTheNext = () => {
    setTimeout(() => {
      if (!find.isConnected) return;
      if (!document.hidden) ask(true);
      askAtTheNext();
    }, STEP_MS - (Date.now() % STEP_MS) + 1000 + Math.random() * 10000);
  };
  askAtTheNext();
  follow();
  return ask;
}
