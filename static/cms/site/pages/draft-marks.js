// Highlights the draft marks in the page editor, counts them, and leads from one to the next. The text is never
// touched. With ?mention=TITLE, the editor opens on the first mark after that heading or in that field.

(() => {
  const pattern = new RegExp(document.currentScript.dataset.pattern, "gi");
  const form = document.querySelector("#page-edit-form");
  if (!form) return;
  const button = Object.assign(document.createElement("button"), { type: "button", hidden: true });
  button.className = "button bo-next-mark";
  form.after(button);
  const squeeze = (text) => text.replace(/[\s*]/g, "");
  const follows = (node, other) => other.compareDocumentPosition(node) & Node.DOCUMENT_POSITION_FOLLOWING;
  let current = { node: form, start: 0 };
  let timer;

  // Each mark is in a text node of an editor or of a grid, or in a field. A deleted block stays in the form.
  const findMarks = () => {
    const marks = [];
    for (const field of form.querySelectorAll("[contenteditable], input[type=text], textarea:not([hidden])")) {
      if (field.closest("[aria-hidden=true]")) continue;
      const walker = document.createTreeWalker(field, NodeFilter.SHOW_TEXT);
      const nodes = field.matches("input, textarea") ? [field] : [];
      while (nodes[0] !== field && walker.nextNode()) nodes.push(walker.currentNode);
      const found = nodes.flatMap((node) =>
        [...(node.value ?? node.data).matchAll(pattern)].map(({ 0: text, index }) => {
          return { field, node, start: index, end: index + text.length };
        }),
      );
      if (nodes[0] === field) field.toggleAttribute("data-draft-mark", found.length > 0);
      marks.push(...found);
    }
    return marks;
  };

  const toRange = ({ node, start, end }) =>
    new StaticRange({ startContainer: node, startOffset: start, endContainer: node, endOffset: end });

  const refresh = () => {
    const marks = findMarks();
    const ranges = marks.filter(({ node, field }) => node !== field).map(toRange);
    CSS.highlights?.set("draft-mark", new Highlight(...ranges));
    button.hidden = !marks.length;
    button.textContent = `Mention à compléter suivante (${marks.length} en tout)`;
    return marks;
  };

  const goToNext = () => {
    const marks = refresh();
    const origin = current.node.isConnected ? current.node : current.field;
    const isNext = ({ node, start }) => (node === origin ? start > current.start : follows(node, origin));
    if (!marks.length) return;
    current = marks.find(isNext) ?? marks[0];
    const { field, node, start, end } = current;
    const tab = field.closest("[role=tabpanel][hidden]");
    if (tab) document.getElementById(tab.getAttribute("aria-labelledby")).click();
    for (let parent = field; parent; parent = parent.parentElement) {
      if (parent.hidden) parent.dispatchEvent(new Event("beforematch"));
    }
    requestAnimationFrame(() => {
      field.focus({ preventScroll: true });
      if (node === field) field.setSelectionRange(start, end);
      else getSelection().setBaseAndExtent(node, start, node, end);
      (node === field ? field : node.parentElement).scrollIntoView({ block: "center", behavior: "instant" });
    });
  };

  const refreshSoon = () => {
    clearTimeout(timer);
    timer = setTimeout(refresh, 300);
  };

  button.addEventListener("click", goToNext);
  form.addEventListener("input", refreshSoon);
  form.addEventListener("click", refreshSoon);
  new MutationObserver(refreshSoon).observe(form, { subtree: true, childList: true, characterData: true });
  window.addEventListener("load", () => {
    const place = new URLSearchParams(window.location.search).get("mention");
    if (!place) return refresh();
    const titles = [...form.querySelectorAll("[contenteditable] :is(h2, h3, h4, h5), [data-panel-heading-text]")];
    const title = titles.find(({ textContent }) => squeeze(textContent) === squeeze(place));
    current = { node: title ?? form, start: 0 };
    setTimeout(goToNext, 300);
  });
})();
