// Adds rows to the formsets of an event's form: a blank one, or those of a preset such as the usual tickets.
(() => {
  const presets = JSON.parse(document.getElementById("event-presets").textContent);

  function addRow(formset, { options = [], ...values }) {
    const prefix = formset.dataset.formset;
    const total = formset.querySelector(`[name="${prefix}-TOTAL_FORMS"]`);
    const rowPrefix = `${prefix}-${total.value}`;
    const blankRow = formset.querySelector(":scope > template").innerHTML;
    const rows = formset.querySelector(":scope > .event-rows");
    rows.insertAdjacentHTML("beforeend", blankRow.replaceAll(`${prefix}-__prefix__`, rowPrefix));
    total.value = Number(total.value) + 1;

    const row = rows.lastElementChild;
    for (const [name, value] of Object.entries(values)) {
      const input = row.querySelector(`[name="${rowPrefix}-${name}"]`);
      input[input.type === "checkbox" ? "checked" : "value"] = value;
    }
    for (const option of options) addRow(row.querySelector("[data-formset]"), option);
    return row;
  }

  document.addEventListener("click", ({ target }) => {
    const button = target.closest("[data-add]");
    if (!button) return;
    const formset = button.closest("[data-formset]");
    const [firstRow] = (presets[button.dataset.add] ?? [{}]).map((values) => addRow(formset, values));
    firstRow.querySelector(".event-cell :is(input, select)").focus();
  });

  // A link to a field, such as that of a missing item, opens the group that holds it.
  document.getElementById(location.hash.slice(1))?.closest("details")?.setAttribute("open", "");
})();
