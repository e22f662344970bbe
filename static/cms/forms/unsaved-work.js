/* Keeps what is typed in the forms of a page: asks before leaving, and holds a form back while its sign-in has
   expired. Nothing is stored: the work stays in the page. A ballot opts out with data-keep-work="off". */
(() => {
  const page = document.currentScript.dataset;
  const TOKEN = "csrfmiddlewaretoken";
  const EDITABLE = "textarea, select, [contenteditable], input:not([type=hidden], [type=submit], [type=search])";
  const ERRORS = "[aria-invalid=true], [role=alert], .edit-conflict, .kept-upload";
  // A form that answers with a download leaves the page in place.
  const SENDING_MILLISECONDS = 2000;

  /** What each form held before it was touched, or null if that is not known. */
  const originals = new Map();
  let lastSent = null;
  let isWagtailWatching = false;
  let hasUnwatchedEdit = false;

  const isKept = (form) =>
    form?.getAttribute("method")?.toLowerCase() === "post" &&
    form.dataset.keepWork !== "off" &&
    !form.querySelector("[type=password]");

  const isBeingSent = (form) => lastSent?.form === form && performance.now() - lastSent.time < SENDING_MILLISECONDS;

  const getForm = (element) => element.form ?? element.closest?.("form");

  function serialize(form) {
    const searches = [...form.querySelectorAll("[type=search]")].map((input) => input.name);
    const entries = [...new FormData(form)].filter(([name]) => name !== TOKEN && !searches.includes(name));
    const values = entries.map(([name, value]) => [name, value instanceof File ? value.name : value]);
    // A rich-text editor fills its input only after a delay.
    const texts = [...form.querySelectorAll("[contenteditable=true]")].map((editor) => editor.textContent);
    return JSON.stringify([values, texts]);
  }

  function hasUnsavedWork(form) {
    if (!form?.isConnected || !originals.has(form) || !form.querySelector(EDITABLE)) return false;
    return originals.get(form) !== serialize(form);
  }

  function noteOriginal(event) {
    const form = getForm(event.target);
    if (!isKept(form) || originals.has(form)) return;
    // Autofill and dropped files change a field that nobody has touched.
    originals.set(form, event.type === "input" ? null : serialize(form));
  }

  for (const type of ["focusin", "pointerdown", "keydown", "beforeinput", "input"]) {
    addEventListener(type, noteOriginal, true);
  }

  if ("shownAgain" in page) {
    const forms = [...document.forms].filter((form) => isKept(form) && form.querySelector(EDITABLE));
    for (const form of forms) {
      if (forms.length === 1 || form.querySelector(ERRORS)) originals.set(form, null);
    }
  }

  // Wagtail's editors ask by themselves, except about what is typed in their first two seconds.
  function noteEarlyEdit(event) {
    if (event.isTrusted && !isWagtailWatching) hasUnwatchedEdit = true;
  }

  for (const type of ["beforeinput", "input", "paste"]) addEventListener(type, noteEarlyEdit, true);
  addEventListener("w-unsaved:watch-edits", () => {
    isWagtailWatching = true;
  });
  addEventListener("w-autosave:success", () => {
    hasUnwatchedEdit = false;
  });

  function needsWarning(form) {
    if (isBeingSent(form)) return false;
    // Wagtail's drop zone sends its files at once.
    if (form.querySelector("#fileupload")) return false;
    if (form.matches("[data-controller~=w-unsaved]") && !hasUnwatchedEdit) return false;
    return hasUnsavedWork(form);
  }

  addEventListener("beforeunload", (event) => {
    if ([...originals.keys()].some(needsWarning)) event.preventDefault();
  });

  const KEPT = "Rien n’a été envoyé, et votre saisie reste dans cette page.";
  const OBSTACLES = {
    signedOut: {
      title: "Votre session a expiré",
      text: `${KEPT} Reconnectez-vous dans un nouvel onglet, puis revenez ici pour continuer.`,
      link: "Me reconnecter",
    },
    notRecent: {
      title: "Confirmez votre identité",
      text: `${KEPT} Confirmez votre identité dans un nouvel onglet, puis revenez ici pour continuer.`,
      link: "Confirmer mon identité",
    },
    otherAccount: {
      title: "Un autre compte est connecté",
      text: `${KEPT} Seul le compte qui a ouvert ce formulaire peut l’envoyer.`,
      link: "Changer de compte",
      url: page.signOutUrl,
    },
    unreachable: {
      title: "Le site ne répond pas",
      text: `${KEPT} Vérifiez votre connexion, ou attendez un instant avant de continuer.`,
    },
  };
  const READY = { title: "Vous pouvez continuer", text: "Votre saisie est intacte, mais pas encore enregistrée." };

  /* The request is synchronous because a submit event can only be cancelled at once. Sending the form later would
     leave out the button that was pressed, which Wagtail has disabled by then. */
  function readSession() {
    const request = new XMLHttpRequest();
    request.open("GET", page.statusUrl, false);
    try {
      request.send();
      return JSON.parse(request.responseText);
    } catch {
      return null;
    }
  }

  /** Returns what keeps the forms from being sent. If nothing does, gives them a valid CSRF token. */
  function checkSession() {
    const session = readSession();
    if (!session) return OBSTACLES.unreachable;
    if (page.account && !session.account) return OBSTACLES.signedOut;
    if (page.account && page.account !== session.account) return OBSTACLES.otherAccount;
    if ("needsRecentSignIn" in page && !session.is_recent) return OBSTACLES.notRecent;
    for (const input of document.getElementsByName(TOKEN)) {
      if (isKept(input.form)) input.value = session.csrf_token;
    }
    if (window.wagtailConfig) window.wagtailConfig.CSRF_TOKEN = session.csrf_token;
    return null;
  }

  const create = (tag, properties) => Object.assign(document.createElement(tag), properties);

  function showDialog(obstacle, resume) {
    if (document.querySelector(".session-dialog")) return;
    const dialog = create("dialog", { className: "session-dialog" });
    const title = create("h2", { id: "session-dialog-title" });
    const text = create("p", { role: "status" });
    const link = create("a", { target: "_blank" });
    const proceed = create("button", { type: "button", textContent: "Continuer" });
    const cancel = create("button", { type: "button", textContent: "Revenir au formulaire" });
    const actions = create("div", { className: "session-dialog__actions" });

    function show(state) {
      title.textContent = state.title;
      text.textContent = state.text;
      link.textContent = state.link ?? "";
      link.href = state.url ?? page.signInUrl;
      if (state.link) actions.prepend(link);
      else link.remove();
    }

    const refresh = () => show(checkSession() ?? READY);

    function close() {
      removeEventListener("focus", refresh);
      dialog.close();
      dialog.remove();
    }

    proceed.addEventListener("click", () => {
      const remaining = checkSession();
      if (remaining) {
        show(remaining);
      } else {
        close();
        resume();
      }
    });
    cancel.addEventListener("click", close);
    dialog.addEventListener("close", close);
    addEventListener("focus", refresh);

    actions.append(proceed, cancel);
    dialog.append(title, text, actions);
    dialog.setAttribute("aria-labelledby", title.id);
    show(obstacle);
    document.body.append(dialog);
    dialog.showModal();
  }

  /* Wagtail lets a form leave while its autosave is under way: a new page is then created twice, and an existing one
     conflicts with itself. So the form waits for that autosave, and no other starts until somebody types again. */
  let autosavingForm = null;
  let waitingSubmission = null;
  let submittedForm = null;

  function skipLateAutosave(event) {
    if (event.target !== submittedForm) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  }

  function resumeSubmission() {
    autosavingForm = null;
    if (!waitingSubmission) return;
    const { target: form, submitter } = waitingSubmission;
    waitingSubmission = null;
    if (submitter) submitter.disabled = false;
    form.requestSubmit(submitter);
  }

  addEventListener("w-autosave:save", skipLateAutosave, true);
  addEventListener("w-autosave:save", (event) => {
    if (!event.defaultPrevented) autosavingForm = event.target;
  });
  addEventListener("w-autosave:success", resumeSubmission);
  addEventListener("w-autosave:error", resumeSubmission);
  for (const type of ["beforeinput", "pageshow"]) {
    addEventListener(type, () => {
      submittedForm = null;
    });
  }

  function holdForm(event) {
    const { target: form, submitter } = event;
    if (!isKept(form) || form.hasAttribute("hx-post") || isBeingSent(form)) return;
    submittedForm = form;
    if (form === autosavingForm) {
      event.preventDefault();
      event.stopImmediatePropagation();
      waitingSubmission = event;
      return;
    }
    const obstacle = checkSession();
    // A confirmation page holds what was typed in hidden fields.
    const holdsWork = form.querySelector(EDITABLE) || "shownAgain" in page;
    if (!obstacle || !holdsWork) {
      lastSent = { form, time: performance.now() };
      return;
    }
    event.preventDefault();
    event.stopImmediatePropagation();
    // Wagtail is about to disable the button and to show « Enregistrement… ».
    setTimeout(() => submitter?.setAttribute("data-w-progress-loading-value", "false"), 100);
    showDialog(obstacle, () => form.requestSubmit(submitter));
  }

  // This runs before the scripts that send a form themselves, such as Wagtail's choosers.
  addEventListener("submit", holdForm, true);

  // Wagtail reports an expired sign-in as a server error, or not at all.
  function explainFailure() {
    const obstacle = checkSession();
    if (obstacle?.link) showDialog(obstacle, () => {});
  }

  addEventListener("w-autosave:error", ({ detail }) => {
    if (detail.type === "server_error") explainFailure();
  });
  window.jQuery?.(document).ajaxError((_event, xhr) => {
    if (xhr.status === 403) explainFailure();
  });

  const isSignInPage = (response) => response.raw.url.includes("/compte/login/");

  // htmx leaves the page in place, so its requests are checked only once they have failed.
  function holdFailedRequest(event) {
    const { ctx } = event.detail;
    const { sourceElement: source, request, response } = ctx;
    const isRefused = response.status === 403 || isSignInPage(response);
    if (!isRefused || ![...originals.keys()].some(hasUnsavedWork)) return;
    // Nothing is swapped, and the scripts of the page see an error.
    event.preventDefault();
    event.stopPropagation();
    htmx.trigger(source, "htmx:response:error", { ctx });
    if (request.method !== "POST") return;
    showDialog(checkSession() ?? READY, () => {
      if (source instanceof HTMLFormElement) source.requestSubmit(request.submitter);
      else source.dispatchEvent(new Event("change"));
    });
  }

  addEventListener("htmx:after:request", holdFailedRequest, true);

  // This comes before htmx follows a redirect. An element that only previews a form saves nothing.
  addEventListener("htmx:after:request", ({ detail }) => {
    const { sourceElement: source, request, response, text } = detail.ctx;
    if (request.method !== "POST" || !source.matches("form, textarea, button")) return;
    const isRefused = response.status >= 300 || isSignInPage(response) || /role="alert"|bo-notice--error/.test(text);
    if (!isRefused) originals.delete(getForm(source));
  });

  // A form that htmx replaces hands its unsaved work to the new one.
  addEventListener("htmx:after:settle", ({ target, detail: { task } }) => {
    const sent = task.type === "main" && task.sourceElement.hasAttribute("hx-post") && getForm(task.sourceElement);
    if (!sent || sent.isConnected || !originals.delete(sent)) return;
    const form = target.closest("form") ?? target.querySelector("form:has([role=alert])");
    if (isKept(form)) originals.set(form, null);
  });
})();
