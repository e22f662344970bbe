// The attendance grid: one box ticks a row, a column or everything. Without this script, cells are ticked one by one.
const { form } = document.querySelector("[name=seen]");
const cells = [...form.querySelectorAll("[name=present]:enabled")];

function getColumn(element) {
  return element.closest("td, th").cellIndex;
}

function getCells(box) {
  if (box.dataset.ticks === "column") {
    return cells.filter((cell) => getColumn(cell) === getColumn(box));
  }
  const scope = box.closest(box.dataset.ticks === "row" ? "tr" : "table");
  return [...scope.querySelectorAll("[name=present]:enabled")];
}

const groups = new Map([...form.querySelectorAll("[data-ticks]")].map((box) => [box, getCells(box)]));

function showGroups() {
  for (const [box, group] of groups) {
    const count = group.filter((cell) => cell.checked).length;
    box.hidden = group.length === 0;
    box.checked = count === group.length;
    const counter = box.parentElement.querySelector("[data-count]");
    if (counter) {
      counter.textContent = count;
    }
  }
}

// Unticking a group right after ticking it brings back what was there, such as the arrivals at the door.
let lastTicked = null;

form.addEventListener("change", ({ target }) => {
  const group = groups.get(target) ?? [];
  const isUndo = lastTicked?.box === target && !target.checked;
  const changed = isUndo ? lastTicked.changed : group.filter((cell) => cell.checked !== target.checked);
  for (const cell of changed) {
    cell.checked = target.checked;
  }
  lastTicked = target.checked ? { box: target, changed } : null;
  showGroups();
});

showGroups();
