// Prepares for paper what print.css cannot: the dark theme, folded parts, and fields that scroll their text.
(() => {
  const TEXT_FIELDS = "main :is(textarea, select, input:is([type=text], [type=email], [type=url]))";
  const undoSteps = [];

  function useLightTheme() {
    const root = document.documentElement;
    for (const theme of ["w-theme-dark", "w-theme-system"]) {
      if (root.classList.replace(theme, "w-theme-light")) {
        undoSteps.push(() => root.classList.replace("w-theme-light", theme));
      }
    }
  }

  function unfold() {
    for (const details of document.querySelectorAll("main details:not([open], .bo-popover)")) {
      details.open = true;
      undoSteps.push(() => details.removeAttribute("open"));
    }
  }

  function getText(field) {
    if (field.selectedOptions) {
      return Array.from(field.selectedOptions, (option) => option.text).join(", ");
    }
    return field.value;
  }

  function copyFieldValues() {
    for (const field of document.querySelectorAll(TEXT_FIELDS)) {
      if (getComputedStyle(field).display === "none") continue;
      const copy = document.createElement("div");
      copy.className = "bo-print-only bo-printed-value";
      copy.textContent = getText(field);
      field.before(copy);
      undoSteps.push(() => copy.remove());
    }
  }

  function restore() {
    for (const undo of undoSteps.splice(0)) undo();
  }

  window.addEventListener("beforeprint", () => {
    restore();
    useLightTheme();
    unfold();
    copyFieldValues();
  });
  window.addEventListener("afterprint", restore);
  document.addEventListener("click", (event) => {
    if (event.target.closest("[data-print]")) window.print();
  });
})();
