/* The « Écrire » screen: the editor, the list of chosen files, and the recipients of the ticked roles.
   Without this script, the message is typed as plain text. */
addEventListener("DOMContentLoaded", () => {
  const form = document.querySelector("form.write");
  const textarea = form.elements.body;
  const create = (tag, properties) => Object.assign(document.createElement(tag), properties);

  const SANITIZER_OPTIONS = {
    ALLOWED_TAGS: "p div br b strong i em u ul ol li a blockquote h1 h2 h3 h4 table tbody tr th td".split(" "),
    ALLOWED_ATTR: ["href"],
    RETURN_DOM_FRAGMENT: true,
  };
  const IMAGE_NOTICE = "Une image ne peut pas figurer dans le texte : ajoutez-la aux pièces jointes.";

  const area = create("div", { className: "message-text write__editor" });
  const toolbar = create("div", { className: "write__toolbar", role: "group", ariaLabel: "Mise en forme" });
  const notice = create("p", { className: "write__status", role: "status" });

  function sanitize(html) {
    notice.textContent = /<img\b/i.test(html) ? IMAGE_NOTICE : "";
    return document.importNode(window.DOMPurify.sanitize(html, SANITIZER_OPTIONS), true);
  }

  textarea.before(toolbar, area, notice);
  const editor = new window.Squire(area, { blockTag: "P", sanitizeToDOMFragment: sanitize });

  function addLink() {
    const address = prompt("Adresse du lien")?.trim();
    if (!address) return;
    const hasScheme = /^(https?|mailto|tel):/i.test(address);
    const scheme = /^[^/]+@/.test(address) ? "mailto:" : "https://";
    editor.makeLink(hasScheme ? address : scheme + address);
    const selection = editor.getSelection();
    selection.collapse(); // The next key would replace the link.
    editor.setSelection(selection);
  }

  function addTool(label, tag, apply, remove) {
    const button = create("button", { type: "button", textContent: label, ariaPressed: "false" });
    const showState = () => button.setAttribute("aria-pressed", editor.hasFormat(tag));
    button.dataset.tag = tag;
    button.addEventListener("mousedown", (event) => event.preventDefault()); // The text keeps its selection.
    button.addEventListener("click", () => {
      const command = editor.hasFormat(tag) ? remove : apply;
      command.call(editor);
      showState();
    });
    editor.addEventListener("pathChange", showState);
    toolbar.append(button);
  }

  function setUpEditor() {
    const [label] = textarea.labels;
    label.id = "write-body-label";
    label.removeAttribute("for");
    label.addEventListener("click", () => editor.focus());
    area.setAttribute("role", "textbox");
    area.setAttribute("aria-multiline", "true");
    area.setAttribute("aria-labelledby", label.id);
    for (const name of ["aria-describedby", "aria-invalid"]) {
      if (textarea.hasAttribute(name)) area.setAttribute(name, textarea.getAttribute(name));
    }
    textarea.hidden = true;
    editor.setHTML(textarea.value);
    editor.addEventListener("input", () => {
      textarea.value = editor.getHTML();
    });
    form.addEventListener("submit", () => {
      textarea.value = editor.getHTML();
    });
    editor.addEventListener("pasteImage", () => {
      notice.textContent = IMAGE_NOTICE;
    });
    addTool("Gras", "B", editor.bold, editor.removeBold);
    addTool("Italique", "I", editor.italic, editor.removeItalic);
    addTool("Puces", "UL", editor.makeUnorderedList, editor.removeList);
    addTool("Numéros", "OL", editor.makeOrderedList, editor.removeList);
    addTool("Lien", "A", addLink, editor.removeLink);
  }

  // The size is read from a copy, for the reason given in cms/forms/file-size.js.
  function getSize(file) {
    const data = new FormData();
    data.set("copy", file, file.name);
    return data.get("copy").size;
  }

  /** Makes each choice of files add to the previous ones, and refuses what the web server would not read. */
  function setUpFiles(input) {
    const list = create("ul", { className: "write__files" });
    const refusal = create("p", { className: "write__status", role: "status" });
    const chosen = new Set();

    function show() {
      const transfer = new DataTransfer();
      list.replaceChildren();
      for (const file of chosen) {
        const item = create("li", { textContent: file.name });
        const button = create("button", { type: "button", textContent: "Retirer", ariaLabel: `Retirer ${file.name}` });
        button.addEventListener("click", () => {
          chosen.delete(file);
          show();
          input.focus();
        });
        item.append(button);
        list.append(item);
        transfer.items.add(file);
      }
      input.files = transfer.files;
    }

    input.after(list, refusal);
    input.addEventListener("change", () => {
      refusal.textContent = "";
      for (const file of input.files) {
        const total = [...chosen].reduce((sum, other) => sum + getSize(other), getSize(file));
        if (total <= Number(input.dataset.maxBytes)) chosen.add(file);
        else refusal.append(`« ${file.name} » n’est pas joint. ${input.dataset.error} `);
      }
      show();
    });
  }

  let lastRefresh = null;

  async function refreshRecipients() {
    const recipients = document.getElementById("write-recipients");
    const body = new URLSearchParams({ step: "refresh", csrfmiddlewaretoken: form.elements.csrfmiddlewaretoken.value });
    for (const role of new FormData(form).getAll("roles")) body.append("roles", role);
    lastRefresh?.abort();
    lastRefresh = new AbortController();
    try {
      const response = await fetch(form.action, { method: "POST", body, signal: lastRefresh.signal });
      const page = new DOMParser().parseFromString(await response.text(), "text/html");
      recipients.replaceChildren(...page.getElementById(recipients.id).children);
    } catch (error) {
      if (error.name !== "AbortError") recipients.textContent = "La liste des destinataires n’a pas pu être actualisée.";
    }
  }

  setUpEditor();
  setUpFiles(form.elements.attachments);
  for (const box of form.querySelectorAll("[name=roles]")) box.addEventListener("change", refreshRecipients);
  form.querySelector("button[value=reuse]")?.addEventListener("click", (event) => {
    if (area.textContent.trim() && !confirm("Remplacer votre texte par celui de ce message ?")) event.preventDefault();
  });
});
