// The console of a sitting, beside htmx: the field keeps the focus, nothing older replaces what is newer,
// and a broken link is said. Without this, forms and links do the same, page by page.
const field = document.getElementById("console-q");
const lost = document.getElementById("console-lost");
const live = document.getElementById("console-live");
const said = document.getElementById("console-said");
const desk = document.getElementById("console-desk");
// On a telephone, the focus would open the keyboard over what one reads.
const hasKeyboard = window.matchMedia("(hover: hover)");

// The scroll position of the agenda, and whether the notes have the focus, are restored after a refresh.
let read = 0;
let writing = false;
const notes = () => document.getElementById("console-note-text");

// The arrivals and departures that are still to be answered.
const waiting = new Set();
let queue = Promise.resolve();

const side = () => document.getElementById("console-side");
const seen = () => Number(document.getElementById("console-seen").value);

// HX-Retarget leaves a selector in place of the element.
const getTarget = ({ target }) => (typeof target === "string" ? document.querySelector(target) : target);

// The listeners are on the document, where htmx sends the events of an element that has left the page.
document.addEventListener("htmx:before:swap", (event) => {
  const { ctx, tasks } = event.detail;
  const answer = ctx.response.raw;
  const version = Number(answer.headers.get("Meeting-Version") || Infinity);
  const isRefresh = ctx.sourceElement === live;
  if (!new URL(answer.url).pathname.startsWith("/admin/seances/")) {
    // Signed out meanwhile: the page leads to the door, and comes back.
    event.preventDefault();
    window.location.reload();
  } else if (version < seen()) {
    event.preventDefault();
  } else if (isRefresh && (version === seen() || live.querySelector(".htmx-request"))) {
    // An action has brought this news already, or is about to.
    event.preventDefault();
  } else if (isRefresh && live.matches(":active")) {
    // A button that is replaced while it is held down is never clicked: the next refresh brings the news.
    event.preventDefault();
  } else if (ctx.sourceElement === said && live.matches(":active")) {
    // The same goes for the answer to the previous arrival, of which only the message is shown.
    tasks.find(({ type }) => type === "main").swapSpec.style = "none";
  }
});

document.addEventListener("htmx:before:swap", () => {
  read = side().scrollTop;
  writing = notes() !== null && document.activeElement === notes();
});

document.addEventListener("htmx:after:swap", () => {
  side().scrollTop = read;
});

for (const failure of ["htmx:error", "htmx:response:error"]) {
  document.addEventListener(failure, () => {
    lost.hidden = false;
  });
}

document.addEventListener("htmx:after:request", ({ detail: { ctx } }) => {
  // The answer to a later click does not hide the failure of an earlier one: the next refresh does.
  if (ctx.response.status < 400 && waiting.size === 0) {
    lost.hidden = true;
  }
});

// htmx reads a form before its request waits. Notes that waited for the previous save would conflict with it.
document.addEventListener("htmx:before:request", ({ detail: { ctx } }) => {
  if (ctx.sourceElement === notes()) {
    ctx.request.body.set("lu", notes().form.elements.lu.value);
  }
});

// A waiting request is dropped once its form is replaced, as the roll is by every answer. So these clicks
// are read at once, then sent in turn from an element that stays.
function queuePresence(event) {
  const { target: form, submitter } = event;
  if (!submitter?.matches("[name=arrive], [name=part], [name=annule]")) {
    return;
  }
  event.preventDefault();
  event.stopPropagation();
  const key = `${submitter.name}=${submitter.value}`;
  if (waiting.has(key)) {
    return;
  }
  const url = form.getAttribute("hx-post");
  const values = Object.fromEntries(new FormData(form));
  values[submitter.name] = submitter.value;
  if (document.getElementById("console-distance")?.checked) {
    values.distance = "1";
  }
  const forget = () => waiting.delete(key);
  waiting.add(key);
  queue = queue.then(() => htmx.ajax("post", url, { source: said, target: live, values })).then(forget, forget);
}

document.addEventListener("submit", queuePresence, { capture: true });

// A swap takes the focus away with the button that had it.
document.addEventListener("htmx:after:swap", ({ detail: { ctx } }) => {
  const form = desk.querySelector("[autofocus]");
  if (getTarget(ctx) === desk && form) {
    form.focus();
  } else if (writing) {
    notes()?.focus({ preventScroll: true });
  } else if (field && hasKeyboard.matches && document.activeElement === document.body) {
    field.focus({ preventScroll: true });
  }
});

// The agenda stays in sight far down the roll, so the item that one opens from it may be off screen.
document.addEventListener("htmx:after:swap", ({ detail: { ctx } }) => {
  const item = live.querySelector(".console-current");
  const changesItem = ctx.request.submitter?.name === "point";
  if (item && getTarget(ctx) === live && changesItem) {
    item.scrollIntoView({ block: item.offsetHeight < window.innerHeight * 0.8 ? "nearest" : "start" });
  }
});

// After a vote, the button of the next text may come under the pointer: a double click must not adopt it too.
live.addEventListener("click", (event) => {
  if (event.detail > 1 && event.target.closest("[name=adopter]")) {
    event.preventDefault();
  }
});

// What was read or typed is done with: the next badge begins on an empty field.
document.addEventListener("noted", () => {
  if (field) {
    field.value = "";
  }
});

// After a refusal the text stays, and the next one takes its place.
document.body.addEventListener("submit", (event) => {
  if (event.target.id === "console-door") {
    field.select();
  }
});

// A search that is waiting or under way would replace what a later action puts on the desk.
let isSearchWanted = false;

function cancelSearch() {
  isSearchWanted = false;
  if (field) {
    // The event must not bubble: it would also abort the arrival that the form is sending.
    field.dispatchEvent(new Event("htmx:abort"));
  }
}

field?.addEventListener("input", () => {
  isSearchWanted = true;
});

field?.addEventListener("htmx:config:request", (event) => {
  if (!isSearchWanted) {
    event.preventDefault();
  }
});

document.addEventListener("submit", cancelSearch, { capture: true });

document.addEventListener("click", (event) => {
  if (event.target.closest("a[hx-target='#console-desk']")) {
    cancelSearch();
  }
});

// htmx sends nothing for a click that asks for a new tab or window, yet cancels it. The link also works as a page.
function leaveToBrowser(event) {
  if ((event.ctrlKey || event.metaKey || event.shiftKey) && event.target.closest("a[hx-get]")) {
    event.stopPropagation();
  }
}

document.addEventListener("click", leaveToBrowser, { capture: true });

// At a roll call, a letter presses the button of the name one is at.
document.addEventListener("keydown", (event) => {
  const name = event.target.closest(".console-call");
  if (name && !event.ctrlKey && !event.metaKey && !event.altKey) {
    [...name.querySelectorAll("button")].find(({ dataset }) => dataset.key === event.key.toLowerCase())?.click();
  }
});

document.addEventListener("keydown", (event) => {
  const choices = [...desk.querySelectorAll("button")];
  const place = event.target === field ? -1 : choices.indexOf(event.target);
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (!step || (place === -1 && event.target !== field)) {
    return;
  }
  const next = place + step < 0 ? field : choices[place + step];
  if (next) {
    event.preventDefault();
    next.focus();
  }
});
