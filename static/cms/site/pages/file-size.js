// Refuses a file that is too large as soon as it is chosen. The web server would refuse the whole form.
const FILE_INPUTS = "input[type=file][data-max-bytes]";
const MEGABYTE = 1024 * 1024;

function showError(input, text) {
  const error = document.createElement("p");
  error.className = "field__error";
  error.dataset.fileSize = "";
  error.setAttribute("role", "alert");
  error.textContent = text;
  input.before(error);
}

document.addEventListener("change", ({ target: input }) => {
  if (!input.matches(FILE_INPUTS)) {
    return;
  }
  input.parentElement.querySelector("[data-file-size]")?.remove();
  const files = [...input.form.querySelectorAll(FILE_INPUTS)].flatMap((field) => [...field.files]);
  const totalBytes = files.reduce((sum, file) => sum + file.size, 0);
  const maxBytes = Number(input.dataset.maxBytes);
  if (totalBytes <= maxBytes) {
    return;
  }
  const subject = files.length > 1 ? "Ensemble, vos fichiers dépassent" : "Ce fichier dépasse";
  showError(input, `${subject} ${maxBytes / MEGABYTE}\u00a0Mo. Choisissez une version plus légère.`);
  input.value = "";
});
