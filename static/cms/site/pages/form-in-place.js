// Opens the form of a block on the spot. Without it, the button leads to the page of the form.
const FIELDS = "input:not([type=hidden]):not([tabindex='-1']), textarea, select";

async function formAt(address) {
  const answer = await fetch(address);
  if (!answer.ok) {
    throw new Error(`The form answers ${answer.status}`);
  }
  const made = new DOMParser().parseFromString(await answer.text(), "text/html");
  return made.querySelector("form.public-form");
}

async function open(link) {
  const form = await formAt(link.dataset.form);
  const title = link.closest("section").querySelector("h2");
  title.id = `${form.elements.passage.id}_titre`;
  form.setAttribute("aria-labelledby", title.id);
  // What is missing is said here, rather than by the page of the form.
  form.noValidate = false;
  link.closest(".form-block__option").replaceWith(form);
  form.querySelector(FIELDS).focus();
}

document.addEventListener("click", (event) => {
  const link = event.target.closest("a[data-form]");
  if (!link || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) {
    return;
  }
  event.preventDefault();
  if (link.getAttribute("aria-busy") === "true") {
    return;
  }
  link.setAttribute("aria-busy", "true");
  // Whatever goes wrong, the page of the form says it.
  open(link).catch(() => window.location.assign(link.href));
});
