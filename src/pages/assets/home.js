// The planner on Home. Its button names dates only while they are those that the page has an answer for, and the address keeps
// the choice for Back and a reload.

/** The fields that the address keeps. */
const KEPT = ["space", "from", "desk", "time", "day"];

/**
 * The last tap on each day. An answer that was on its way must not take it back.
 * @type {Map<string, boolean>}
 */
const taps = new Map();

/** The choice that was last asked about here, so that a failing request is not repeated for ever. */
let asked = "";

function planner() {
  const form = document.getElementById("planner");
  return form instanceof HTMLFormElement ? form : null;
}

/**
 * Everything that decides what is booked, as `Choice::summary` writes it.
 * @param {FormData} fields
 */
function summary(fields) {
  return [fields.get("desk"), fields.get("time"), ...fields.getAll("day").sort()].join(" ");
}

/** Shows whether the page answers the present choice, and asks for an answer if none is on its way. */
function compare() {
  const form = planner();
  if (!form) return;

  for (const box of form.querySelectorAll("input")) {
    if (box.type === "checkbox") box.checked = taps.get(box.value) ?? box.checked;
  }

  const fields = new FormData(form);
  const choice = summary(fields);
  const isAnswered = choice === fields.get("shown");
  form.classList.toggle("answered", isAnswered);
  form.classList.toggle("waiting", !isAnswered);

  if (isAnswered) {
    asked = "";
  } else if (!form.dataset.sending && asked !== choice && "requestSubmit" in form) {
    asked = choice;
    form.requestSubmit(form.querySelector("button[name=apply]"));
  }
}

/** @param {HTMLFormElement} form */
function keepInAddress(form) {
  const query = new URLSearchParams();
  for (const [name, value] of new FormData(form)) {
    if (KEPT.includes(name) && typeof value === "string") query.append(name, value);
  }
  history.replaceState(history.state, "", `/?${query.toString()}`);
}

document.addEventListener("change", ({ target }) => {
  const form = planner();
  if (!(target instanceof Element) || !form?.contains(target)) return;

  if (target instanceof HTMLInputElement) taps.set(target.value, target.checked);
  keepInAddress(form);
  compare();
});

new MutationObserver(compare).observe(document.body, {
  subtree: true,
  childList: true,
  attributeFilter: ["data-sending"],
});
addEventListener("pageshow", compare);
compare();
