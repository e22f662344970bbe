// The walk-in form shows the price of the chosen ticket and options, which the desk has to ask for.
const prices = JSON.parse(document.getElementById("walk-in-prices").textContent);
const total = document.getElementById("walk-in-total");
const euros = new Intl.NumberFormat("fr-FR", { style: "currency", currency: "EUR" });

function showTotal() {
  const form = total.closest("form");
  const ticket = form.querySelector("[name=ticket_type]:checked");
  let amount = Number(ticket ? prices.tickets[ticket.value] : prices.base);
  if (!ticket?.hasAttribute("data-remote")) {
    for (const option of form.querySelectorAll("[name^=question_]:checked")) {
      amount += Number(prices.options[option.value] ?? 0);
    }
  }
  total.textContent = `Total\u00a0: ${euros.format(amount)}`;
}

if (total && prices.options) {
  total.closest("form").addEventListener("change", showTotal);
  showTotal();
}
