// Pastes what clipboard-reader.js read into a rich text or a plain field, and tells the author what was changed.
// A table becomes a « Tableau » block next to the text or, where the page has no such block, one line per row.

window.pastedText = (() => {
  const { read, readText, note, toLine, toLines, toPlainText } = window.clipboardReader;

  // The kinds of change, the gravest first. Each message is followed by the passages concerned, if any.
  const MESSAGES = {
    dropped: "Ce texte ne peut pas être déposé ici sans risque d’erreur. Copiez-le, puis collez-le",
    unknownSign: "Un symbole n’a pas été reconnu. Remplacez la mention «\u00a0à vérifier\u00a0» par ce symbole",
    equation: "Une formule n’a pas pu être collée. Remplacez la mention «\u00a0à compléter\u00a0» par cette formule",
    ambiguousUnderline: "Le soulignement a été retiré. Vérifiez s’il faut lire ≤, ≥ ou ± dans",
    guessedSign: "La police de ces symboles est inconnue. Comparez-les avec le document d’origine",
    mergedCell: "Des cellules fusionnées ont été séparées. Remplacez la mention «\u00a0cellule fusionnée\u00a0» à côté de",
    cellColor: "La couleur des cellules a été retirée. Si elle a un sens, écrivez-le dans le tableau",
    struck: "Le texte barré n’a pas été collé",
    deleted: "Le texte supprimé dans le suivi des modifications n’a pas été collé",
    hidden: "Le texte masqué n’a pas été collé",
    comment: "Les commentaires n’ont pas été collés",
    image: "Les images, les dessins et les zones de texte n’ont pas été collés",
    numbering: "La numérotation d’une liste a changé. Vérifiez les renvois à",
    headingLevel: "Ce champ a moins de niveaux de titre que le texte collé. Vérifiez le niveau de",
    aroundTable: "Seul le premier tableau a été collé, sans le texte qui l’entoure",
    bullet: "Ces puces ont été remplacées par des puces ordinaires",
    nestedTable: "Un tableau qui en contient un autre a été collé sous forme de paragraphes",
    flatTable: "Un tableau a été collé sous forme de texte, avec le signe | entre les colonnes",
    cellLines: "Les lignes d’une même cellule ont été séparées par un point-virgule",
    link: "Ce champ n’accepte pas les liens. Seul leur texte a été collé",
    emphasis: "La couleur, le surlignage ou le soulignement a été retiré",
    underlinedSign: "Les signes soulignés ont été convertis",
    sign: "Les caractères des polices Symbol et Wingdings ont été convertis",
  };
  // For these changes alone, the browser's own paste into a plain field is already right.
  const HARMLESS_IN_PLAIN_TEXT = ["emphasis", "image", "nestedTable"];
  const MAX_PASSAGES = 8;
  const MAX_PASSAGE_LENGTH = 80;
  const TABLE_MARK = "⟦tableau⟧";
  // The editor puts this attribute on what is copied from it, and reads it back without loss.
  const EDITOR_COPY = "data-draftjs-conductor-fragment";
  const HEADING_TYPES = ["header-two", "header-three", "header-four", "header-five"];
  const PLAIN_FIELDS = "textarea, input[type=text], input:not([type])";

  // The notice

  const create = (tag, properties) => Object.assign(document.createElement(tag), properties);

  const describeChange = (kind, passages) => {
    const shorten = (text) => (text.length > MAX_PASSAGE_LENGTH ? `${text.slice(0, MAX_PASSAGE_LENGTH)}…` : text);
    const quotes = [...passages].slice(0, MAX_PASSAGES).map((text) => `«\u00a0${shorten(text)}\u00a0»`);
    if (passages.size > MAX_PASSAGES) quotes.push(`et ${passages.size - MAX_PASSAGES} de plus`);
    return `${MESSAGES[kind]}${quotes.length ? `\u00a0: ${quotes.join(", ")}` : ""}.`;
  };

  const createNotice = () => {
    const notice = create("div", { className: "bo-paste-notice", tabIndex: 0 });
    const close = create("button", { type: "button", className: "button button-small", textContent: "Fermer" });
    close.addEventListener("click", () => notice.remove());
    notice.setAttribute("role", "alert");
    notice.append(create("strong", { textContent: "Vérifiez le texte collé" }), create("ul"), close);
    return document.body.appendChild(notice);
  };

  // The notice stays until it is closed. The changes of the latest paste come first.
  const showChanges = (changes) => {
    if (!changes.size) return;
    const list = (document.querySelector(".bo-paste-notice") || createNotice()).querySelector("ul");
    const kinds = Object.keys(MESSAGES).filter((kind) => changes.has(kind));
    const messages = kinds.map((kind) => describeChange(kind, changes.get(kind)));
    const all = new Set([...messages, ...[...list.children].map((item) => item.textContent)]);
    list.replaceChildren(...[...all].map((textContent) => create("li", { textContent })));
  };

  // Plain fields

  // Tells whether the plain text on the clipboard would differ in meaning from what its author saw.
  const isAltered = ({ blocks, changes }) =>
    [...changes.keys()].some((kind) => !HARMLESS_IN_PLAIN_TEXT.includes(kind)) ||
    blocks.some((block) => block.runs?.some((run) => run.script) || /[²³¹⁰-₎°]|[\^_]\(/.test(block.rows ?? ""));

  const pasteIntoPlainField = (field, { blocks }, pad) => {
    const getLines = (block) => (block.rows ? block.rows.map((row) => row.join("\t")) : toLines(block));
    const text = pad(field.matches("textarea") ? blocks.flatMap(getLines).join("\n") : toLine(blocks));
    // Unlike setRangeText(), this command can be undone and fires the "input" event.
    if (text) document.execCommand("insertText", false, text);
  };

  // Rich texts

  // Returns the editor's command that adds a table block after its own, if the page accepts one.
  const getTableCommand = (editor) =>
    [editor.props.commands]
      .flat()
      .flatMap((group) => group.items || [])
      .find((item) => item.type === "table" && item.addSibling);

  // Forgets the changes that only a table flattened into text undergoes.
  const keepGrids = (changes) => {
    changes.delete("mergedCell");
    changes.delete("cellLines");
  };

  // Returns the paragraphs, with a mark in place of each table that gets a block, and the values of those blocks.
  const extractTables = (blocks, canAddTable, changes) => {
    const paragraphs = [];
    const tables = [];
    for (const block of blocks) {
      if (!block.rows) {
        paragraphs.push(block);
      } else if (canAddTable) {
        const caption = paragraphs.at(-1)?.isCaption ? toLine([paragraphs.pop()]) : "";
        tables.push({ caption, cells: block.html });
        paragraphs.push({ runs: [{ text: TABLE_MARK }] });
      } else {
        paragraphs.push(...block.rows.map((row) => ({ runs: [{ text: row.join(" | ") }] })));
        note(changes, "flatTable");
      }
    }
    if (canAddTable) keepGrids(changes);
    return { paragraphs, tables };
  };

  // The editor numbers each list from 1 and draws its own bullets.
  const noteListChanges = (items, changes) => {
    let counts = [];
    for (const { type, depth, list } of items) {
      const isOrdered = type === "ordered-list-item";
      counts = type.endsWith("list-item") ? counts.slice(0, depth + 1) : [];
      counts[depth] = isOrdered ? (counts[depth] || 0) + 1 : 0;
      if (isOrdered && list.marker.replace(/^\(|[.)°/-]$/g, "") !== String(counts[depth])) {
        note(changes, "numbering", list.marker);
      } else if (type === "unordered-list-item" && /[✗✓☒☑↑↓↗↘+±]/.test(list.marker)) {
        note(changes, "bullet", list.marker);
      }
    }
  };

  // Gives each paragraph a block type that the editor accepts. The highest headings take its highest level.
  const assignTypes = (paragraphs, editor, changes) => {
    const accepted = editor.props.blockTypes.map(({ type }) => type);
    const headingTypes = HEADING_TYPES.filter((type) => accepted.includes(type));
    const levels = [...new Set(paragraphs.map(({ heading }) => heading).filter(Boolean))].sort();
    return paragraphs.map(({ heading, list, runs }) => {
      const paragraph = { type: "unstyled", depth: 0, runs };
      if (heading) {
        const rank = levels.indexOf(heading);
        const type = headingTypes[rank] || headingTypes.at(-1);
        if (rank && !headingTypes[rank]) note(changes, "headingLevel", toPlainText(runs));
        return { ...paragraph, type: type || "unstyled", runs: runs.map((run) => ({ ...run, bold: !type })) };
      }
      if (!list) return paragraph;
      const type = list.isOrdered ? "ordered-list-item" : "unordered-list-item";
      if (accepted.includes(type)) return { type, depth: list.depth, runs, list };
      return { ...paragraph, runs: [{ text: `${list.marker}\u00a0` }, ...runs] };
    });
  };

  // Returns paragraphs in the raw format of Draft.js, whose offsets count code points.
  const toRawContent = (paragraphs, acceptsLinks, changes) => {
    const entityMap = {};
    const blocks = paragraphs.map(({ type, depth, runs }) => {
      const block = { type, depth, text: "", inlineStyleRanges: [], entityRanges: [] };
      let offset = 0;
      runs.forEach((run, index) => {
        const length = [...run.text].length;
        const script = { sup: "SUPERSCRIPT", sub: "SUBSCRIPT" }[run.script];
        for (const style of [run.bold && "BOLD", run.italic && "ITALIC", script].filter(Boolean)) {
          block.inlineStyleRanges.push({ offset, length, style });
        }
        if (run.link && !acceptsLinks) {
          note(changes, "link", toPlainText([run]));
        } else if (run.link && run.link === runs[index - 1]?.link) {
          block.entityRanges.at(-1).length += length;
        } else if (run.link) {
          const key = Object.keys(entityMap).length;
          entityMap[key] = { type: "LINK", mutability: "MUTABLE", data: { url: run.link } };
          block.entityRanges.push({ offset, length, key });
        }
        block.text += run.text;
        offset += length;
      });
      return block;
    });
    return { blocks, entityMap };
  };

  const pasteIntoEditor = (field, { blocks, changes }, pad) => {
    const { EditorState, Modifier, convertFromRaw } = window.DraftJS;
    const editor = field.draftailEditor;
    const tableCommand = getTableCommand(editor);
    const { paragraphs, tables } = extractTables(blocks, Boolean(tableCommand), changes);
    if (!paragraphs.length) return;
    if (tables.length) {
      // The first and last pasted paragraphs join the text around the cursor, and a mark must stand alone.
      if (paragraphs[0].runs[0].text === TABLE_MARK) paragraphs.unshift({ runs: [] });
      if (paragraphs.at(-1).runs[0].text === TABLE_MARK) paragraphs.push({ runs: [] });
    } else if (paragraphs.length === 1) {
      const [before, after] = pad("|").split("|");
      paragraphs[0].runs = [{ text: before }, ...paragraphs[0].runs, { text: after }];
    }
    const typed = assignTypes(paragraphs, editor, changes);
    noteListChanges(typed, changes);
    const acceptsLinks = editor.props.entityTypes.some(({ type }) => type === "LINK");
    const fragment = convertFromRaw(toRawContent(typed, acceptsLinks, changes)).getBlockMap();
    const state = editor.getEditorState();
    const content = Modifier.replaceWithFragment(state.getCurrentContent(), state.getSelection(), fragment);
    editor.onChange(EditorState.push(state, content, "insert-fragment"));
    if (tables.length) setTimeout(() => moveTables(field, tableCommand, tables), 50);
  };

  // Cuts the text at each mark, the last one first, and inserts the block of its table there.
  const moveTables = (field, tableCommand, tables) => {
    const editor = field.draftailEditor;
    const textBlock = field.closest("[data-streamfield-child]");
    const isMark = (block) => block.getText().trim() === TABLE_MARK;
    const hasText = (block) => block.getText().trim();
    for (const table of tables.reverse()) {
      const blocks = editor.getEditorState().getCurrentContent().getBlocksAsArray();
      const index = blocks.findLastIndex(isMark);
      const [before, after] = [blocks.slice(0, index).filter(hasText), blocks.slice(index + 1).filter(hasText)];
      if (after.length) tableCommand.split.fn(withBlocks(editor, before), withBlocks(editor, after), () => false);
      else editor.onChange(withBlocks(editor, before));
      tableCommand.addSibling.fn({ type: "table" });
      fillTableBlock(textBlock, table);
      if (!before.length) textBlock.querySelector("[data-streamfield-action=DELETE]").click();
    }
  };

  // Returns the state of an editor that holds only these blocks.
  const withBlocks = (editor, blocks) => {
    const { EditorState, ContentState } = window.DraftJS;
    const content = blocks.length ? ContentState.createFromBlockArray(blocks) : ContentState.createFromText("");
    return EditorState.push(editor.getEditorState(), content, "remove-range");
  };

  const fillTableBlock = (textBlock, table) => {
    let block = textBlock.nextElementSibling;
    while (!block.matches("[data-streamfield-child]")) block = block.nextElementSibling;
    for (const [name, value] of Object.entries(table)) {
      const field = block.querySelector(`[name$="-value-${name}"]`);
      field.value = value;
      for (const type of ["table-grid:fill", "input", "change"]) field.dispatchEvent(new Event(type, { bubbles: true }));
    }
  };

  // Events

  const readTransfer = (transfer) => {
    const html = transfer.getData("text/html");
    return html ? read(html) : readText(transfer.getData("text/plain"));
  };

  const getEditorField = (target) =>
    target.closest?.("[data-draftail-editor-wrapper]")?.parentNode.querySelector("input[type=hidden]");

  const handlePaste = (event) => {
    const { target, clipboardData } = event;
    const isPlain = target.matches?.(PLAIN_FIELDS);
    const editorField = !isPlain && getEditorField(target);
    if (!clipboardData || !(isPlain || editorField) || target.readOnly) return;
    const html = clipboardData.getData("text/html");
    const text = clipboardData.getData("text/plain");
    if (editorField && html.includes(EDITOR_COPY)) return;
    const content = readTransfer(clipboardData);
    // The editor itself makes a link of a pasted URL.
    const isRich = editorField && html && !/^https?:\S+$/.test(text.trim());
    if (!isRich && !isAltered(content)) return;

    event.preventDefault();
    event.stopPropagation();
    // HTML loses the spaces at both ends of a selection: the plain text has them.
    const pad = (line) => (html && line ? `${text.startsWith(" ") ? " " : ""}${line}${text.endsWith(" ") ? " " : ""}` : line);
    if (isPlain) pasteIntoPlainField(target, content, pad);
    else pasteIntoEditor(editorField, content, pad);
    showChanges(content.changes);
  };

  // Fields and the editor take only the plain text of what is dragged into them.
  const refuseAlteredDrop = (event) => {
    const { target, dataTransfer } = event;
    if (!(target.matches?.(PLAIN_FIELDS) || getEditorField(target)) || !isAltered(readTransfer(dataTransfer))) return;
    event.preventDefault();
    event.stopPropagation();
    showChanges(new Map([["dropped", new Set()]]));
  };

  document.addEventListener("paste", handlePaste, true);
  document.addEventListener("drop", refuseAlteredDrop, true);

  return { create, keepGrids, showChanges };
})();
