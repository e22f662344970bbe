// Lets a file, such as an e-mail dragged from Outlook, be dropped on the note box.
(() => {
  const box = document.querySelector("[data-note-box]");
  const input = box.querySelector("input[type=file]");
  const status = box.querySelector("[role=status]");
  const TARGET_CLASS = "note-box--target";

  const hasFiles = (event) => event.dataTransfer.types.includes("Files");

  box.addEventListener("dragover", (event) => {
    if (hasFiles(event)) {
      event.preventDefault();
      event.dataTransfer.dropEffect = "copy"; // After a move, Outlook would delete the e-mail.
      box.classList.add(TARGET_CLASS);
    }
  });

  box.addEventListener("dragleave", () => box.classList.remove(TARGET_CLASS));

  box.addEventListener("drop", (event) => {
    box.classList.remove(TARGET_CLASS);
    if (!hasFiles(event)) {
      return;
    }
    event.preventDefault();
    if (event.dataTransfer.files.length !== 1) {
      status.textContent = "Déposez un seul fichier à la fois.";
      return;
    }
    input.files = event.dataTransfer.files;
    box.querySelector("details").open = true;
    input.dispatchEvent(new Event("change", { bubbles: true }));
    box.querySelector("[type=submit]").focus();
  });

  input.addEventListener("change", () => {
    const [file] = input.files;
    status.textContent = file ? `Cliquez sur Enregistrer pour classer «\u00a0${file.name}\u00a0».` : "";
  });
})();
