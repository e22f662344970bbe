// The activity reader, 5 of 5: its screen, on the upload page and in the offline counter.
// Only `getRows` decides what leaves the browser. No control that holds the file or its text has a name.
"use strict";

{
  const form = document.getElementById("reader");
  const part = (name) => document.getElementById(`reader-${name}`);
  const boards = JSON.parse(part("boards").textContent);
  const IGNORED = "ignored";
  // With more names than this, the chosen column is not that of the boards.
  const MAX_NAMES = 400;
  const SKIPPED_REASONS = {
    totals: "Totaux ignorés",
    undated: "Date non reconnue, rien n’est compté",
    unreadable: "Valeur non reconnue, laissée vide",
    withdrawn: "Dossiers annulés ou reportés, non comptés",
    stray: "Ni date ni RCP, rien n’est compté",
  };
  let [layouts, entries, notes, choices] = [[], [], [], new Map()];

  const create = (tag, properties, ...children) => {
    const element = Object.assign(document.createElement(tag), properties);
    element.append(...children);
    return element;
  };
  const pluralize = (number, noun) => `${number.toLocaleString("fr")} ${noun}${number > 1 ? "s" : ""}`;
  const formatFrench = (day) => day.split("-").reverse().join("/");
  const getLabel = ({ name, place }) => getDistinct([name, place]).join(" – ") || "Sans nom";

  // Answers are remembered under a hash, so that the browser's storage holds no text from the file.
  const getStorageKey = (text) => `activity ${[...text].reduce((hash, sign) => Math.imul(hash ^ sign.codePointAt(0), 16777619), 2166136261)}`;
  const access = (action) => {
    try {
      return action();
    } catch {
      return null; // The storage is disabled or full.
    }
  };
  const recall = (text) => access(() => JSON.parse(localStorage.getItem(getStorageKey(text))));
  const remember = (text, value) => access(() => localStorage.setItem(getStorageKey(text), JSON.stringify(value)));

  // A title such as « Feuil1 » can head the workbook of another board, so it is remembered with the file's name.
  const isTitle = (label) => entries.some((entry) => entry.isTitle && getLabel(entry) === label);
  const getNameKey = (label) => normalize(label) + (isTitle(label) ? `|${getWords(part("file").files[0].name.replace(/\d/g, " "))}` : "");

  const matches = new Map();
  function findBoard(name) {
    if (!matches.has(name)) matches.set(name, boards.find((board) => board.id === recall(normalize(name))) ?? matchBoard(name, boards));
    return matches.get(name);
  }

  function loadLibrary() {
    if (window.XLSX) return null;
    return new Promise((onload, reject) => {
      const onerror = () => reject(new FileError("La connexion a été interrompue : rechargez la page."));
      document.head.append(create("script", { src: form.dataset.library, onload, onerror }));
    });
  }

  async function openFile(file) {
    part("result").hidden = true;
    part("error").textContent = "";
    part("file").setAttribute("aria-busy", "true");
    try {
      layouts = findLayouts(await readWorksheets(file, loadLibrary), file.name.replace(/\.\w+$/, "").replaceAll("_", " "), findBoard);
      if (!layouts.length) throw new FileError("Ce fichier ne contient pas de tableau de chiffres.");
      for (const layout of layouts) {
        const saved = recall(layout.key);
        layout.isKnown = Boolean(saved);
        if (!saved) continue;
        layout.isPerCase = saved.isPerCase;
        for (const key of Object.keys(layout.roles)) layout.roles[key] = saved.roles[getStorageKey(key)] ?? layout.roles[key];
      }
      selectLayouts(layouts, findBoard);
      const isKnown = layouts.every((layout) => layout.isKnown || !layout.isRead);
      part("columns").open = !isKnown;
      part("columns-title").textContent = isKnown ? "Colonnes : comme la dernière fois" : "Colonnes à vérifier, la première fois seulement";
      part("layouts").replaceChildren(...layouts.map(renderLayout));
      choices = new Map();
      part("from").value = part("until").value = "";
      recount();
      part("result").hidden = false;
    } catch (error) {
      part("error").textContent = error instanceof FileError ? error.message : "Ce fichier est illisible : enregistrez-le à nouveau, en XLSX ou en CSV.";
    }
    part("file").removeAttribute("aria-busy");
  }

  function renderSelect(id, label, options, value, onChange) {
    const select = create("select", { id: `reader-${id}` }, ...options.map(([key, text]) => new Option(text, key)));
    select.value = value;
    select.addEventListener("change", () => onChange(select.value));
    return create("div", { className: "field" }, create("label", { htmlFor: select.id }, label), select);
  }

  function renderLayout(layout, rank) {
    const change = (target, key, value) => {
      target[key] = value;
      recount();
    };
    const kinds = [["", "Une séance ou un total"], ["case", "Un dossier"]];
    const fields = create(
      "div",
      { className: "reader__fields", hidden: !layout.isRead },
      renderSelect(`kind-${rank}`, "Chaque ligne correspond à", kinds, layout.isPerCase ? "case" : "", (kind) => change(layout, "isPerCase", Boolean(kind))),
      ...Object.entries(layout.headings).map(([key, heading], index) =>
        renderSelect(`column-${rank}-${index}`, `« ${heading} »`, Object.entries(ROLES), layout.roles[key], (role) => change(layout.roles, key, role)),
      ),
    );
    if (layouts.length === 1) return fields;
    const box = create("input", { type: "checkbox", checked: layout.isRead });
    box.addEventListener("change", () => {
      fields.hidden = !box.checked;
      change(layout, "isRead", box.checked);
    });
    return create("fieldset", {}, create("legend", {}, create("label", {}, box, ` Lire le tableau ${describeLayout(layout)}`)), fields);
  }

  function describeLayout({ tables }) {
    const sheets = getDistinct(tables.map((table) => table.sheet.name));
    return `${sheets.length ? `« ${sheets.join(" », « ")} », ` : ""}à partir de la ligne ${tables[0].rows[0].line}`;
  }

  function proposeBoard(entry) {
    const label = getLabel(entry);
    const saved = recall(getNameKey(label));
    if (saved === IGNORED || boards.some((board) => board.id === saved)) return saved;
    const hasOnePlace = entries.every((other) => other.name !== entry.name || other.place === entry.place);
    const board = findBoard(label) ?? (hasOnePlace ? findBoard(entry.name) : undefined);
    return board?.id ?? (/\b(test|formation)\b/i.test(label) ? IGNORED : "");
  }

  function recount() {
    const results = layouts.filter((layout) => layout.isRead).map((layout) => countLayout(layout, findBoard));
    entries = results.flatMap((result) => result.entries);
    notes = layouts.filter((layout) => !layout.isRead).map((layout) => `Tableau non lu : ${describeLayout(layout)}.`);
    for (const [reason, text] of Object.entries(SKIPPED_REASONS)) {
      const lines = getDistinct(results.flatMap((result) => result.skipped[reason]));
      if (lines.length) notes.push(`${text} : ligne${lines.length > 1 ? "s" : ""} ${lines.slice(0, 8).join(", ")}${lines.length > 8 ? ` et ${pluralize(lines.length - 8, "autre")}` : ""}.`);
    }
    const years = getDistinct(results.flatMap((result) => result.assumedYears)).sort();
    if (years.length) notes.push(`Des dates n’ont pas d’année. Année supposée : ${years.join(" ou ")}.`);
    let byLabel = new Map(entries.map((entry) => [getLabel(entry), entry]));
    if (byLabel.size > MAX_NAMES) [entries, byLabel] = [[], new Map()];
    choices = new Map([...byLabel].map(([label, entry]) => [label, choices.get(label) ?? proposeBoard(entry)]));
    const options = [["", "À choisir"], [IGNORED, "Ignorer ces lignes"], ...boards.map((board) => [board.id, board.name])];
    const renderName = ([label, choice], rank) => {
      const field = renderSelect(`name-${rank}`, `« ${label} »`, options, choice, (value) => {
        choices.set(label, Number(value) || value);
        renderSummary();
      });
      field.lastChild.required = true;
      return field;
    };
    const sorted = [...choices].sort(([, a], [, b]) => Boolean(a) - Boolean(b));
    part("names").replaceChildren(...sorted.map(renderName));
    part("matching").open = sorted.some(([label, choice]) => isTitle(label) || recall(normalize(label)) !== choice);
    part("period").hidden = part("period").disabled = entries.every((entry) => entry.day);
    renderSummary();
  }

  /** Return what is sent: for each meeting, a line number, a board id, dates and numbers. */
  function getRows() {
    return entries
      .map((entry) => ({
        line: entry.line,
        board: choices.get(getLabel(entry)),
        day: entry.day || part("from").value,
        until: entry.day ? entry.until : part("until").value,
        ...entry.values,
      }))
      .filter((row) => Number.isInteger(row.board));
  }

  function renderSummary() {
    const rows = getRows();
    const describeCases = (figures) => pluralize(figures.reduce((sum, row) => sum + (row.held === 0 ? 0 : (row.cases ?? (row.recorded ?? 0) + (row.discussed ?? 0))), 0), "dossier");
    const ignored = [...choices.keys()]
      .filter((label) => choices.get(label) === IGNORED)
      .map((label) => `Lignes ignorées : « ${label} » (${describeCases(entries.filter((entry) => getLabel(entry) === label).map((entry) => entry.values))}).`);
    const waiting = [...choices.values()].filter((choice) => !choice).length;
    const sentences = [
      rows.length && `${describeCases(rows)}, pour ${new Set(rows.map((row) => row.board)).size} RCP.`,
      waiting && `Il reste ${pluralize(waiting, "nom")} à associer à une RCP.`,
    ];
    part("total").textContent = sentences.filter(Boolean).join(" ") || "Aucun chiffre trouvé : vérifiez les colonnes.";
    part("notes").replaceChildren(...[...ignored, ...notes].map((note) => create("li", {}, note)));
    part("until").min = part("from").value;
    part("submit").disabled = !rows.length && !waiting;
  }

  /** Download the rows as a CSV file that the upload page reads without a question. */
  function saveRows(rows) {
    const measures = Object.keys(MEASURES).filter((measure) => rows.some((row) => measure in row));
    const lines = rows.map((row) => [
      formatFrench(row.day),
      formatFrench(row.until ?? ""),
      boards.find((board) => board.id === row.board).label,
      ...measures.map((measure) => row[measure] ?? ""),
    ]);
    const quote = (cell) => `"${String(cell).replaceAll('"', '""')}"`;
    const text = [["Date", "Au", "RCP", ...measures.map((measure) => MEASURES[measure])], ...lines].map((line) => line.map(quote).join(";")).join("\r\n");
    create("a", { href: URL.createObjectURL(new Blob(["\ufeff", text], { type: "text/csv" })), download: "activite-rcp.csv" }).click();
  }

  form.addEventListener("submit", (event) => {
    for (const { key, roles, isPerCase } of layouts.filter((layout) => layout.isRead)) {
      remember(key, { isPerCase, roles: Object.fromEntries(Object.entries(roles).map(([column, role]) => [getStorageKey(column), role])) });
    }
    for (const [label, choice] of choices) remember(getNameKey(label), choice);
    if (form.elements.counts) form.elements.counts.value = JSON.stringify(getRows());
    else {
      event.preventDefault();
      saveRows(getRows());
    }
  });
  // A field that is required but folded away must be shown for the browser to point at it.
  form.addEventListener("invalid", (event) => event.target.closest("details")?.setAttribute("open", ""), true);
  part("period").addEventListener("change", renderSummary);
  part("file").addEventListener("change", (event) => event.target.files[0] && openFile(event.target.files[0]));
  document.addEventListener("dragover", (event) => event.preventDefault());
  document.addEventListener("drop", (event) => {
    if (!event.dataTransfer.files.length) return;
    event.preventDefault();
    part("file").files = event.dataTransfer.files;
    openFile(event.dataTransfer.files[0]);
  });
  form.hidden = false;
}
