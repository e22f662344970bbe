// Loads the deferred tabs of a detail page, all in one request, when one is opened or the page is printed.
// Each holds a link to the whole page, which stays if the request fails.
(() => {
  const findPlaceholders = () => document.querySelectorAll("[data-deferred-tab]");

  function fill(html) {
    const loaded = new DOMParser().parseFromString(html, "text/html");
    for (const placeholder of findPlaceholders()) {
      const panel = placeholder.parentElement;
      const content = loaded.getElementById(panel.id);
      if (content) panel.replaceChildren(...content.childNodes);
    }
  }

  function setBusy(isBusy) {
    for (const placeholder of findPlaceholders()) placeholder.setAttribute("aria-busy", isBusy);
  }

  function load({ isAsync }) {
    const [placeholder] = findPlaceholders();
    if (!placeholder) return;
    observer.disconnect();
    setBusy(true);
    const request = new XMLHttpRequest();
    request.open("GET", placeholder.dataset.deferredTab, isAsync);
    request.setRequestHeader("X-Requested-With", "XMLHttpRequest");
    request.addEventListener("load", () => fill(request.responseText));
    request.addEventListener("loadend", () => setBusy(false));
    request.send();
  }

  // A placeholder gets a height when its tab is shown, whether by a click, a key or the address.
  const observer = new ResizeObserver((entries) => {
    if (entries.some((entry) => entry.contentRect.height)) load({ isAsync: true });
  });
  for (const placeholder of findPlaceholders()) observer.observe(placeholder);

  // The browser prints as soon as its listeners return. This one comes before that of print.js.
  window.addEventListener("beforeprint", () => load({ isAsync: false }), { capture: true });
})();
