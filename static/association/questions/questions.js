// Shows the editor of conditions (association/questions/editor.py) beside the list, instead of on its own page.
// Each change of the question still loads the list, so the browser's history follows it.
(() => {
  const SEARCH_DELAY_MILLISECONDS = 200;
  const panel = document.getElementById("condition-editor");
  const wideScreen = matchMedia("(width > 64rem)");
  let opener = null;
  let request = null;
  let searchTimer = null;

  function cancel() {
    clearTimeout(searchTimer);
    request?.abort();
  }

  /** Pass the editor at an address to `show`. If it fails, its own page tells why, or asks to sign in. */
  async function load(url, show) {
    cancel();
    request = new AbortController();
    const { signal } = request;
    try {
      const response = await fetch(url, { headers: { "X-Requested-With": "XMLHttpRequest" }, signal });
      const page = new DOMParser().parseFromString(await response.text(), "text/html");
      const editor = page.querySelector("body > .bo-editor");
      if (editor) show(editor);
      else location.assign(url);
    } catch {
      if (!signal.aborted) location.assign(url);
    }
  }

  function showEditor(editor) {
    panel.replaceChildren(editor);
    panel.dispatchEvent(new Event("choices:added", { bubbles: true }));
    if (!panel.open && wideScreen.matches) panel.show();
    if (!panel.open) panel.showModal();
    panel.scrollTop = 0;
    const firstField = editor.querySelector("[name=find], [name=sense]:checked");
    (firstField ?? editor.querySelector("a")).focus({ preventScroll: true });
  }

  function showEntries(editor) {
    panel.querySelector("#editor-entries")?.replaceWith(editor.querySelector("#editor-entries"));
  }

  const getUrl = (form, submitter) => `${form.action}?${new URLSearchParams(new FormData(form, submitter))}`;

  function close() {
    cancel();
    panel.close();
    opener?.focus();
  }

  document.addEventListener("click", (event) => {
    const link = event.target.closest("a[data-editor], a[data-editor-close]");
    if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    if (!panel.contains(link)) opener = link;
    if (link.matches("[data-editor]")) load(link.href, showEditor);
    else close();
  });

  panel.addEventListener("submit", (event) => {
    const { target: form, submitter } = event;
    const isSearch = form.matches("[data-editor-search]");
    if (!isSearch && submitter?.name !== "criterion") return;
    event.preventDefault();
    load(getUrl(form, submitter), isSearch ? showEntries : showEditor);
  });

  panel.addEventListener("input", ({ target }) => {
    if (target.name !== "find") return;
    cancel();
    searchTimer = setTimeout(() => load(getUrl(target.form), showEntries), SEARCH_DELAY_MILLISECONDS);
  });

  panel.addEventListener("keydown", ({ key }) => {
    if (key === "Escape") close();
  });

  // The editor's addresses hold the search that the list had when it opened.
  document.addEventListener("w-swap:success", () => {
    cancel();
    if (panel.open) panel.close();
  });

  // After a condition is added, the address names the link that adds the next one.
  if (location.hash.startsWith("#ajouter")) {
    opener = document.getElementById(location.hash.slice(1));
    history.replaceState(null, "", location.pathname + location.search);
    if (opener && (wideScreen.matches || opener.id !== "ajouter")) load(opener.href, showEditor);
  }
})();
