// Zooms a floor plan with two fingers, or with the wheel and Ctrl. One finger pans it, as it scrolls anything else.
//
// The zoom is kept on the page, so that it outlasts a plan that is drawn anew.

const ZOOM_MAX = 10;
/** How far from a tap, in pixels, a free desk is still taken for its target. */
const REACH_PX = 28;

const page = /** @type {HTMLElement} */ (document.querySelector(".find"));

/** @param {Event} event */
const planOf = ({ target }) => (target instanceof Element ? target.closest("[data-zoom]") : null);

/**
 * Scales a plan, and keeps the point at (x, y) of the window where it is.
 * @param {Element} plan
 * @param {number} factor
 * @param {number} x
 * @param {number} y
 */
function zoom(plan, factor, x, y) {
  const drawing = /** @type {SVGElement} */ (plan.firstElementChild);
  const before = drawing.getBoundingClientRect();
  const wanted = Math.min(ZOOM_MAX, Math.max(1, before.width / plan.clientWidth) * factor);
  const box = document.getElementById("zoom");
  if (box instanceof HTMLInputElement && wanted <= 1) box.checked = false;
  page.style.setProperty("--zoom", String(Math.max(1, wanted)));
  page.classList.toggle("zoomed", wanted > 1);
  const after = drawing.getBoundingClientRect();
  const [across, down] = [(x - before.left) / before.width, (y - before.top) / before.height];
  plan.scrollBy(after.left + across * after.width - x, after.top + down * after.height - y);
}

/** @param {TouchEvent} event */
const spread = ({ touches: [one, other] }) => Math.hypot(one.clientX - other.clientX, one.clientY - other.clientY);

page.addEventListener("change", ({ target }) => target instanceof Element && target.id === "zoom" && page.classList.remove("zoomed"));

let last = 0;
page.addEventListener("touchstart", (event) => (last = event.touches.length === 2 ? spread(event) : 0), { passive: true });
page.addEventListener(
  "touchmove",
  (event) => {
    const plan = planOf(event);
    if (!plan || event.touches.length !== 2 || !last) return;
    if (event.cancelable) event.preventDefault();
    const [one, other] = event.touches;
    zoom(plan, spread(event) / last, (one.clientX + other.clientX) / 2, (one.clientY + other.clientY) / 2);
    last = spread(event);
  },
  { passive: false },
);
page.addEventListener(
  "wheel",
  (event) => {
    const plan = planOf(event);
    if (!plan || !event.ctrlKey) return;
    event.preventDefault();
    zoom(plan, Math.exp(-event.deltaY / 200), event.clientX, event.clientY);
  },
  { passive: false },
);

/**
 * The desk that a click means. A finger that lands beside a small free desk, or on its taken neighbour, means the free one.
 * @param {MouseEvent} event
 * @returns {Element | null}
 */
export function deskAt(event) {
  const hit = event.target instanceof Element ? event.target.closest("a.desk") : null;
  const isFinger = event instanceof PointerEvent && event.pointerType === "touch";
  if (!isFinger || hit?.matches(".free, .mine") || (hit?.getBoundingClientRect().width ?? 0) > 1.5 * REACH_PX) return hit;
  const away = (/** @type {Element} */ desk) => {
    const { x, y, width, height } = desk.getBoundingClientRect();
    return Math.hypot(x + width / 2 - event.clientX, y + height / 2 - event.clientY);
  };
  const near = [...page.querySelectorAll("a.desk.free:not(.dim)")].filter((desk) => away(desk) <= REACH_PX);
  return near.sort((one, other) => away(one) - away(other))[0] ?? hit;
}
