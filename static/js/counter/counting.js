// The counter, 2 of 3: from a line a file to a line a meeting. No text of the export is ever copied out.
"use strict";

const DAY = 86400000;
const folded = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase().replace(/[^\p{L}\p{N}]+/gu, " ").trim();
const iso = (moment) => new Date(moment).toISOString().slice(0, 10);

// What a column may be, and how its heading is recognised, best first.
const COLUMNS = {
  date: [/date.* (rcp|reunion|seance)/, /^date$/],
  board: [/^(nom|libelle|intitule|code) (de la |de )?(rcp|reunion)$/, /^(rcp|reunion)$/],
  place: [/(etablissement|site).* (rcp|organisateur)/, /^(etablissement|site)$/],
  first: [/(premiere?|1ere|1re|1er) (presentation|passage|soumission)/],
  fresh: [/nouveau patient/],
  handling: [/discute|(type|mode) (de )?(presentation|passage)/],
  physicians: [/(nb|nombre).* (medecins|participants)/],
  quorum: [/quorum/],
};

function guessedColumn(kind, headings) {
  for (const sign of COLUMNS[kind]) {
    const rank = headings.findIndex((heading) => sign.test(folded(heading)));
    if (rank >= 0) return rank;
  }
  return -1;
}

// « 2020-03-16 », or "" for what is no day of a meeting: a date before 2006 is a birth.
function dayOf(text = "") {
  const french = /^(\d\d?)[/.-](\d\d?)[/.-](\d{4}|\d\d)(?!\d)/.exec(text);
  let day = /^\d{4}-\d\d-\d\d/.exec(text)?.[0] ?? "";
  if (french) day = `${french[3].padStart(4, "20")}-${french[2].padStart(2, "0")}-${french[1].padStart(2, "0")}`;
  if (/^[345]\d{4}([.,]\d+)?$/.test(text)) day = iso((parseInt(text, 10) - 25569) * DAY);
  return day >= "2006" && !Number.isNaN(Date.parse(day)) && iso(Date.parse(day)) === day ? day : "";
}

// true, false, or null for a value that is not understood.
function answerOf(text = "") {
  const word = folded(text);
  if (/^non (renseigne|precise|connu)/.test(word)) return null;
  if (/^(oui|o|1|x|vrai|true|atteint|premiere?\b.*|1ere\b.*|discutee?\b.*)$/.test(word)) return true;
  return /^(|non\b.*|n|0|faux|false|suivi|nouvelle presentation|enregistree?\b.*|standard|simple|presentation simple)$/.test(word) ? false : null;
}

const labelOf = (row, columns) => [row[columns.board], row[columns.place]].filter(Boolean).join(" – ");

// The reference of the only board that a label can mean, or "".
function boardMeant(label, known) {
  const name = folded(label);
  const words = name.split(" ").filter((word) => word && !known.idle.includes(word));
  const titled = (board) => folded(board.title).split(" ").every((word) => known.idle.includes(word) || words.includes(word));
  const fitting = known.boards.filter((board) => words.length && words.every((word) => board.words.includes(word)));
  const begins = (board) => words.length && words.every((word) => word.length > 2 && board.words.some((one) => one.startsWith(word)));
  const tries = [known.boards.filter((board) => board.aliases.includes(name)), fitting, fitting.filter(titled), known.boards.filter(begins)];
  return tries.find((found) => found.length === 1)?.[0].reference ?? "";
}

// The lines of each meeting, by day then board. paired: label → reference of its board.
function meetingsOf(rows, columns, paired, from, to) {
  const meetings = new Map();
  const left = { undated: 0, outside: 0, unpaired: 0 };
  for (const row of rows) {
    const [day, reference] = [dayOf(row[columns.date]), paired.get(labelOf(row, columns))];
    if (!day) left.undated++;
    else if (day < from || day > to) left.outside++;
    else if (!reference) left.unpaired++;
    else meetings.get(`${day} ${reference}`)?.push(row) ?? meetings.set(`${day} ${reference}`, [row]);
  }
  return { meetings: [...meetings].sort(([a], [b]) => a.localeCompare(b)), left };
}

// What is written of a meeting: the column read, the heading, and its value from the cells of that column.
const howMany = (wanted) => (cells) => {
  const answers = cells.map(answerOf);
  return answers.includes(null) || !cells.some(Boolean) ? "" : answers.filter((answer) => answer === wanted).length;
};
const MEASURES = [
  ["first", "Premières présentations", howMany(true)],
  ["fresh", "Nouveaux patients", howMany(true)],
  ["handling", "Enregistrés", (cells) => (cells.every(Boolean) ? howMany(false)(cells) : "")],
  ["handling", "Discutés", (cells) => (cells.every(Boolean) ? howMany(true)(cells) : "")],
  ["physicians", "Nombre de médecins", (cells) => Math.max(0, ...cells.filter((cell) => /^\d\d?$/.test(cell)).map(Number)) || ""],
  ["quorum", "Quorum", (cells) => (cells.some((cell) => !cell || answerOf(cell) === null) ? "" : cells.every(answerOf) ? "oui" : "non")],
];

function countsOf(meetings, columns, known) {
  const measures = MEASURES.filter(([kind]) => columns[kind] >= 0);
  const titles = new Map(known.boards.map((board) => [board.reference, board.name]));
  const lines = meetings.map(([key, rows]) => {
    const [day, reference] = key.split(" ");
    const values = measures.map(([kind, , valueOf]) => valueOf(rows.map((row) => row[columns[kind]] ?? "")));
    return [day.split("-").reverse().join("/"), `${reference} ${titles.get(reference)}`, rows.length, ...values];
  });
  return [["Date", "RCP", "Nombre de dossiers", ...measures.map(([, heading]) => heading)], ...lines];
}
