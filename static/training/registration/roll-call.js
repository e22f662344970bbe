// The staff roll call: one button ticks all the remaining lines. Without this script, they are ticked one by one.
const { form } = document.querySelector("[name=seen]");
const all = document.getElementById("roll-all");
const undo = document.getElementById("roll-undo");

// One button ticks the remaining lines, except those that ask a question: present, or absent after a connection log.
let ticked = [];

function showButtons() {
  all.hidden = ticked.length > 0;
  undo.hidden = ticked.length === 0;
}

all?.addEventListener("click", () => {
  const lines = [...form.querySelectorAll(".bo-roll-line")].filter((line) => !line.querySelector(":checked, .bo-notice"));
  ticked = lines.map((line) => line.querySelector(`[value=${all.value}]`));
  for (const box of ticked) {
    box.checked = true;
  }
  showButtons();
});

undo?.addEventListener("click", () => {
  for (const box of ticked) {
    box.checked = false;
  }
  ticked = [];
  showButtons();
});

// Without a network, the browser would replace the list with its error page.
// The click is stopped before it reaches the button, which would otherwise stay on « Enregistrement… ».
function stopIfOffline(event) {
  if (!navigator.onLine && event.target.closest("button")?.type === "submit") {
    event.preventDefault();
    event.stopPropagation();
    const notice = document.getElementById("roll-not-saved");
    notice.hidden = false;
    notice.scrollIntoView({ block: "center" });
  }
}

form.addEventListener("click", stopIfOffline, { capture: true });

if (all) {
  showButtons();
}
