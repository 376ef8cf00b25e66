// What every page has: forms that are sent again when an answer is lost, a word when the network goes and comes back, and
// the page for the time between.
import "./fresh.js";
import "./focus.js";
import { restoreEdits } from "./edits.js";
import { followStart } from "./parts.js";
import { expireUndo, say, takeOver, words } from "./send.js";

// Safari 15 lacks this. A form without a button is sent with one that is there only for the moment.
HTMLFormElement.prototype.requestSubmit ??= function (button) {
  if (button) return button.click();
  const own = this.appendChild(Object.assign(document.createElement("button"), { hidden: true }));
  own.click();
  own.remove();
};

// The sheet's scripts are loaded where a sheet is, was or may be. Without them it is a plain form.
const loadSheet = () => import("./dialog.js");
takeOver((page) => loadSheet().then(({ showSheetOf }) => showSheetOf(page), () => false));
if (window.SubmitEvent && (document.querySelector("#sheet, .find") || history.state?.sheet)) loadSheet().catch(() => {});

document.addEventListener("submit", ({ target }) => {
  if (/^\/(sign-out|profile\/(sign-out-everywhere|erase))$/.test(target.getAttribute("action"))) sessionStorage.removeItem("mesto-drafts");
});

// The picker is loaded when it is first needed.
document.addEventListener("focusin", ({ target }) => {
  if (target.matches("[data-picker]")) import("./picker.js").then(({ enhance }) => enhance(target), () => {});
});

// A form whose choices depend on one of its fields asks for itself again when that is chosen with the pointer. From the keyboard,
// other values pass on the way, so its Apply button does that, unless only parts of the form are replaced.
let typing = false;
document.addEventListener("keydown", () => (typing = true));
document.addEventListener("pointerdown", () => (typing = false));
// The end moves before the form's own scripts see the change.
document.addEventListener("change", ({ target }) => target.matches("select[name=starts_at]") && followStart(target), true);
document.addEventListener("change", ({ target }) => {
  const apply = target.closest(".date-bar, [data-applies]") && target.form?.querySelector("[name=apply][value=yes]");
  if (apply && (!typing || target.form.querySelector("[data-part]")) && target.validity.valid) target.form.requestSubmit(apply);
});

expireUndo(document);
restoreEdits();

// A message that is there when the page loads is read out only with the focus, and `autofocus` yields to an anchor in the URL.
document.querySelector(".toast")?.focus({ preventScroll: true });

// A browser may bring a page back as it was left, with a form that has been sent and with what has changed since.
addEventListener("pageshow", (event) => {
  if (event.persisted) location.reload();
});

addEventListener("offline", () => say(words.offline, 0));
addEventListener("online", () => say(words.online));

// The offline page stands at the address that could not be had: as soon as somebody answers there, it goes on. Where the
// page cannot be had all the same, each try waits twice as long as the one before.
const TRIES = "mesto-offline-tries";
const tries = Number(sessionStorage.getItem(TRIES));
if (!document.querySelector("[data-offline]")) sessionStorage.removeItem(TRIES);
else if (location.pathname !== "/offline") {
  const look = async () => {
    try {
      const response = await fetch("/livez", { cache: "no-store" });
      if (response.ok) {
        sessionStorage.setItem(TRIES, tries + 1);
        return location.reload();
      }
    } catch {
      // Still nobody there.
    }
    setTimeout(look, 2000);
  };
  setTimeout(look, Math.min(1000 * 2 ** tries, 60000));
}

/** The page that is kept for the time without a network was made in the language of its day: after a change it is kept anew. */
async function translate() {
  const kept = await caches.open("mesto-offline-1");
  const text = await (await kept.match("/offline"))?.text();
  if (text && !text.includes(`<html lang="${document.documentElement.lang}"`)) await kept.add("/offline");
}

if ("serviceWorker" in navigator) {
  navigator.serviceWorker.register("/sw.js").catch(() => {});
  // Where there is no network, another page will do it.
  translate().catch(() => {});
}
