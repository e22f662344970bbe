// The voting page of a telephone, beside htmx: a lost connection is said, and a form whose answer did not come is
// sent again when it returns. The site knows a form it already had: it counts once. Without this, forms work page
// by page.
const AGAIN = 3000;
const lost = document.getElementById("vote-lost");
// The form that has no answer yet, which stays as it was sent, and the button that was pressed.
let unsent = null;

function sendAgain() {
  if (unsent) {
    unsent.form.requestSubmit(unsent.button);
  }
}

function say(isLost) {
  lost.hidden = !isLost;
  for (const words of lost.querySelectorAll("[data-lost]")) {
    words.hidden = words.dataset.lost !== (unsent ? "form" : "page");
  }
}

function failed({ sourceElement, request }) {
  if (sourceElement.matches("form")) {
    unsent = { form: sourceElement, button: request.submitter };
    sourceElement.inert = true;
    setTimeout(sendAgain, AGAIN);
  }
  say(true);
}

// The body does not hear the failure of an element that has been replaced, and that could not be sent again.
document.body.addEventListener("htmx:error", ({ detail: { ctx } }) => {
  if (ctx) {
    failed(ctx);
  }
});

document.body.addEventListener("htmx:response:error", ({ detail: { ctx } }) => {
  const { status } = ctx.response;
  if (status >= 500 || status === 429) {
    // A server that restarts, or too many at once: as good as no connection.
    failed(ctx);
  } else if (ctx.sourceElement.matches("form")) {
    // The site says why on a page of its own.
    ctx.sourceElement.submit();
  }
});

document.addEventListener("htmx:after:request", ({ detail: { ctx } }) => {
  if (ctx.response.status < 400) {
    if (ctx.sourceElement === unsent?.form) {
      unsent = null;
    }
    say(unsent !== null);
  }
});

document.addEventListener("htmx:before:swap", (event) => {
  if (new URL(event.detail.ctx.response.raw.url).pathname !== window.location.pathname) {
    // Signed out meanwhile: the page leads to the door, and comes back.
    event.preventDefault();
    window.location.reload();
  }
});

window.addEventListener("online", sendAgain);
