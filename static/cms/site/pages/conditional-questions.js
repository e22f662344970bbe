// Hides a question until the answer on which it depends is given. The server decides the same by itself.
const CONTAINER = ".field, .w-field__wrapper"; // The site's class, and Wagtail's.

function getAnswers(control) {
  if (control.closest(CONTAINER).hidden) {
    return [];
  }
  if (control.matches("select")) {
    return [...control.selectedOptions].map((option) => option.value);
  }
  if (!control.hasAttribute("value")) {
    return [control.checked ? "Oui" : "Non"]; // A single checkbox.
  }
  return control.checked ? [control.value] : [];
}

function showAskedQuestions() {
  for (const control of document.querySelectorAll("[data-condition-field]")) {
    const { conditionField, conditionAnswer } = control.dataset;
    const earlier = [...control.form.querySelectorAll(`[name="${CSS.escape(conditionField)}"]`)];
    const isAsked = earlier.flatMap(getAnswers).includes(conditionAnswer);
    control.closest(CONTAINER).hidden = !isAsked;
    // A browser that checks the form would refuse to send it because of a field that nobody sees.
    control.disabled = !isAsked && !control.form.noValidate;
  }
}

showAskedQuestions();
document.addEventListener("change", showAskedQuestions, true);
window.addEventListener("pageshow", showAskedQuestions);
// A form may be added to the page later.
new MutationObserver(showAskedQuestions).observe(document.body, { childList: true, subtree: true });
