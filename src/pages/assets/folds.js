// The folds of the desk search behave like menus: a click elsewhere, Escape or leaving one closes it.

const openFolds = () => [...document.querySelectorAll("details.find-fold[open]")];

/** Closes the folds, and gives the focus back to the one that had it. */
export function closeFolds() {
  for (const fold of openFolds()) {
    if (fold.contains(document.activeElement)) fold.querySelector("summary")?.focus();
    fold.removeAttribute("open");
  }
}

/** @param {Event} event */
function closeOthers({ target }) {
  if (!(target instanceof Node)) return;
  for (const fold of openFolds()) if (!fold.contains(target)) fold.removeAttribute("open");
}

document.addEventListener("click", closeOthers);
document.addEventListener("keyup", (event) => event.key === "Tab" && closeOthers(event));
document.addEventListener("keydown", (event) => {
  if (event.key !== "Escape" || !openFolds().length) return;
  event.preventDefault();
  closeFolds();
});
