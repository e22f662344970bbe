// The activity reader, 3 of 5: finds the tables among titles and notes, and proposes a role for each column.
"use strict";

// The roles that hold a figure. The server accepts these names, except `follow_ups`, which is added to the cases.
const MEASURES = {
  cases: "Nombre de dossiers",
  first_presentations: "Premières présentations",
  new_patients: "Nouveaux patients",
  follow_ups: "Anciens dossiers, à ajouter aux nouveaux",
  recorded: "Dossiers enregistrés sans discussion",
  discussed: "Dossiers discutés",
  physicians: "Médecins présents",
  mean_physicians: "Médecins présents, en moyenne",
  meetings: "Nombre de séances",
  held: "Statut (ignorer les lignes annulées)",
  quorum: "Quorum (oui ou non)",
};
const ROLES = { "": "Ne pas lire", date: "Date ou période", until: "Fin de la période", board: "Nom de la RCP", place: "Établissement", ...MEASURES, measure: "Nature du chiffre" };

const PATIENT_HEADING = /\b(prenom|naissance|ddn|nee? le|ipp|nip|nir|ins|age|sexe|initiales|identite)\b|^(nom( du)? )?patient$|^(n|no|num|numero|id)( de| du)? (dossier|patient|fiche)/;
// A heading gets the first role whose pattern it matches.
const HEADING_PATTERNS = [
  ["", PATIENT_HEADING],
  ["", /^(n|no|num|numero|id)$|\b(observations?|commentaires?|remarques?|notes?|duree|taux|pourcentage|evolution|ecart|cumul|objectif|n 1|saisie?|reportes|annules|absents|excuses|non (discutes|presentes))\b/],
  ["until", /^au$|\bfin\b/],
  ["date", /\b(dates?|jour|debut)\b|^(du|le|seance( du)?|(n )?semaine( du)?|periode|quinzaine|mois)$/],
  ["", /\b(heures?|horaires?)\b/],
  ["quorum", /\bquorum\b/],
  ["mean_physicians", /moy.*(medecins|participants)|(medecins|participants).*moy/],
  ["", /\bmoy/],
  ["physicians", /\b(medecins?|med|praticiens|specialistes)\b|^(?!.*\b(patients|dossiers)\b).*\b(participants|presents)\b/],
  ["first_presentations", /\b(premiere?s?|1 ?(ere|re|er)s?|primo|initiales?)\b/],
  ["new_patients", /\b(nouveaux?|nvx|nx|np|nouv)\b/],
  ["recorded", /\b(enregistree?s?|standards?|simples?)\b/],
  ["discussed", /\bdiscute|(type|mode) (de )?(presentation|passage)/],
  ["cases", /\b(dossiers?|doss|fiches?|patients|pts|cas|inscrits|presentes|presentations|passages)\b/],
  ["meetings", /\b(nb|nbr|nbre|nombre)\b.*\b(seances?|reunions?|rcp)\b|^(seances|reunions)\b/],
  ["held", /\b(tenue|realisee|statut|etat)\b/],
  ["place", /\b(etablissement|site|finess|centre|hopital|ville)\b/],
  ["board", /\b(rcp|reunion|comite|staff|specialite|organe|localisation|intitule|libelle)\b/],
  ["total", /\b(total|nb|nbre|nombre|valeur)\b/],
];
const guessRole = (heading) => (heading.includes("%") ? "" : HEADING_PATTERNS.find(([, pattern]) => pattern.test(normalize(heading)))?.[0]);
const isUpdateNotice = (text) => /\b(a jour|maj|edite|imprime|extrait|export|envoye|fait)/.test(normalize(text));
const getDistinct = (cells) => [...new Set(cells.filter(Boolean))];

/**
 * Return the layouts of a file: each groups the tables that have the same headings, such as one per month.
 * A layout is {key, tables, headings, roles, isPerCase, isHidden}. `headings` and `roles` are by column key.
 */
function findLayouts(sheets, fileName, findBoard) {
  const layouts = new Map();
  for (const table of sheets.flatMap((sheet) => findTables(sheet, fileName, findBoard))) {
    const key = [table.sheet.isHidden, ...getDistinct(table.columns.map((column) => column.key))].join("|");
    if (!layouts.has(key)) layouts.set(key, { key, tables: [], isHidden: table.sheet.isHidden });
    layouts.get(key).tables.push(table);
  }
  return [...layouts.values()].map((layout) => Object.assign(layout, guessRoles(layout.tables, findBoard)));
}

/** Return a day close to those of a worksheet, which gives their year to dates and weeks written without one. */
function findAnchor(sheet, fileName) {
  const texts = [sheet.name, ...sheet.rows.slice(0, 15).flat(), fileName];
  const recent = addDays(getToday(), -150);
  const dated = texts.filter((text) => /\b20\d\d\b/.test(text));
  const text = dated.find((other) => !isUpdateNotice(other) || parsePeriod(other, recent)?.until) ?? dated[0];
  if (!text) return recent;
  const period = parsePeriod(text, recent);
  if (!period) return [`${/\b20\d\d\b/.exec(text)[0]}-07-02`, recent].sort()[0];
  if (period.until) return formatDay((Date.parse(period.day) + Date.parse(period.until)) / 2);
  // The meetings took place in the twelve months before an update.
  return isUpdateNotice(text) ? addDays(period.day, -182) : period.day;
}

function findTables(sheet, fileName, findBoard) {
  const anchor = findAnchor(sheet, fileName);
  const rows = straighten(sheet.rows, anchor).map(labelWeekNumbers);
  const isHeader = (cells = []) => {
    const texts = getDistinct(cells);
    if (texts.length < 2 || texts.some(isNumber)) return false;
    const periods = texts.map((text) => parsePeriod(text, anchor)).filter(Boolean);
    const names = texts.filter((text) => text.length < 80 && !parsePeriod(text, anchor));
    const boards = names.filter(findBoard).length;
    const keywords = names.filter((text) => guessRole(text) !== undefined && !findBoard(text)).length;
    if (periods.length) return !boards && (periods.length > 1 || (keywords > 0 && periods[0].until !== null && !names.some((text) => guessRole(text) === "date")));
    return boards > 1 ? keywords > 0 || !cells[0] : keywords > 1 || (keywords > 0 && !boards && texts.length > 2);
  };
  const tables = [];
  const titles = [];
  const addTable = (headings) => tables.push({ sheet, anchor, titles: [...titles, sheet.name, fileName], rows: [], columns: describeColumns(headings, anchor, findBoard), headings });
  // Without a known heading, the widest row of words is taken for the header.
  const widths = rows.slice(0, 30).map((cells) => (cells.some((cell) => isNumber(cell) || parsePeriod(cell, anchor)) ? 0 : getDistinct(cells).length));
  const fallback = rows.slice(0, 60).some((cells) => isHeader(cells)) ? null : Math.max(...widths) > 1 ? widths.indexOf(Math.max(...widths)) : -1;
  if (fallback === -1) addTable(Array(Math.max(0, ...rows.slice(0, 30).map((cells) => cells.length))).fill(""));
  for (let index = 0; index < rows.length; index++) {
    const [cells, table, texts] = [rows[index], tables.at(-1), getDistinct(rows[index])];
    const mayStart = !table || getDistinct(rows[index - 1] ?? []).length < 2 || !table.rows.length || texts[0] === getDistinct(table.headings)[0] || !table.hasFigures;
    if (index === fallback || (mayStart && isHeader(cells))) {
      const below = isHeader(rows[index + 1]) && rows[index + 1].some((cell, column) => cell && (!cells[column] || cells[column] === cells[column - 1] || cells[column] === cells[column + 1]));
      addTable(below ? joinHeaderRows(cells, rows[++index]) : cells);
      continue;
    }
    if (texts.length && (!table?.hasFigures || texts.length === 1) && texts.length < 5) titles.unshift(texts.join(" "));
    titles.length = Math.min(titles.length, 12);
    if (!table || !texts.length) continue;
    table.rows.push({ line: index + 1, cells });
    table.hasFigures ||= texts.length > 1 && texts.some((text) => /\d/.test(text));
  }
  return tables.filter((table) => table.hasFigures);
}

/** Transpose a list kept sideways: « Date » heads a row of dates, and other headings sit in the same column. */
function straighten(rows, anchor) {
  const isDateRow = ([first, ...others]) => others.length > 1 && guessRole(first) === "date" && others.every((text) => parsePeriod(text, anchor));
  const dateRow = rows.slice(0, 30).find((cells) => isDateRow(cells.filter(Boolean)));
  const left = dateRow?.findIndex(Boolean);
  const headed = dateRow ? rows.filter((cells) => cells[left] && cells.slice(left + 1).some(Boolean)) : [];
  if (!headed.some((cells) => guessRole(cells[left]) in MEASURES)) return rows;
  const titles = rows.slice(0, rows.indexOf(headed[0]));
  return [...titles, ...dateRow.map((_, index) => headed.map((cells) => cells[index] ?? ""))];
}

/** Rewrite the bare numbers that follow or sit under « Semaine » as S48, S49. */
function labelWeekNumbers(cells, index, rows) {
  if (!/semaine/i.test(`${cells} ${rows[index - 1]}`)) return cells;
  const numbers = cells.filter(isNumber).map(Number);
  const isSequence = numbers.length > 1 && numbers.every((number, rank) => !rank || number === numbers[rank - 1] + 1 || (number === 1 && numbers[rank - 1] > 51));
  const isLabelled = isSequence && [...cells, rows[index - 1]?.[cells.findLastIndex(isNumber)] ?? ""].some((cell) => /\bsemaines?$/.test(normalize(cell)));
  return isLabelled ? cells.map((cell) => (isNumber(cell) ? `S${cell}` : cell)) : cells;
}

function joinHeaderRows(upper, lower) {
  let group = "";
  return Array.from({ length: Math.max(upper.length, lower.length) }, (_, index) => {
    group = upper[index] || (lower[index] ? group : "");
    return getDistinct([group, lower[index]]).join(" ");
  });
}

/** Describe each column. Those headed by a period, or by a board, share a key and so a role. */
function describeColumns(headings, anchor, findBoard) {
  const isBoard = (heading) => heading && [undefined, "board"].includes(guessRole(heading)) && findBoard(heading);
  const hasBoardColumns = getDistinct(headings.filter(isBoard)).length > 1;
  const columns = headings.map((heading, index) => {
    const period = parsePeriod(heading, anchor);
    if (period) return { key: `period ${guessRole(period.rest) ?? period.rest}`, heading, period };
    if (hasBoardColumns && heading && (isBoard(heading) || (index && guessRole(heading) === undefined))) return { key: "boards", heading, label: heading };
    const isRepeated = !heading || headings.indexOf(heading) < index;
    return { key: `${normalize(heading)}${isRepeated ? index : ""}${heading.includes("%") ? "%" : ""}`, heading: heading || `Colonne ${index + 1}` };
  });
  // Columns headed by Mondays are weeks.
  const periods = columns.map((column) => column.period).filter(Boolean);
  if (getDistinct(periods.map(({ day }) => day)).length > 1 && periods.every(({ day, until }) => !until && day === getMonday(day))) {
    for (const period of periods) period.until = addDays(period.day, 6);
  }
  return columns;
}

/** Propose roles from the headings, and check them against the cells. */
function guessRoles(tables, findBoard) {
  const samples = new Map();
  for (const { columns, rows } of tables) {
    columns.forEach((column, index) => {
      const sample = samples.get(column.key) ?? { ...column, names: [], cells: [] };
      sample.names.push(column.heading);
      sample.cells.push(...rows.slice(0, 200).filter((row) => getDistinct(row.cells).length > 1).map((row) => row.cells[index]).filter(Boolean));
      samples.set(column.key, sample);
    });
  }
  const columns = [...samples.values()].filter((column) => column.cells.length);
  const isMostly = (column, test) => column.cells.filter(test).length >= column.cells.length / 2;
  const isDated = (column) => isMostly(column, (cell) => parsePeriod(cell, tables[0].anchor));
  const isCounts = (column) => !isDated(column) && isMostly(column, (cell) => parseCount(cell) >= 0 || isCancelled(cell));
  const roles = Object.fromEntries(columns.map((column) => [column.key, ""]));
  const has = (role) => Object.values(roles).includes(role);
  const plain = columns.filter((column) => !column.period && !column.label);
  const named = (...wanted) => wanted.flatMap((role) => plain.filter((column) => !roles[column.key] && guessRole(column.heading) === role));
  const assign = (role, ...candidates) => {
    const column = candidates.find(Boolean);
    if (column && !has(role)) roles[column.key] = role;
  };
  const headed = (candidates, pattern) => candidates.find((column) => pattern.test(normalize(column.heading)));

  const spread = columns.filter((column) => !plain.includes(column));
  const getSpreadRole = ({ period }) => (period?.rest ? guessRole(period.rest) : "cases");
  for (const column of spread) if (getSpreadRole(column) in MEASURES) roles[column.key] = getSpreadRole(column);
  assign("cases", ...["total", "discussed", "board", undefined].map((role) => spread.find((column) => getSpreadRole(column) === role)));
  if (!spread.some((column) => column.period)) {
    const dated = named("date", undefined, "board", "meetings").filter((column) => isDated(column) || (/\bdate\b/.test(normalize(column.heading)) && isMostly(column, isNumber)));
    const days = dated.filter((column) => isMostly(column, (cell) => !parsePeriod(cell, tables[0].anchor)?.until));
    assign("date", headed(days, /\b(rcp|reunion|seance)\b/), days[0], dated[0], headed(named("date"), /\bsemaine\b/));
    assign("until", named("until").find(isDated));
  }
  const texts = () => named("board", undefined, "place", "total", "meetings").filter((column) => !isMostly(column, isNumber) && !isDated(column));
  const recognised = (column) => getDistinct(column.cells).filter(findBoard).length;
  assign("measure", texts().find((column) => getDistinct(column.cells.map(guessRole)).filter((role) => role in MEASURES).length > 1 && isMostly(column, (cell) => guessRole(cell) in MEASURES)));
  if (!spread.some((column) => column.label)) {
    const titled = texts().filter((column) => guessRole(column.heading) === "board");
    const best = (candidates) => candidates.filter(recognised).sort((a, b) => recognised(b) - recognised(a))[0];
    assign("board", best(titled), titled[0], best(texts()), spread.length && texts()[0]);
    if (has("board")) assign("place", named("place")[0]);
  }

  const isPerCase = !spread.length && has("date") && !has("measure") && isCaseList(tables, plain, roles, named("cases", "discussed", "total").some(isCounts));
  if (!spread.length) {
    const counts = (role) => named(role).filter((column) => isPerCase || isCounts(column));
    if (!isPerCase) assign("cases", headed(counts("cases"), /\btotal\b/), headed(counts("cases"), /\b(presentes|examines|vus)\b/), counts("cases")[0], counts("total")[0]);
    // « Dossiers discutés » is the total, unless « Dossiers enregistrés » completes it.
    if (!isPerCase && counts("discussed").length + counts("recorded").length === 1) assign("cases", ...counts("discussed"), ...counts("recorded"));
    for (const role of ["first_presentations", "new_patients", "recorded", "discussed"]) assign(role, counts(role)[0]);
    assign("physicians", headed(named("physicians").filter(isCounts), /\b(medecins?|praticiens)\b/));
    for (const role of ["physicians", "mean_physicians", "meetings"]) assign(role, named(role).find(isCounts));
    for (const role of isPerCase ? ["quorum"] : ["quorum", "held"]) assign(role, named(role).find((column) => isMostly(column, (cell) => parseAnswer(cell) >= 0)));
    if (isPerCase) assign("held", named("held").find((column) => column.cells.some(isWithdrawn)), headed(named("held"), /\btenue\b/));
    if (!isPerCase && !has("discussed")) assign("cases", named(undefined).find(isCounts));
    // « Anciens dossiers » beside « Nouveaux dossiers » is only a part of the total.
    const followUps = headed(plain.filter((column) => roles[column.key] === "cases"), /^(?!.*\b(total|nouveaux)\b).*\b(anciens?|suivis|revus)\b/);
    if (followUps && (has("new_patients") || has("first_presentations"))) {
      const total = counts("cases")[0] ?? counts("total")[0];
      roles[followUps.key] = total ? "" : "follow_ups";
      assign("cases", total);
    }
  }
  const describe = ({ names }) => getDistinct(names).slice(0, 3).join(", ") + (getDistinct(names).length > 3 ? "…" : "");
  return { roles, isPerCase, headings: Object.fromEntries(columns.map((column) => [column.key, describe(column)])) };
}

/** Return whether each row is a case: the table describes people, or has the same meeting on many rows. */
function isCaseList(tables, columns, roles, hasCounts) {
  const describesPeople = columns.some((column) => PATIENT_HEADING.test(normalize(column.heading)));
  const getKeys = (table) => table.rows.map(({ cells }) => cells.filter((_, index) => ["date", "board", "place"].includes(roles[table.columns[index]?.key])));
  const meetings = tables.flatMap((table, rank) => getKeys(table).filter((cells) => cells.length && cells.every(Boolean)).map((cells) => `${rank} ${cells}`));
  const isRepeated = meetings.length >= 2 * new Set(meetings).size && Object.values(roles).includes("board");
  return hasCounts ? isRepeated : describesPeople || isRepeated;
}
