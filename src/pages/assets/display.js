// Keeps a display's screen current, and says so when it cannot.
import { fetchWithin } from "./request.js";

const POLL_MS = 3000;
const TIMEOUT_MS = 5000;
/** After this long without an answer, the screen is marked as out of date. */
const STALE_MS = 15000;

const live = document.getElementById("display-live");
const stale = document.getElementById("display-stale");
let shown = "";
let answeredAt = Date.now();

/**
 * @param {HTMLElement} screen
 * @param {HTMLElement} warning
 */
async function refresh(screen, warning) {
  try {
    const response = await fetchWithin("/display/screen.json", { cache: "no-store" }, TIMEOUT_MS);
    /** @type {{ state?: string, live?: string, revoked?: boolean }} */
    const body = response.ok ? await response.json() : {};
    if (body.revoked) location.replace("/display");
    if (body.state && body.live) {
      answeredAt = Date.now();
      warning.hidden = true;
      // An unchanged screen is left alone, so that no button is replaced under a finger.
      if (body.state !== shown) screen.innerHTML = body.live;
      shown = body.state;
    }
  } catch {
    // The node is gone, or there is no network. It is asked again below.
  }
  if (Date.now() - answeredAt > STALE_MS) warning.hidden = false;
  setTimeout(refresh, POLL_MS, screen, warning);
}

if (live && stale) refresh(live, stale);
// Nobody is there to close a message.
setTimeout(() => document.querySelector(".toast")?.remove(), STALE_MS);
