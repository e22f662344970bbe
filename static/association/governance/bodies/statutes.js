// Reads the rules again while they are typed: the server writes the sentences, the page takes them over.
// Without it, « Relire sans enregistrer » does the same.
const PAUSE = 500;
const button = document.querySelector("[data-read-again]");
const form = button.form;
let waiting;
let asked;

async function readAgain() {
  asked?.abort();
  asked = new AbortController();
  const body = new FormData(form);
  body.set("relire", "1");
  try {
    const answer = await fetch(form.action, { method: "POST", body, signal: asked.signal });
    if (!answer.ok) {
      return;
    }
    const read = new DOMParser().parseFromString(await answer.text(), "text/html");
    for (const part of form.querySelectorAll("[data-read]")) {
      part.replaceChildren(...read.getElementById(part.id).childNodes);
    }
  } catch (error) {
    if (error.name !== "AbortError") {
      button.hidden = false;
    }
  }
}

button.hidden = true;
form.addEventListener("input", () => {
  clearTimeout(waiting);
  waiting = setTimeout(readAgain, PAUSE);
});
