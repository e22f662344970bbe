// The activity reader, 2 of 6: understands one cell as a number, an answer, a period or a board.
"use strict";

const DAY_MS = 86400000;
// The server applies the same limits: an earlier date is a birth date, and a larger number an identifier.
const [FIRST_DAY, MAX_WEEKLY_COUNT, MAX_COUNT] = ["2006-01-01", 500, 9999];

const removeAccents = (text) => text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();
const normalize = (text) => removeAccents(text).replace(/[^\p{L}\p{N}]+/gu, " ").trim();
const isNumber = (text) => /^\d+([.,]\d+)?$/.test(text);
const formatDay = (moment) => new Date(moment).toISOString().slice(0, 10);
const formatSerialDay = (serial) => formatDay((Math.floor(serial) - 25569) * DAY_MS);
const addDays = (day, days) => formatDay(Date.parse(day) + days * DAY_MS);
const getMonday = (day) => addDays(day, -((new Date(day).getUTCDay() + 6) % 7));
const getMonthEnd = (day) => formatDay(Date.UTC(day.slice(0, 4), day.slice(5, 7), 0));
const getToday = () => new Date().toLocaleDateString("sv");
const isCancelled = (text) => /\b(annulee?s?|annulation|reportee?|non tenue|pas de (rcp|reunion|seance)|feriee?|vacances|conges|supprimee)\b/.test(normalize(text));
const isWithdrawn = (text) => isCancelled(text) || /^(non presente|retire|ajourne|supprime|doublon)/.test(normalize(text));

// What may follow a count without changing it: a unit, then a footnote mark, a breakdown or a remark without a number.
const COUNT_UNIT = "dossiers?|doss|patiente?s?|pts|cas|fiches?|medecins?|med|praticiens?|participants?|presente?s?|discutes?|vus?|seances?|reunions?|nouveaux?";
const COUNT = new RegExp(String.raw`^(\d+(?:[.,]\d+)?)(?:\s*(?:${COUNT_UNIT})\.?)*[\s,]*(?:\*+|\(?dont\b.*|\((?!.*(?:report|annul))\D*\))?$`, "s");

/** Parse « 12 », « 12,0 », « 1 250 » or « 12 dossiers ». Return null for an empty cell, and NaN for anything else. */
function parseCount(text) {
  if (/^[-–—/.]*$/.test(text)) return null;
  if (/^(aucune?|neant)\b/.test(normalize(text))) return 0;
  const number = Number(COUNT.exec(removeAccents(text).replace(/^(\d) (?=\d{3}\b)/, "$1"))?.[1].replace(",", "."));
  return number <= MAX_COUNT ? number : NaN;
}

/** Return 1 for yes, 0 for no, null for an empty cell, and NaN for anything else. */
function parseAnswer(text) {
  const word = normalize(text.replace(/[✓✔☑]/, "oui"));
  if (!word) return null;
  if (/^non (renseigne|precise|connu)/.test(word)) return NaN;
  if (/^(oui|o|ok|1|x|vrai|true|atteint|tenue|realisee|cloturee|terminee|premiere?|1ere|1re|discutee?)\b/.test(word)) return 1;
  const isNo = /^(non|n|0|faux|false|prevue|suivi|nouvelle presentation|re ?presentation|enregistree?|standard|simple|presentation simple)\b/.test(word);
  return isNo || isCancelled(word) ? 0 : NaN;
}

const MONTHS = ["janv(?:ier)?|jan", "fevr(?:ier)?|fev", "mars", "avr(?:il)?", "mai", "juin", "juil(?:let)?", "aout", "sept(?:embre)?|sep", "oct(?:obre)?", "nov(?:embre)?", "dec(?:embre)?"];
const MONTH = `(${MONTHS.join("|")})\\b\\.?`;
const WRITTEN_DATE = new RegExp(`\\b(\\d\\d?)(?:er)?[ -]${MONTH}(?: (\\d{4})\\b|-(\\d{4}|\\d\\d)\\b(?![ -]\\p{L}))?`, "gu");
const WRITTEN_MONTH = new RegExp(`^${MONTH}[ -]?(\\d{4})?$`);
const NUMERIC_DATE = /(?<![\d/])(\d\d?)\/(\d\d?)(?:\/(\d{4}|\d\d))?(?![\d/])/g;
const getMonthNumber = (name) => MONTHS.findIndex((month) => new RegExp(`^(${month})$`).test(name)) + 1;

/** Return the day that `makeDay(year)` gives in the written year, or else in the one closest to `anchor`. */
function resolveYear(makeDay, year, anchor) {
  if (year) return makeDay(Number(year.padStart(4, "20")));
  const distance = (day) => Math.abs(Date.parse(day) - Date.parse(anchor));
  const days = [-1, 0, 1].map((shift) => makeDay(Number(anchor.slice(0, 4)) + shift));
  return days.filter(Boolean).sort((a, b) => distance(a) - distance(b))[0];
}

function makeDate(day, month, year, anchor) {
  const makeDay = (fullYear) => {
    const date = new Date(Date.UTC(fullYear, month - 1, day));
    return date.getUTCMonth() === month - 1 ? formatDay(date) : "";
  };
  return resolveYear(makeDay, year, anchor);
}

/**
 * Find a day, a week, a month or a range in a text: « mardi 1er décembre », « S49 », « du 30/11 au 13/12/2026 ».
 * Return {day, until, rest, hasYear} or null. `until` is null for a single day, and `rest` holds the other words.
 */
function parsePeriod(cell, anchor) {
  const text = removeAccents(cell)
    .replace(/\s+/g, " ")
    .replace(/\b(\d{4})[-/](\d\d)[-/](\d\d)(?:t|\b)/g, "$3/$2/$1 ")
    .replace(/(?<![\d/])(\d\d?)([.-])(\d\d?)\2(\d{4}|\d\d)\b/g, "$1/$3/$4")
    .replace(WRITTEN_DATE, (_, day, month, year, shortYear) => [day, getMonthNumber(month), year ?? shortYear].filter(Boolean).join("/"));
  const dates = [...text.matchAll(NUMERIC_DATE)].map((match) => match.slice(1));
  const weekPattern = /\b(?:(\d{4})[ -]?)?(?:s|w|sem\.?|semaine) ?(?:n[°o] ?)?(\d\d?)\b(?!\/\d\d?\b)(?:[ /-]+(\d{4}))?/;
  const [week, month] = [weekPattern.exec(text), WRITTEN_MONTH.exec(text)];
  let [day, until] = ["", null];
  if (dates.length) {
    const last = makeDate(...dates.at(-1), anchor);
    const firstOfRange = /(?<![\d/]|(?:\bs|sem\.?|semaine) ?)\b(\d\d?)(?:er)? ?(?:au|-|–) ?\d\d?\//.exec(text)?.[1];
    if (!last) return null;
    if (dates.length > 1) [day, until] = [makeDate(...dates[0], last), last];
    else if (firstOfRange) [day, until] = [makeDate(firstOfRange, dates[0][1], "", last), last];
    else if (week || /\bsem(aine)?\b/.test(text)) [day, until] = [getMonday(last), addDays(getMonday(last), 6)];
    else [day, until] = [last, /\bquinzaine du\b/.test(text) ? addDays(last, 13) : null];
    if (day > until && until) return null;
  } else if (week && week[2] <= 53) {
    day = resolveYear((year) => addDays(getMonday(`${year}-01-04`), 7 * (week[2] - 1)), week[1] ?? week[3], anchor);
    until = addDays(day, 6);
  } else if (month) {
    day = makeDate(1, getMonthNumber(month[1]), month[2], anchor);
    until = getMonthEnd(day);
  }
  if (!day || day < FIRST_DAY) return null;
  const rest = normalize(text.replace(weekPattern, "").replace(NUMERIC_DATE, "").replace(WRITTEN_MONTH, ""));
  const hasYear = Boolean(dates.length ? dates.at(-1)[2] : week ? (week[1] ?? week[3]) : month[2]);
  return { day, until, hasYear, rest: rest.replace(/\b(\d+|du|au|le|sem|semaine|quinzaine|(lun|mar|mer|jeu|ven|sam)(di|credi|dredi)?)\b/g, "").trim() };
}

// These words do not distinguish one board from another.
const FILLER_WORDS = new RegExp(`^(rcp|reunions?|concertation|pluridisciplinaire|activite|suivi|bilan|tableau|seances?|cancers?|onco|et|d[eu]?|des|l[ae]?|les|au?|20\\d\\d|\\d\\d?|${MONTHS.join("|")})$`);
const getWords = (text) => normalize(text).split(" ").filter((word) => word && !FILLER_WORDS.test(word));

/** Return the only board of the directory that a name can mean, such as « Digestif Iris » or « Uro ». */
function matchBoard(name, boards) {
  const reference = /\bR(\d{5,9})\b/i.exec(name)?.[1];
  if (reference) return boards.find((board) => board.id === Number(reference));
  // A number matters when the directory uses it: « RCP sein 2 », or the department in « RCP sein 31 ».
  // The figures of a date, as in a sheet named « RCP sein 09.11.2026 » or « sein 11 mars », are not such numbers.
  const undated = name.replace(/\d+([./-]\d+)+|\d+ (janv|f[ée]v|mars|avr|mai|juin|juil|ao[uû]t|sept|oct|nov|d[ée]c)/gi, " ");
  const numbers = normalize(undated).split(" ").filter((word) => isNumber(word) && boards.some((board) => board.words.includes(word)));
  const words = getWords(name);
  if (!words.length) return undefined;
  const isSimilar = (word, other) => word === other || (word.length > 2 && other.startsWith(word.slice(0, Math.max(5, word.length - 3))));
  for (const isSame of [(word, other) => word === other, isSimilar]) {
    const matches = boards.filter((board) => words.every((word) => board.words.some((other) => isSame(word, other))));
    const numbered = matches.filter((board) => numbers.every((number) => board.words.includes(number)));
    // « RCP sein » does not mean « RCP sein de recours ».
    const titled = numbered.filter((board) => getWords(board.title).every((other) => words.some((word) => isSimilar(word, other))));
    const unique = [matches, numbered, titled].find((candidates) => candidates.length === 1);
    if (unique) return unique[0];
  }
  return undefined;
}
