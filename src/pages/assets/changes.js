// Tells a page that its space may have changed.
//
// Over HTTP/1.1 a browser has six connections to a host for all its tabs, and a stream keeps one.
// So only the tab that holds a lease follows a stream. Any other visible tab asks every second for
// the node's log index, and a hidden tab does nothing. No tab hears anything from another, so none
// depends on a holder that has frozen or crashed, or that belongs to another account.
import { fetchWithin } from "./request.js";

const LEASE = "mesto-stream";
const LEASE_MS = 10000;
const POLL_MS = 1000;
const POLL_TIMEOUT_MS = 5000;
/** How long a tab polls after the node has refused its stream, as it does beyond a quota. */
const REFUSED_MS = 15000;

const tab = crypto.getRandomValues(new Uint32Array(2)).join("-");

/** Takes or renews the lease, unless another tab holds it. Without storage, nobody has it. */
function takeLease() {
  try {
    const [holder, renewedAt] = localStorage.getItem(LEASE)?.split(" ") ?? [];
    if (holder !== tab && Math.abs(Date.now() - Number(renewedAt)) < LEASE_MS) return false;

    // Tabs may take it at the same moment. All but the last find that out at their next renewal.
    localStorage.setItem(LEASE, `${tab} ${Date.now()}`);
    return true;
  } catch {
    return false;
  }
}

function releaseLease() {
  try {
    if (localStorage.getItem(LEASE)?.startsWith(`${tab} `)) localStorage.removeItem(LEASE);
  } catch {
    // Without storage there is no lease.
  }
}

/**
 * @typedef {object} Watcher
 * @property {string} space
 * @property {() => number} index The log index that the page shows.
 * @property {() => boolean} isShown Whether the page still has its live part.
 * @property {() => void} changed
 * @property {(isConnected: boolean) => void} connected
 */

/**
 * Watches a space. Returns a function that starts afresh, for when the stream may be dead.
 * @param {Watcher} watcher
 */
export function watch({ space, index, isShown, changed, connected }) {
  /** @type {EventSource | null} */
  let stream = null;
  let refusedAt = 0;
  let isPolling = false;
  /** The index of the last poll. The page is told of each once, however long it takes to catch up. */
  let polled = 0;

  function openStream() {
    const own = new EventSource(`/spaces/${space}/events?after=${index()}`);
    own.addEventListener("ready", () => connected(true));
    own.addEventListener("change", changed);
    own.addEventListener("reset", () => {
      connected(true);
      changed();
    });
    own.addEventListener("error", () => {
      connected(false);
      // The browser connects again by itself, unless it got an answer that is no stream.
      if (own.readyState !== EventSource.CLOSED) return;
      stream = null;
      refusedAt = Date.now();
    });
    return own;
  }

  function closeStream() {
    stream?.close();
    stream = null;
  }

  function rest() {
    closeStream();
    releaseLease();
  }

  async function poll() {
    if (isPolling) return;
    isPolling = true;
    try {
      const response = await fetchWithin("/log-index.json", { cache: "no-store" }, POLL_TIMEOUT_MS);
      if (!response.ok) throw new Error("later");
      const newest = (await response.json()).index;
      connected(true);
      if (newest > index() && newest !== polled) changed();
      polled = newest;
    } catch {
      connected(false);
    }
    isPolling = false;
  }

  function tick() {
    if (document.hidden || !isShown()) return rest();

    const wasRefused = Math.abs(Date.now() - refusedAt) < REFUSED_MS;
    if (!wasRefused && takeLease()) {
      const isLost = stream?.readyState === EventSource.CONNECTING;
      stream ??= openStream();
      if (!isLost) return;
    } else {
      rest();
    }
    poll();
  }

  setInterval(tick, POLL_MS);
  document.addEventListener("visibilitychange", tick);
  document.addEventListener("freeze", rest);
  addEventListener("pagehide", rest);
  tick();

  return () => {
    closeStream();
    tick();
  };
}
