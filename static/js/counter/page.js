// The counter, 3 of 3: its screen.
"use strict";

const known = JSON.parse(document.getElementById("connu").textContent);
const part = (id) => document.getElementById(id);
const made = (name, properties = {}, ...children) => {
  const element = Object.assign(document.createElement(name), properties);
  element.append(...children);
  return element;
};
const counted = (number, one, many) => `${number.toLocaleString("fr")} ${number > 1 ? many : one}`;
// More different names than this, and the column is not that of the boards.
const MOST_LABELS = 400;
let [headings, rows, paired, counts] = [[], [], new Map(), []];

// Choices are kept in this browser for next time: headings, and names that were paired with a board.
function remembered(key, value) {
  try {
    if (value !== undefined) localStorage.setItem(`compteur ${key}`, value);
    return localStorage.getItem(`compteur ${key}`);
  } catch {
    return null;
  }
}

const columns = () => Object.fromEntries(Object.keys(COLUMNS).map((kind) => [kind, Number(part(kind).value)]));

async function open(file) {
  part("suite").hidden = true;
  part("erreur").textContent = "";
  try {
    const all = await rowsOf(file);
    const widths = all.slice(0, 20).map((row) => row.filter(Boolean).length);
    const top = widths.indexOf(Math.max(...widths));
    [headings, rows] = [all[top], all.slice(top + 1)];
    if (!rows.length || headings.length < 2) throw new Error("Ce fichier ne contient pas de tableau.");
  } catch (error) {
    part("erreur").textContent = error.constructor === Error ? error.message : "Ce fichier est illisible\u00a0: enregistrez-le en CSV.";
    return;
  }
  for (const kind of Object.keys(COLUMNS)) {
    const options = headings.map((heading, rank) => new Option(heading || `Colonne ${rank + 1}`, rank));
    const before = headings.indexOf(remembered(kind));
    part(kind).replaceChildren(new Option("Aucune", -1), ...options);
    part(kind).value = before >= 0 ? before : guessedColumn(kind, headings);
  }
  part("suite").hidden = false;
  pair();
}

function pair() {
  const chosen = columns();
  const days = rows.map((row) => dayOf(row[chosen.date])).filter(Boolean).sort();
  const today = new Date().toLocaleDateString("sv");
  [part("du").value, part("au").value] = [days[0] ?? "", days.at(-1) > today ? today : (days.at(-1) ?? "")];
  const labels = chosen.board < 0 ? [] : [...new Set(rows.filter((row) => dayOf(row[chosen.date])).map((row) => labelOf(row, chosen)))];
  const shown = labels.length > MOST_LABELS ? [] : labels.filter(Boolean).sort();
  const isKnown = (reference) => known.boards.some((board) => board.reference === reference);
  paired = new Map(shown.map((label) => [label, [remembered(label), boardMeant(label, known)].find(isKnown) ?? ""]));
  part("noms").replaceChildren(...shown.sort((a, b) => Boolean(paired.get(a)) - Boolean(paired.get(b))).map(question));
  count();
}

function question(label, rank) {
  const options = known.boards.map((board) => new Option(board.name, board.reference));
  const select = made("select", { id: `nom-${rank}` }, new Option("À choisir (sinon ignorée)", ""), ...options);
  select.value = paired.get(label);
  select.addEventListener("change", () => {
    paired.set(label, select.value);
    remembered(label, select.value);
    count();
  });
  return made("p", {}, made("label", { htmlFor: select.id }, label), select);
}

function count() {
  const { meetings, left } = meetingsOf(rows, columns(), paired, part("du").value, part("au").value);
  counts = countsOf(meetings, columns(), known);
  const [titles, ...lines] = counts;
  const files = lines.reduce((sum, line) => sum + line[2], 0);
  part("total").textContent = lines.length
    ? `${counted(files, "dossier", "dossiers")} en ${counted(lines.length, "séance", "séances")}.`
    : paired.size
      ? "Aucun dossier n’est encore compté."
      : "Aucune séance trouvée\u00a0: vérifiez les colonnes de la date et de la RCP.";
  const waiting = [...paired.values()].filter((reference) => !reference).length;
  if (waiting) part("total").textContent += ` Il reste ${counted(waiting, "nom", "noms")} à associer à une RCP, ci-dessus.`;
  const reasons = { undated: "sans date de séance", outside: "hors de ces dates", unpaired: "d’une RCP non comptée" };
  const aside = Object.keys(left).filter((why) => left[why]).map((why) => `${counted(left[why], "ligne", "lignes")} ${reasons[why]}`);
  const blank = titles.filter((_, rank) => lines.some((line) => line[rank] === ""));
  part("reste").textContent = [
    aside.length ? `Lignes ignorées\u00a0: ${aside.join(", ")}.` : "",
    blank.length ? `Colonnes laissées vides (valeurs non reconnues)\u00a0: ${blank.join(", ")}.` : "",
  ].join(" ");
  const row = (cells, name) => made("tr", {}, ...cells.map((cell) => made(name, {}, String(cell))));
  part("comptes").replaceChildren(made("thead", {}, row(titles, "th")), made("tbody", {}, ...lines.map((line) => row(line, "td"))));
  part("enregistrer").disabled = !lines.length;
}

function save() {
  const text = counts.map((line) => line.map((cell) => `"${String(cell).replaceAll('"', '""')}"`).join(";")).join("\r\n");
  const href = URL.createObjectURL(new Blob(["\ufeff", text], { type: "text/csv" }));
  made("a", { href, download: `comptes-rcp-${part("du").value}-${part("au").value}.csv` }).click();
  for (const [kind, rank] of Object.entries(columns())) if (rank >= 0) remembered(kind, headings[rank]);
}

part("export").addEventListener("change", (event) => event.target.files[0] && open(event.target.files[0]));
document.addEventListener("dragover", (event) => event.preventDefault());
document.addEventListener("drop", (event) => {
  event.preventDefault();
  part("export").files = event.dataTransfer.files;
  if (event.dataTransfer.files[0]) open(event.dataTransfer.files[0]);
});
for (const kind of Object.keys(COLUMNS)) part(kind).addEventListener("change", ["date", "board", "place"].includes(kind) ? pair : count);
for (const end of ["du", "au"]) part(end).addEventListener("change", count);
part("enregistrer").addEventListener("click", save);
