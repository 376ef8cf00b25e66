// A stroke over cells picks them; the line below says what is picked; the cells follow what others book.
import { sendsItself } from "./filter.js";
import { live } from "./live.js";
import { say } from "./send.js";

const form = document.getElementById("timeline");

sendsItself(document.getElementById("filter"));

if (form) {
  const picked = document.getElementById("picked");
  const boxes = () => [...form.querySelectorAll("input[type=checkbox]")];
  const name = (box) => box.closest("tr").querySelector("th").firstChild.textContent;
  const time = (box) => form.querySelector(`#${box.getAttribute("aria-labelledby").split(" ")[1]}`).textContent;

  const tell = () => {
    const chosen = boxes().filter((box) => box.checked);
    const rows = new Map();
    for (const box of chosen) rows.set(name(box), [...(rows.get(name(box)) ?? []), time(box)]);
    const said = [...rows].map(([desk, times]) => `${desk}: ${times.join(", ")}`);
    picked.parentElement.classList.toggle("some", chosen.length > 0);
    picked.textContent = said.join(" · ") || picked.dataset.none;
  };
  form.addEventListener("change", (event) => {
    // A booking is for one desk: a tick in another row begins anew.
    const row = event.target.closest("tr");
    if (event.target.checked) for (const box of boxes()) if (box.closest("tr") !== row) box.checked = false;
    tell();
  });

  let stroke = null;
  form.addEventListener("pointerdown", (event) => {
    const box = event.target.closest("input[type=checkbox]");
    if (!box || event.pointerType !== "mouse" || event.button !== 0) return;
    stroke = { row: box.closest("tr"), on: !box.checked, first: box, moved: false };
  });
  form.addEventListener("pointerover", (event) => {
    const box = event.target.closest("input[type=checkbox]");
    if (!stroke || !box || box.closest("tr") !== stroke.row || box === stroke.first) return;
    stroke.moved = true;
    // A quick hand leaves cells out between two events.
    const row = [...stroke.row.querySelectorAll("input[type=checkbox]")];
    const [from, to] = [stroke.first, box].map((one) => row.indexOf(one)).sort((a, b) => a - b);
    for (const one of row.slice(from, to + 1).filter((one) => !one.disabled)) {
      one.checked = stroke.on;
      one.dispatchEvent(new Event("change", { bubbles: true }));
    }
  });
  addEventListener("pointerup", () => {
    // The click that ends a stroke on its first cell would take that cell back.
    if (stroke?.moved) addEventListener("click", (event) => event.preventDefault(), { capture: true, once: true });
    setTimeout(() => (stroke = null));
  });

  /** Makes each cell what it is now: one to be picked, or a word for why it is none. */
  const repaint = (day) => {
    const words = form.querySelector("table").dataset;
    for (const row of form.querySelectorAll("tr[data-desk]")) {
      const now = day.desks[row.dataset.desk];
      if (!now) continue;
      row.querySelectorAll("td").forEach((cell, at) => {
        const letter = now.cells[at];
        const box = cell.querySelector("input");
        if (!box || cell.className === letter) return;
        const isFree = letter === "f";
        cell.className = letter;
        cell.removeAttribute("title");
        cell.querySelector("span").textContent = isFree ? "" : words[letter];
        box.hidden = !isFree;
        box.disabled = !isFree;
        if (isFree || !box.checked) return;
        box.checked = false;
        say(`${name(box)}, ${time(box)}: ${words[letter]}`);
        tell();
      });
    }
  };
  live(() => {
    const query = new URLSearchParams(location.search);
    // Without a date the address means another day tomorrow.
    query.set("date", form.elements.date.value);
    return query;
  }, repaint);
  // Today's table starts where time is left.
  for (const region of form.querySelectorAll(".scroll")) {
    const first = region.querySelector("td.o + td:not(.o)");
    if (first) region.scrollLeft = first.offsetLeft - region.querySelector("tbody th").offsetWidth - first.offsetWidth;
  }
  tell();
}
