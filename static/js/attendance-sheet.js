// The attendance sheet on a telephone whose network comes and goes. Each touch is kept here first, then sent with
// those before it as soon as the site answers, which knows a touch it already had. The keys of the sheet are all that
// is kept, no name, until then. Without this, each touch loads the page.
const SHEET = window.location.pathname;
const PATIENCE = 20000;
const AGAIN = 5000;
const FRESH = 60000;
// How long « Tous présents » waits for whoever undoes it. Without a network, until it leaves.
const UNDO = 10000;
const AT_ONCE = 200;

const sheet = () => document.getElementById("sheet");
const roll = () => document.getElementById("roll");
const halfDays = [...document.querySelectorAll(".attendance nav a")];
// The half-day in view stays in view, when the next one begins too.
const HERE = halfDays.find((one) => one.matches("[aria-current]"))?.href || SHEET;
const told = document.getElementById("told");
const waiting = document.getElementById("waiting");

let lost = false;
let sending = false;
let signing = false;
let undoing = null;
let next = null;

const kept = () => JSON.parse(localStorage.getItem(SHEET) || "[]");

function keep(taps) {
  if (taps.length) {
    localStorage.setItem(SHEET, JSON.stringify(taps));
  } else {
    localStorage.removeItem(SHEET);
  }
}

// said: "present", "absent", or nothing.
function press(who, said) {
  for (const button of roll().querySelectorAll(`.roll__acts [value="${who}"]`)) {
    button.classList.toggle("button--quiet", button.name !== said);
    button.setAttribute("aria-pressed", button.name === said);
  }
}

const unsaid = () => [...roll().querySelectorAll(".roll__acts")].filter((one) => !one.querySelector("[aria-pressed=true]"));

const fold = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
const query = document.getElementById("query");

// Hide the people who do not match the search. « Tous présents » would tick them too, so it is hidden as well.
function filterRows() {
  const words = fold(query?.value ?? "").split(/[\s'’-]+/).filter(Boolean);
  for (const row of roll().querySelectorAll(".roll > li")) {
    const text = fold((row.firstElementChild ?? row).textContent);
    row.hidden = !words.every((word) => text.includes(word));
  }
  roll().elements.all?.toggleAttribute("hidden", words.length > 0 || unsaid().length === 0);
}

function show() {
  const taps = kept();
  for (const tap of taps) {
    if (tap.slot === roll().elements["demi-journee"]?.value) {
      press(tap.who, tap.said);
    }
  }
  document.getElementById("present").textContent = roll().querySelectorAll("[name=present][aria-pressed=true]").length;
  document.getElementById("undo").hidden = !taps.some(({ together }) => together);
  filterRows();
  waiting.hidden = !lost;
  document.getElementById("waiting-number").textContent = taps.length;
  const says = { taps: taps.length > 0, nothing: taps.length === 0, signing };
  for (const words of waiting.querySelectorAll("[data-waiting]")) {
    words.hidden = !says[words.dataset.waiting];
  }
  if (lost) {
    // Whether it is time is for the site to say, of the hour each touch was made at.
    sheet().querySelector("[data-until-open]")?.removeAttribute("disabled");
  }
}

async function forget() {
  if ("serviceWorker" in navigator) {
    await caches.delete(SHEET);
    await (await navigator.serviceWorker.getRegistration(SHEET))?.unregister();
  }
}

async function keepPage(text) {
  if ("serviceWorker" in navigator) {
    const answer = new Response(text, { headers: { "Content-Type": "text/html; charset=utf-8" } });
    await (await caches.open(SHEET)).put(HERE, answer);
  }
}

// A private window may refuse to keep pages: the sheet then works for as long as it stays open.
const withoutPages = () => {};

// The page as the site has it now takes the place of this one, but for what it told before.
function take(text) {
  const { name, value } = document.activeElement;
  const page = new DOMParser().parseFromString(text, "text/html");
  sheet().replaceWith(page.getElementById("sheet"));
  const news = [...page.getElementById("told").children];
  told.append(...news);
  if (name) {
    sheet().querySelector(`[name="${name}"][value="${value}"]`)?.focus({ preventScroll: true });
  }
  news[0]?.scrollIntoView({ block: "center" });
  ("done" in sheet().dataset ? forget() : keepPage(text)).catch(withoutPages);
}

// Ask the site for the page, or send it a form. Returns whether it took it.
async function ask(body) {
  let answer, text;
  try {
    const signal = AbortSignal.timeout(PATIENCE);
    // What leaves as the page closes still arrives.
    answer = await fetch(HERE, body ? { method: "POST", body, signal, keepalive: true } : { signal });
    text = await answer.text();
  } catch {
    lost = true;
    return false;
  }
  if (answer.status === 404) {
    document.getElementById("link-over").hidden = false;
    sheet().inert = true;
    keep([]);
    forget().catch(withoutPages);
    return false;
  }
  if (answer.status === 403 && body) {
    // The form was kept too long: the next one is new.
    await ask();
    return false;
  }
  // The page of a hotel's network is not the site's.
  lost = !(answer.ok && text.includes('id="sheet"'));
  if (!lost) {
    take(text);
  }
  return !lost;
}

function formOf(taps) {
  const body = new FormData(roll());
  for (const { slot, who, said, seen, at } of taps) {
    const ago = Math.max(0, Math.round((Date.now() - at) / 1000));
    body.append("tap", `${slot} ${who} ${said} ${seen} ${ago}`);
  }
  return body;
}

// Send what is kept; with nothing to send, see what others noted.
async function send() {
  if (sending || undoing || sheet().inert) {
    return;
  }
  sending = true;
  clearTimeout(next);
  const taps = kept().slice(0, AT_ONCE);
  const taken = await ask(taps.length ? formOf(taps) : undefined);
  if (taken && taps.length) {
    const sent = new Set(taps.map(({ who }) => who));
    const { value: seen } = roll().elements.seen;
    keep(kept().slice(taps.length).map((tap) => (sent.has(tap.who) ? { ...tap, seen } : tap)));
  }
  sending = false;
  show();
  if (taken && kept().length) {
    await send();
  } else {
    next = setTimeout(send, taken ? FRESH : AGAIN);
  }
}

function note(people, said, together = false) {
  const { "demi-journee": slot, seen } = roll().elements;
  const taps = people.map((who) => ({ slot: slot.value, who, said, seen: seen.value, at: Date.now(), together }));
  keep([...kept(), ...taps]);
  show();
}

function leaveNow() {
  clearTimeout(undoing);
  undoing = null;
  show();
  return send();
}

function undo() {
  if (sending) {
    setTimeout(undo, AGAIN / 10);
    return;
  }
  const taps = kept();
  for (const { who } of taps.filter(({ together }) => together)) {
    press(who);
  }
  keep(taps.filter(({ together }) => !together));
  leaveNow();
}

async function sign(form, button) {
  const body = new FormData(form);
  body.set(button.name, button.value);
  // After what is under way: its touches are part of what is signed, and its answer is an older page.
  while (sending) {
    await new Promise((resume) => setTimeout(resume, 100));
  }
  await leaveNow();
  sending = true;
  signing = kept().length > 0 || !(await ask(body));
  sending = false;
  show();
  clearTimeout(next);
  next = setTimeout(send, AGAIN);
}

// A browser that keeps nothing stops here: each touch then loads the page.
show();

document.getElementById("search")?.removeAttribute("hidden");
query?.addEventListener("input", filterRows);

document.addEventListener("submit", (event) => {
  const { target: form, submitter: button } = event;
  if (form.id === "signing") {
    event.preventDefault();
    sign(form, button);
  } else if (form.id === "roll") {
    event.preventDefault();
    if (button.name === "all") {
      note(unsaid().map((one) => one.querySelector("button").value), "present", true);
      undoing = setTimeout(leaveNow, UNDO);
    } else if (button.getAttribute("aria-pressed") !== "true") {
      note([button.value], button.name);
      send();
    }
  }
});

document.addEventListener("click", ({ target }) => {
  if (target.id === "undo") {
    undo();
  }
});

// The telephone goes back into a pocket, or comes out of it.
document.addEventListener("visibilitychange", leaveNow);
window.addEventListener("online", send);

// Everything the page is made of, and the other half-days, to open it again without a network.
async function keepPages() {
  if (!("serviceWorker" in navigator) || "done" in sheet().dataset) {
    return;
  }
  await navigator.serviceWorker.register(sheet().dataset.keeper, { scope: SHEET });
  const pages = await caches.open(SHEET);
  const parts = performance.getEntriesByType("resource").filter(({ initiatorType }) => initiatorType !== "fetch");
  const addresses = [SHEET, ...halfDays.map(({ href }) => href), ...parts.map(({ name }) => name)];
  await Promise.allSettled(addresses.map((address) => pages.add(address)));
}

send().then(keepPages).catch(withoutPages);
