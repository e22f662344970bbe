// « Générer les demi-journées »: adds those of each working day between two dates to the form of a session.
const fields = document.querySelector("fieldset.half-days");
const read = (id) => JSON.parse(document.getElementById(id).textContent);
const DAY = 24 * 3600 * 1000;
// More days than that is a slip of the keyboard.
const MOST = 30;

function workingDays(first, last) {
  const holidays = read("holidays");
  const days = [];
  for (let day = new Date(first); day <= new Date(last) && days.length < MOST; day = new Date(+day + DAY)) {
    const text = day.toISOString().slice(0, 10);
    if (day.getUTCDay() % 6 && !holidays.includes(text)) {
      days.push(text);
    }
  }
  // A day asked for by itself is meant, even a Saturday.
  return first === last ? [first] : days;
}

function add(formset, day, [start, end]) {
  const number = document.getElementById(`${formset}-TOTAL_FORMS`).value;
  document.getElementById(`${formset}-ADD`).click();
  for (const [name, value] of Object.entries({ day, start, end })) {
    document.getElementById(`${formset}-${number}-${name}`).value = value;
  }
}

fields.querySelector("button").addEventListener("click", () => {
  const inputs = [...fields.querySelectorAll("input")];
  const [first, last] = inputs.map((input) => input.value);
  const days = first || last ? workingDays(first || last, last || first) : [];
  // The server refuses dates that are still here, since they have given no half-day.
  if (days.length) for (const input of inputs) input.value = "";
  for (const day of days) {
    for (const hours of read("usual-hours")) add(fields.dataset.formset, day, hours);
  }
});
