// « Noter les présences », in the back office: everybody present at one touch, and a list sent without a network kept
// until it returns. What is kept has no name in it. Without this, one ticks line by line.
const AGAIN = 5000;
const notice = document.getElementById("roll-kept");
const { form } = document.querySelector("[name=seen]");
const all = document.getElementById("roll-all");
const undo = document.getElementById("roll-undo");
const KEPT = `${window.location.pathname} ${form.elements["demi-journee"].value}`;

function say(what) {
  notice.hidden = !what;
  for (const words of notice.querySelectorAll("[data-kept]")) {
    words.hidden = words.dataset.kept !== what;
  }
}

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

// The list waits here for the network, with what its page showed: the site tells what was noted since.
function keep() {
  const lines = [...new FormData(form)].filter(([name]) => /^(seen|came_|minutes_)/.test(name));
  localStorage.setItem(KEPT, JSON.stringify(lines));
}

function bringBack() {
  const lines = JSON.parse(localStorage.getItem(KEPT) || "[]");
  for (const [name, value] of lines) {
    if (form.elements[name]) {
      form.elements[name].value = value;
    }
  }
  say(lines.length ? "back" : "");
}

async function send() {
  try {
    await fetch(window.location.href, { method: "HEAD" });
  } catch {
    keep();
    say("lost");
    setTimeout(send, AGAIN);
    return;
  }
  localStorage.removeItem(KEPT);
  form.submit();
}

form.addEventListener("submit", (event) => {
  if (event.submitter?.name !== "read") {
    event.preventDefault();
    send();
  }
});

if (all) {
  showButtons();
}
bringBack();
