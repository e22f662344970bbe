// Refuses a file that is too large as soon as it is chosen. The web server would refuse the whole form.
const FILE_INPUTS = "input[type=file][data-max-bytes]";
const MEGABYTE = 1024 * 1024;
const GIGABYTE = 1024 * MEGABYTE;

function formatLimit(bytes) {
  return bytes % GIGABYTE === 0 ? `${bytes / GIGABYTE}\u00a0Go` : `${bytes / MEGABYTE}\u00a0Mo`;
}

/* Chromium refuses to send a file that was saved again after its size was read, and the form is lost
   (ERR_UPLOAD_FILE_CHANGED). So the size is read from a copy, which FormData makes of a file that it names. */
function getSize(file) {
  const data = new FormData();
  data.set("copy", file, file.name);
  return data.get("copy").size;
}

/** Returns why the files of an input cannot be sent, or nothing. */
function findRefusal(input) {
  const maxBytes = Number(input.dataset.maxBytes);
  const heavy = [...input.files].find((file) => getSize(file) > maxBytes);
  if (heavy) {
    return `«\u00a0${heavy.name}\u00a0» dépasse ${formatLimit(maxBytes)}. Choisissez une version plus légère.`;
  }
  const files = [...input.form.querySelectorAll(FILE_INPUTS)].flatMap((field) => [...field.files]);
  const totalBytes = files.reduce((sum, file) => sum + getSize(file), 0);
  const maxTotalBytes = Number(input.dataset.maxTotalBytes);
  if (totalBytes > maxTotalBytes) {
    return `Ensemble, vos fichiers dépassent ${formatLimit(maxTotalBytes)}. Choisissez-en moins, ou de plus légers.`;
  }
}

function showRefusal(input, text) {
  const refusal = document.createElement("p");
  refusal.className = "field__error error-message"; // The site's class, and Wagtail's.
  refusal.dataset.fileSize = "";
  refusal.setAttribute("role", "alert");
  refusal.textContent = text;
  input.before(refusal);
}

function checkFiles({ target: input }) {
  if (!input.matches(FILE_INPUTS)) {
    return;
  }
  input.parentElement.querySelector("[data-file-size]")?.remove();
  const refusal = findRefusal(input);
  if (refusal) {
    showRefusal(input, refusal);
    input.value = "";
  }
}

// This runs before the scripts that send a file as soon as it is chosen.
document.addEventListener("change", checkFiles, true);
