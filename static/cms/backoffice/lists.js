// Back-office lists: the checkbox that selects a whole page, the count of selected rows, popovers and folded tools.

document.addEventListener("change", ({ target }) => {
  if (!target.matches(".bo-list-check input")) return;
  const selectAll = document.querySelector("[data-select-all]");
  const boxes = [...document.querySelectorAll(".bo-list [name=selected]")];
  if (target === selectAll) for (const box of boxes) box.checked = selectAll.checked;
  const count = boxes.filter((box) => box.checked).length;
  selectAll.checked = count === boxes.length;
  selectAll.indeterminate = count > 0 && count < boxes.length;
  const label = document.querySelector("[data-selection-count]");
  if (label) label.textContent = count > 1 ? `${count} lignes cochées` : `${count} ligne cochée`;
});

document.addEventListener("click", ({ target }) => {
  const popover = document.querySelector(".bo-popover[open]");
  if (popover && !target.closest(".bo-popover, .xdsoft_datetimepicker")) popover.open = false;
});

document.addEventListener("click", ({ target }) => {
  if (target.matches(".bo-list-fold")) target.ariaExpanded = String(target.ariaExpanded === "false");
});

document.addEventListener("keydown", ({ key }) => {
  const popover = document.querySelector(".bo-popover[open]");
  if (key !== "Escape" || !popover) return;
  popover.open = false;
  popover.querySelector("summary").focus();
});

// A popover opens towards the left when it would leave the window. The event does not bubble.
document.addEventListener(
  "toggle",
  ({ target }) => {
    if (!target.matches(".bo-popover[open]")) return;
    const right = target.getBoundingClientRect().left + target.lastElementChild.offsetWidth;
    target.classList.toggle("bo-popover--left", right > document.documentElement.clientWidth);
  },
  true,
);
