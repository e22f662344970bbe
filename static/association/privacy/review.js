// Ticks a whole table at once, and keeps staff from printing a document that their ticks have outdated.
(() => {
  function setUpGroup(group) {
    const boxes = Array.from(group.querySelectorAll("[name=rows]"));
    const allBox = group.querySelector("[data-tick-all]");

    function showCount() {
      const count = boxes.filter((box) => box.checked).length;
      group.querySelector("[data-ticked-count]").textContent = count;
      if (allBox) allBox.checked = count === boxes.length;
    }

    group.addEventListener("change", (event) => {
      if (event.target === allBox) {
        for (const box of boxes) box.checked = allBox.checked;
      }
      showCount();
    });
    if (allBox) allBox.closest("label").hidden = false;
    showCount();
  }

  function hideOutdatedDocument() {
    for (const element of document.querySelectorAll("[data-print], .extract-document")) element.hidden = true;
    for (const button of document.querySelectorAll("[data-update]")) button.hidden = false;
  }

  for (const group of document.querySelectorAll(".extract-group")) {
    setUpGroup(group);
    group.addEventListener("input", hideOutdatedDocument);
  }
})();
