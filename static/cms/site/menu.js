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
