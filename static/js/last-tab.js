/* A detail page reopens the tab last used, so that an action started from a tab comes back to it.
   This runs before Wagtail starts its tabs. A fragment in the URL takes precedence. */
(() => {
  const tabs = document.querySelector(".bo-tabs");
  if (!tabs) return;
  const key = `tab ${location.pathname}`;
  const last = sessionStorage.getItem(key);

  if (last && !location.hash && document.getElementById(last)) {
    tabs.setAttribute("data-w-tabs-active-panel-id-value", last);
  }
  tabs.addEventListener("w-tabs:selected", (event) => sessionStorage.setItem(key, event.detail.current));
})();
