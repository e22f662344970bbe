// Reduces Wagtail's comparison of two revisions to the passages that changed, each with enough text to place it.

(() => {
  const CHANGE = ".addition, .deletion";
  const CONTEXT_LENGTH = 120;
  const PYTHON_VALUES = new Map([
    ["None", ""],
    ["True", "Oui"],
    ["False", "Non"],
  ]);
  const create = (tag, properties) => Object.assign(document.createElement(tag), properties);
  const hasChange = (node) => node.matches?.(CHANGE) || node.querySelector?.(CHANGE);

  const fold = (nodes) => {
    const folded = create("span", { className: "bo-unchanged" });
    nodes[0].before(create("span", { className: "bo-cut", textContent: " […] " }), folded);
    folded.append(...nodes);
  };

  // The start of a block, which is its heading, stays. So do the words around each change.
  const shortenText = (node) => {
    const start = node.data.indexOf(" ", CONTEXT_LENGTH);
    const end = node.nextSibling ? node.data.lastIndexOf(" ", node.length - CONTEXT_LENGTH) : node.length;
    if (start < 0 || end - start < CONTEXT_LENGTH) return;
    node.splitText(end);
    fold([node.splitText(start)]);
  };

  // A table has a line for each row. Its first row and the rows that changed stay whole.
  const shortenTable = (element) => {
    const lines = [[]];
    for (const node of element.childNodes) {
      lines.at(-1).push(node);
      if (node.nodeName === "BR") lines.push([]);
    }
    const runs = [[]];
    for (const line of lines.slice(1)) {
      if (line.some(hasChange)) runs.push([]);
      else runs.at(-1).push(...line);
    }
    for (const run of runs) if (run.length) fold(run);
  };

  const shorten = (element) => {
    if (element.matches(CHANGE)) return;
    if (element.querySelector(":scope > br")) return shortenTable(element);
    for (const node of [...element.childNodes]) {
      if (node.nodeType === Node.TEXT_NODE) shortenText(node);
      else if (hasChange(node)) shorten(node);
      else if (node.matches(".comparison__child-object") && !node.querySelector(".help-block")) {
        node.classList.add("bo-unchanged");
      } else if (node.matches("dd") && (node !== element.children[1] || !node.innerHTML.trim())) {
        // The first field of a block names it.
        for (const part of [node, node.previousElementSibling]) part.classList.add("bo-unchanged");
      }
    }
  };

  for (const value of document.querySelectorAll(".comparison, .comparison dd")) {
    const parts = [...value.childNodes].filter((node) => node.textContent.trim());
    if (!parts.every((part) => PYTHON_VALUES.has(part.textContent.trim()))) continue;
    for (const part of parts) {
      part.textContent = PYTHON_VALUES.get(part.textContent.trim());
      if (!part.textContent) part.remove();
    }
  }
  for (const field of document.querySelectorAll("td.comparison")) {
    shorten(field);
    if (!hasChange(field)) {
      const textContent = "Aucun mot ne change\u00a0: la différence tient à l’ordre, à la mise en forme ou à un lien.";
      field.prepend(create("p", { textContent }));
    }
  }
  document.querySelector(".bo-comparison-switch").hidden = !document.querySelector(".bo-unchanged");
})();
