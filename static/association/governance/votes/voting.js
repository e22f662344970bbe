// The voting page of a telephone, beside htmx: a lost connection is said, and a form whose answer did not come is
// sent again when it returns. The site knows a form it already had: it counts once. Without this, forms work page
// by page.
const AGAIN = 3000;
const lost = document.getElementById("vote-lost");
// The form that has no answer yet: it stays as it was sent.
let unsent = null;

function sendAgain() {
  if (unsent) {
    unsent.requestSubmit();
  }
}

function say(isLost) {
  lost.hidden = !isLost;
  for (const words of lost.querySelectorAll("[data-lost]")) {
    words.hidden = words.dataset.lost !== (unsent ? "form" : "page");
  }
}

function failed({ detail }) {
  const form = detail.elt.matches("form") ? detail.elt : null;
  const { status } = detail.xhr;
  // Too many at once, or a server that restarts: as good as no connection.
  if (status && status < 500 && status !== 429) {
    if (form) {
      // The site says why on a page of its own.
      form.submit();
    }
    return;
  }
  if (form) {
    unsent = form;
    form.inert = true;
    setTimeout(sendAgain, AGAIN);
  }
  say(true);
}

for (const failure of ["htmx:sendError", "htmx:timeout", "htmx:responseError"]) {
  document.body.addEventListener(failure, failed);
}

document.body.addEventListener("htmx:afterRequest", ({ detail }) => {
  if (detail.successful) {
    // Replaced by now, it is not « detail.elt » any more.
    if (detail.requestConfig.elt === unsent) {
      unsent = null;
    }
    say(unsent !== null);
  }
});

document.body.addEventListener("htmx:beforeSwap", ({ detail }) => {
  const answer = detail.xhr;
  if (answer.responseURL && new URL(answer.responseURL).pathname !== window.location.pathname) {
    // Signed out meanwhile: the page leads to the door, and comes back.
    detail.shouldSwap = false;
    window.location.reload();
  }
});

window.addEventListener("online", sendAgain);
