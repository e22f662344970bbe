// Hands the address of the page to the device's own list of ways to send; copies it where there is none.
(() => {
  const share = document.querySelector("[data-share]");
  const url = share.dataset.share;

  share.querySelector("button").addEventListener("click", async () => {
    if (navigator.share) {
      // Whoever closes the list without choosing has changed their mind: nothing to say.
      await navigator.share({ title: document.title, url }).catch(() => {});
      return;
    }
    await navigator.clipboard?.writeText(url);
    share.querySelector("[role=status]").textContent = navigator.clipboard ? "Lien copié." : url;
  });
})();
