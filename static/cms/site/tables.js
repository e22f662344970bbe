// A table that is wider than the page says so, shades the edges that hide columns, and keeps its header and its
// first column in view. Without this script it still scrolls.

function assistScrolling(scroller) {
  const create = (tag, properties) => Object.assign(document.createElement(tag), properties);
  const table = scroller.querySelector("table");
  const head = table.querySelector(".table__pinned");
  const [block, frame] = [create("div"), create("div", { className: "table-frame" })];
  const hint = create("div", { className: "table-hint", hidden: true });
  hint.append("Tableau large\u00a0: faites-le défiler pour voir toutes ses colonnes.");
  for (const [textContent, ariaLabel, direction] of [
    ["←", "Colonnes précédentes", -1],
    ["→", "Colonnes suivantes", 1],
  ]) {
    const onclick = () => scroller.scrollBy((direction * scroller.clientWidth) / 3, 0);
    hint.append(create("button", { type: "button", textContent, ariaLabel, onclick }));
  }
  scroller.before(block);
  block.append(hint, frame);
  frame.append(scroller);

  const shadeEdges = () => {
    const rest = scroller.scrollWidth - scroller.clientWidth - scroller.scrollLeft;
    frame.classList.toggle("table-frame--before", scroller.scrollLeft > 1);
    frame.classList.toggle("table-frame--after", !hint.hidden && rest > 1);
  };

  const moveHead = () => {
    if (!head) return;
    const body = table.tBodies[0].getBoundingClientRect();
    const shift = Math.max(0, hint.getBoundingClientRect().bottom) - (body.top - head.offsetHeight);
    const room = body.height - head.offsetHeight;
    head.style.setProperty("--head-shift", `${hint.hidden ? 0 : Math.max(0, Math.min(shift, room))}px`);
  };

  // A first column that takes most of the screen would leave no room for the others.
  const pinLabels = () => {
    const cells = [...table.rows].map((row) => row.cells[0]).filter((cell) => cell?.colSpan === 1);
    for (const cell of cells) cell.classList.remove("table__label");
    const { left } = table.getBoundingClientRect();
    const labels = cells.filter((cell) => cell.getBoundingClientRect().left - left < 2);
    const width = labels[0]?.offsetWidth;
    const isPinned = !hint.hidden && width < scroller.clientWidth * 0.6;
    for (const cell of labels) cell.classList.toggle("table__label", isPinned);
    frame.style.setProperty("--label-width", `${isPinned ? width : 0}px`);
  };

  const observer = new ResizeObserver(() => {
    hint.hidden = table.offsetWidth <= frame.offsetWidth + 1;
    scroller.classList.toggle("table-scroll--fits", hint.hidden);
    frame.style.setProperty("--caption-height", `${table.caption?.offsetHeight ?? 0}px`);
    pinLabels();
    shadeEdges();
    moveHead();
  });
  observer.observe(frame);
  observer.observe(table);
  scroller.addEventListener("scroll", shadeEdges);
  window.addEventListener("scroll", () => hint.hidden || moveHead());
}

// Most tables fit, and get nothing more until they no longer do.
for (const scroller of document.querySelectorAll(".table-scroll:has(> table)")) {
  const table = scroller.querySelector("table");
  const observer = new ResizeObserver(() => {
    const fits = table.offsetWidth <= scroller.offsetWidth + 1;
    scroller.classList.toggle("table-scroll--fits", fits);
    if (fits) return;
    observer.disconnect();
    requestAnimationFrame(() => assistScrolling(scroller));
  });
  observer.observe(scroller);
  observer.observe(table);
}
