// Keeps a page in step with its space. `changes.js` says that something has changed; what it is now, the page asks
// for: one question at a time, and again after a growing pause where nobody could answer, so that no change is missed.
import { watch } from "./changes.js";
import { atEvery } from "./clock.js";
import { mayReload } from "./fresh.js";
import { fetchWithin } from "./request.js";
import { say, words } from "./send.js";

const find = document.querySelector(".find");
const LONGEST_PAUSE_MS = 15000;
const STEP_MS = 300000;

/** Follows the space. `query()` is what to ask for, `paint(day, quietly)` takes the answer. Returns what asks at once. */
export function live(query, paint) {
  let index = Number(find.dataset.index);
  let asking = false;
  let next = null;
  let failures = 0;
  let timer = 0;
  let complaint = 0;
  let isGone = false;

  /** The day as it is now; none where nobody can say at present, or ever. */
  async function look() {
    const response = await fetchWithin(`${find.dataset.path}/day.json?${query()}`, { cache: "no-store" }, 20000);
    if (response.status >= 500 || response.status === 429) throw new Error("later");
    isGone = !response.ok;
    if (response.ok) return response.json();
    // The space is private or removed by now: the page says so.
    if (response.status === 404 && mayReload()) location.reload();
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

  function changed() {
    if (failures) return;
    clearTimeout(timer);
    timer = setTimeout(ask, 40);
  }

  function connected(isConnected) {
    const wasBroken = find.dataset.live === "no";
    find.dataset.live = isConnected ? "yes" : "no";
    if (!isConnected && !wasBroken) {
      complaint = setTimeout(() => {
        complaint = 0;
        say(words["not-live"], 4);
      }, 1500);
    } else if (isConnected && wasBroken) {
      // A break that was too short to be mentioned ends without a word too.
      if (!complaint) say(words.live, 2);
      clearTimeout(complaint);
      ask(true);
    }
  }

  // The answer to a form may have taken the place of all this.
  const isShown = () => find.isConnected && !isGone;
  const restart = watch({ space: find.dataset.space, index: () => index, isShown, changed, connected });

  // Slots begin without anybody doing anything, at whole five minutes.
  atEvery(STEP_MS, (isBack) => {
    if (!find.isConnected) return;
    // A device that has slept may have a stream that looks open and is dead.
    if (isBack) restart();
    ask(true);
  });
  return ask;
}
