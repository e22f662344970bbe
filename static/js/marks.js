// Writing a chapter: a click on a figure writes its mark where the cursor is.
document.addEventListener("click", (event) => {
  const button = event.target.closest("[data-mark]");
  if (!button) return;
  const text = document.getElementById("id_text");
  text.setRangeText(button.dataset.mark, text.selectionStart, text.selectionEnd, "end");
  text.focus();
  text.dispatchEvent(new Event("change", { bubbles: true }));
});
