/* The menu opens without this. With it, Escape or a click elsewhere folds what is open. */
(() => {
  const submenus = [...document.querySelectorAll(".submenu")];

  const fold = (except) => {
    for (const each of submenus) if (each !== except) each.removeAttribute("open");
  };

  document.addEventListener("click", (event) => fold(event.target.closest(".submenu")));
  document.addEventListener("keydown", (event) => {
    const open = event.key === "Escape" && submenus.find((each) => each.open);
    if (!open) return;
    fold();
    open.querySelector("summary").focus();
  });
})();

/* A double click sends a form once. The server would do the work once, but its answer to the second click, « déjà
   envoyé », would replace the confirmation. The back office loads this script too. */
(() => {
  // A form that answers with a download leaves the page in place, and may be sent again.
  const WAIT_MILLISECONDS = 5000;
  let last = null;

  // On the window, this runs after the scripts that send a form themselves.
  addEventListener("submit", (event) => {
    if (event.defaultPrevented || event.target.getAttribute("method")?.toLowerCase() !== "post") return;
    const source = event.submitter ?? event.target;
    if (last?.source === source && event.timeStamp - last.time < WAIT_MILLISECONDS) {
      event.preventDefault();
    } else {
      last = { source, time: event.timeStamp };
    }
  });
  for (const type of ["input", "pageshow"]) {
    addEventListener(type, () => {
      last = null;
    });
  }
})();
