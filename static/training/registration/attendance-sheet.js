// The trainer's attendance sheet: search by name, and save each tap without leaving the place in the list.
// A button changes only once the server has saved it. Without this script, each tap loads the page.
const TIMEOUT_MS = 20000;
const errors = document.getElementById("errors");
const query = document.getElementById("query");

const fold = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();

// Hide the people who do not match the search. « Tous présents » would tick them too, so it is hidden as well.
function filterRows() {
  const words = fold(query?.value ?? "").split(/[\s'’-]+/).filter(Boolean);
  for (const row of document.querySelectorAll(".roll > li")) {
    const text = fold((row.firstElementChild ?? row).textContent);
    row.hidden = !words.every((word) => text.includes(word));
  }
  document.querySelector("[name=all]")?.toggleAttribute("hidden", words.length > 0);
}

// Post a button with the current form, show the sheet that comes back, and return its error message, if any.
async function post({ name, value }) {
  const body = new FormData(document.getElementById("roll"));
  body.set(name, value);
  const url = `?demi-journee=${body.get("demi-journee")}`;
  const response = await fetch(url, { method: "POST", body, signal: AbortSignal.timeout(TIMEOUT_MS) });
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  const sheet = page.getElementById("sheet");
  if (!sheet) {
    throw new Error(`The response is not the attendance sheet (${response.status}).`);
  }
  const focused = document.activeElement;
  document.getElementById("sheet").replaceWith(sheet);
  sheet.querySelector(`[name="${focused.name}"][value="${CSS.escape(focused.value)}"]`)?.focus({ preventScroll: true });
  filterRows();
  return page.getElementById("errors").firstElementChild;
}

function buildFailureMessage(button) {
  const message = document.getElementById("not-saved").content.firstElementChild.cloneNode(true);
  message.querySelector(".alert__title").append(` : ${button.textContent}`);
  return message;
}

// An error stays on screen until the same person is tapped again.
async function save(button) {
  const key = button.closest("li") ? button.value : button.name;
  const error = await post(button).catch(() => buildFailureMessage(button));
  errors.querySelector(`[data-key="${key}"]`)?.remove();
  if (error) {
    error.dataset.key = key;
    errors.append(error);
    error.scrollIntoView({ block: "center" });
  }
}

// Taps are sent one after the other, so that an older sheet never replaces a newer one.
let lastSave = Promise.resolve();

document.querySelector(".attendance").addEventListener("submit", (event) => {
  event.preventDefault();
  lastSave = lastSave.then(() => save(event.submitter));
});

document.getElementById("search")?.removeAttribute("hidden");
query?.addEventListener("input", filterRows);

// No list of names may stay on a phone, and only the page can remove a service worker and its cached copy.
navigator.serviceWorker?.getRegistration().then((registration) => registration?.unregister());
window.caches?.delete(window.location.pathname);
