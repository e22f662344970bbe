// Runs the scripts of a row added to a form, each with its own nonce (cms/backoffice/templatetags/backoffice_csp.py).
document.addEventListener("w-formset:added", ({ target }) => {
  for (const waiting of target.querySelectorAll("script[type='text/plain'][nonce]")) {
    waiting.replaceWith(Object.assign(document.createElement("script"), { nonce: waiting.nonce, text: waiting.text }));
  }
});
