// Copies the URL of the feed. Where the browser refuses, the URL stays selected for a manual copy.
(() => {
  const input = document.getElementById("feed-url");
  const controls = document.getElementById("copy-feed-url");
  const status = controls.querySelector("[role=status]");

  controls.hidden = false;
  controls.querySelector("button").addEventListener("click", async () => {
    input.select();
    try {
      await navigator.clipboard.writeText(input.value);
      status.textContent = "Adresse copiée.";
    } catch {
      status.textContent = "Copiez l’adresse sélectionnée.";
    }
  });
})();
