// Keeps the number and the total of the calls for dues in step with the ticks of the preview.
(() => {
  const total = document.querySelector("[data-ticked-total]");
  if (!total) return;
  const form = total.closest("form");
  const euros = new Intl.NumberFormat("fr-FR", { style: "currency", currency: "EUR" });

  const update = () => {
    const ticked = [...form.querySelectorAll("[data-cents]:checked")];
    const cents = ticked.reduce((sum, box) => sum + Number(box.dataset.cents), 0);
    const noun = ticked.length > 1 ? "appels" : "appel";
    total.textContent = `${ticked.length} ${noun} à envoyer, ${euros.format(cents / 100)} en tout.`;
  };

  form.addEventListener("change", update);
  // The browser restores the ticks of a page that one comes back to.
  window.addEventListener("pageshow", update);
})();
