// A field that finds a name in the long list of choices beside it. Without it, the list is read as it is.
const plain = (text) => text.normalize("NFD").replace(/\p{Diacritic}/gu, "").replace(/[’']/g, " ").toLowerCase();

function setUpSearch(field) {
  const list = field.parentElement;
  const choices = [...list.querySelectorAll("label:has(input):not([data-always])")];
  const texts = choices.map((choice) => plain(choice.textContent));
  const headings = [...list.querySelectorAll("[data-heading]")];
  const nobody = list.querySelector("[data-nobody]");

  field.hidden = false;
  field.querySelector("input").addEventListener("input", (event) => {
    const words = plain(event.target.value).split(/\s+/);
    choices.forEach((choice, place) => {
      choice.hidden = !words.every((word) => texts[place].includes(word));
    });
    headings.forEach((heading) => {
      heading.hidden = event.target.value.trim() !== "";
    });
    nobody.hidden = choices.some((choice) => !choice.hidden);
  });
  // Enter looks for a name, it does not choose one.
  field.querySelector("input").addEventListener("keydown", (event) => {
    if (event.key === "Enter") event.preventDefault();
  });
}

document.querySelectorAll("[data-find]").forEach(setUpSearch);
document.addEventListener("choices:added", ({ target }) => target.querySelectorAll("[data-find]").forEach(setUpSearch));
