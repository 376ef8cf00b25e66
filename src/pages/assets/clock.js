// The passing of time on an open page. Timers stop while a device sleeps, and its clock may be
// wrong. So this reads the clock every second, and takes from it only how much time has passed.

const TICK_MS = 1000;
/** A longer pause between two ticks was a sleep, or the clock has been set. */
const SLEEP_MS = 20000;
/** Pages act up to this long after a step, so that they do not all ask at the same moment. */
const SPREAD_MS = 3000;

/** How far the node's clock is ahead of the browser's. */
let aheadMs = 0;

/**
 * Takes the node's time from the `main` element of a page that has just arrived.
 * @param {HTMLElement | null} main
 */
export function setClock(main) {
  if (main?.dataset.renderedAt) aheadMs = Number(main.dataset.renderedAt) - Date.now();
}
setClock(document.getElementById("main"));

/**
 * Calls `act` while the page is visible: after each whole step of the node's clock, and when the
 * page is back from being hidden, asleep or offline.
 * @param {number} stepMs
 * @param {(isBack: boolean) => void} act
 */
export function atEvery(stepMs, act) {
  const delayMs = TICK_MS + Math.random() * SPREAD_MS;
  const stepNow = () => Math.floor((Date.now() + aheadMs - delayMs) / stepMs);
  let step = stepNow();
  let tickedAt = Date.now();

  /** @param {boolean} isBack */
  const tick = (isBack) => {
    const isDue = isBack || stepNow() > step;
    step = stepNow();
    tickedAt = Date.now();
    if (isDue && !document.hidden) act(isBack);
  };

  setInterval(() => tick(Math.abs(Date.now() - tickedAt) > SLEEP_MS), TICK_MS);
  document.addEventListener("visibilitychange", () => tick(true));
  addEventListener("online", () => tick(true));
}
