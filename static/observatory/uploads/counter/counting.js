// The activity reader, 4 of 5: turns the rows of a layout into figures by board name and date.
"use strict";

const isTotalLabel = (text) => /^[stemc]|total/i.test(text) && /^((sous|ss) )?tota(l|ux)\b|^(somme|ensemble|moyenne|cumul|toutes)\b|\btotal$/.test(normalize(text));

/**
 * Return {entries, skipped, assumedYears}. An entry is {line, name, isTitle, place, day, until, values}: `isTitle`
 * says that the name is that of the worksheet or file, and `day` is empty for a total whose period is written
 * nowhere. `skipped` lists the line numbers of what was left out, by reason.
 */
function countLayout(layout, findBoard) {
  const skipped = { totals: [], undated: [], unreadable: [], withdrawn: [], stray: [] };
  const records = layout.tables.flatMap((table) => readRecords(table, layout, findBoard, skipped));
  const entries = layout.isPerCase ? countCases(records, skipped) : readFigures(records, skipped);
  // Figures that are all dated on the first of a month are monthly totals, not meetings.
  const days = getDistinct(entries.map((entry) => entry.day));
  if (days.length > 1 && days.every((day) => day.endsWith("-01"))) for (const entry of entries) entry.until ??= getMonthEnd(entry.day);
  const assumedYears = records.filter((record) => !record.hasYear).map((record) => record.day.slice(0, 4));
  return { entries, skipped, assumedYears };
}

/** Return one record per row, or per row and period or board when these head the columns. Its cells are by role. */
function readRecords(table, { roles, isPerCase }, findBoard, skipped) {
  const { anchor, columns } = table;
  const indexesOf = (role) => columns.flatMap((column, index) => (roles[column.key] === role ? [index] : []));
  const [dateAt, untilAt, measureAt] = ["date", "until", "measure"].map((role) => indexesOf(role)[0]);
  const parseDate = (text = "", index) => {
    if (!isNumber(text)) return parsePeriod(text, anchor);
    const number = parseInt(text, 10);
    if (number <= 53) return /\bsem/i.test(columns[index].heading) ? parsePeriod(`S${number}`, anchor) : null;
    return number < 60000 ? parsePeriod(formatSerialDay(number), anchor) : null;
  };
  // A list of cases repeats each date many times.
  const dates = new Map();
  const readDate = (text, index) => {
    if (!dates.has(text)) dates.set(text, parseDate(text, index));
    return dates.get(text) && { ...dates.get(text) };
  };
  const readTitleDate = (text) => (isUpdateNotice(text) ? null : parsePeriod(text, anchor));
  const titleDates = table.titles.map(readTitleDate).filter(Boolean);
  const [boardAt, placeAt] = [indexesOf("board"), indexesOf("place")];
  // A blank cell repeats the one above. Without its own column, a board or a date comes from a title.
  const above = {
    name: boardAt.length ? "" : (table.titles.find(findBoard) ?? table.titles.find((title) => /\brcp\b/i.test(title)) ?? table.titles.find(Boolean)),
    place: "",
    period: dateAt === undefined ? (titleDates.find((period) => period.until) ?? titleDates[0]) : null,
  };
  const title = above.name;
  // A list of cases writes the date and the board either on every row, or once per meeting.
  const meetings = table.rows.map(({ cells }) => [dateAt, ...boardAt].map((index) => cells[index] ?? ""));
  const isWrittenOnce = isPerCase && !meetings.some((cells, rank) => cells.every(Boolean) && `${cells}` === `${meetings[rank - 1]}`);
  const records = [];
  for (const { line, cells } of table.rows) {
    const join = (indexes) => getDistinct(indexes.map((index) => cells[index])).filter((text) => !/^(["»〃]|idem)$/i.test(text)).join(" ");
    const [name, place, dateText, texts] = [join(boardAt), join(placeAt), join([dateAt]), getDistinct(cells)];
    const period = dateText && !isTotalLabel(dateText) ? readDate(dateText, dateAt) : null;
    const isBlank = (boardAt.length || dateAt !== undefined) && !name && !dateText && !cells[measureAt];
    if (texts.length === 1 && !isNumber(texts[0])) {
      if (findBoard(texts[0]) || name || /^rcp\b/i.test(texts[0])) above.name = texts[0];
      else if (readTitleDate(texts[0])) above.period = readTitleDate(texts[0]);
      else if (isPerCase) skipped.stray.push(line);
      continue;
    }
    if (isTotalLabel(name) || (!period && texts.slice(0, 3).some(isTotalLabel) && !cells[measureAt]) || (isBlank && !(isWrittenOnce && texts.length > 1))) {
      skipped[texts.some(isTotalLabel) || (!isPerCase && texts.some(isNumber)) ? "totals" : "stray"].push(line);
      continue;
    }
    if (dateText && !period) {
      // In a pivot table, a board and its subtotal sit above its dates, in the same column.
      if (!boardAt.length && findBoard(dateText)) above.name = dateText;
      else skipped.undated.push(line);
      continue;
    }
    if (period && untilAt !== undefined) period.until = readDate(cells[untilAt], untilAt)?.day ?? period.until;
    Object.assign(above, { name: name || above.name, place: place || above.place, period: period ?? above.period });
    const byHeading = new Map();
    columns.forEach((column, index) => {
      const role = measureAt !== undefined && roles[column.key] === "cases" ? guessRole(cells[measureAt] ?? "") : roles[column.key];
      if (!(role in MEASURES) || ((column.period || column.label) && parseCount(cells[index] ?? "") === null)) return;
      const key = column.period?.day ?? column.label;
      if (!byHeading.has(key)) byHeading.set(key, { column, cells: [] });
      byHeading.get(key).cells.push([role, cells[index] ?? ""]);
    });
    if (!columns.some((column) => column.period || column.label) && !byHeading.size) byHeading.set("", { column: {}, cells: [] });
    for (const { column, cells: figures } of byHeading.values()) {
      const { day = "", until = null, hasYear = true } = column.period ?? above.period ?? {};
      const isPartial = measureAt !== undefined;
      records.push({ line, name: column.label ?? above.name, isTitle: !column.label && above.name === title, place: above.place, day, until, hasYear, figures, isPartial, texts, isDated: Boolean(period) });
    }
  }
  return records;
}

const getMeetingKey = ({ name, place, day }) => `${day} ${name} ${place}`;

function readFigures(records, skipped) {
  const entries = new Map();
  records.forEach(({ line, name, isTitle, place, day, until, figures, isPartial, texts, isDated }, rank) => {
    const values = {};
    const hasNumber = figures.some(([, text]) => /^\d/.test(text));
    for (const [role, text] of figures) {
      const value = ["held", "quorum"].includes(role) ? parseAnswer(text) : parseCount(text);
      if (Number.isNaN(value) && ["cases", "meetings"].includes(role) && isCancelled(text) && !/^\d/.test(text)) values.held = 0;
      else if (Number.isNaN(value)) skipped.unreadable.push(line);
      else if (value !== null) values[role] = (values[role] ?? 0) + value;
    }
    if (figures.some(([role]) => role === "follow_ups")) {
      const parts = [values.new_patients ?? values.first_presentations, values.follow_ups].filter((part) => part !== undefined);
      if (parts.length && skipped.unreadable.at(-1) !== line) values.cases ??= parts[0] + (parts[1] ?? 0);
      delete values.follow_ups;
    }
    if (!Object.keys(values).length) {
      if (isDated && !hasNumber && texts.some(isCancelled)) values.held = 0;
      // A past meeting without figures is sent as unknown, so that it is not taken for a day without a meeting.
      else if (!day || day > getToday() || !(isDated || figures.some(([, text]) => text))) return;
    }
    const key = isPartial ? getMeetingKey({ name, place, day }) : rank;
    entries.set(key, { line, name, isTitle, place, day, until, values: { ...entries.get(key)?.values, ...values } });
  });
  return [...entries.values()];
}

/** Count the rows of each meeting. A figure is left unknown if one of its cells is not understood. */
function countCases(records, skipped) {
  const meetings = new Map();
  for (const record of records) {
    if (!record.day) skipped.undated.push(record.line);
    else if (record.figures.some(([role, text]) => role === "held" && (isWithdrawn(text) || /^(non|0|faux)$/i.test(text)))) skipped.withdrawn.push(record.line);
    else meetings.get(getMeetingKey(record))?.push(record) ?? meetings.set(getMeetingKey(record), [record]);
  }
  return [...meetings.values()].map((cases) => {
    const { line, name, isTitle, place, day, until, figures } = cases[0];
    const values = { cases: cases.length };
    for (const [role] of figures) {
      if (!["first_presentations", "new_patients", "recorded", "discussed", "physicians", "quorum"].includes(role)) continue;
      const answers = cases.map((row) => (role === "physicians" ? parseCount : parseAnswer)(row.figures.find(([other]) => other === role)?.[1] ?? ""));
      const unreadable = cases.filter((_, index) => Number.isNaN(answers[index]));
      skipped.unreadable.push(...unreadable.map((row) => row.line));
      if (unreadable.length || answers.every((answer) => answer === null)) continue;
      if (role === "physicians") values[role] = Math.max(...answers);
      else if (role === "quorum") values[role] = Number(!answers.includes(0));
      else values[role] = answers.filter(Boolean).length;
      if (role === "discussed" && !answers.includes(null)) values.recorded ??= cases.length - values.discussed;
    }
    return { line, name, isTitle, place, day, until, values };
  });
}

/** Tick the layouts to read: the most detailed first, then those that do not repeat its boards and dates. */
function selectLayouts(layouts, findBoard) {
  const getEntries = (layout) => countLayout(layout, findBoard).entries.filter(({ values }) => "cases" in values || "discussed" in values);
  const getBoard = (entry) => findBoard(`${entry.name} ${entry.place}`)?.id ?? findBoard(entry.name)?.id ?? entry.name;
  const overlap = (a, b) => (!a.day || !b.day || (a.day <= (b.until ?? b.day) && b.day <= (a.until ?? a.day))) && (a.board === b.board || typeof a.board === "string");
  const candidates = layouts.map((layout) => ({ layout, entries: getEntries(layout).map((entry) => ({ ...entry, board: getBoard(entry) })) }));
  const getDetail = ({ layout, entries }) => (layout.isHidden ? 0 : entries.length + 2 * entries.filter((entry) => entry.day && !entry.until).length);
  const kept = [];
  for (const { layout, entries } of candidates.sort((a, b) => getDetail(b) - getDetail(a))) {
    layout.isRead = !layout.isHidden && entries.length > 0 && !entries.slice(0, 200).some((entry) => kept.some((other) => overlap(entry, other)));
    if (layout.isRead) for (const entry of entries) kept.push(entry);
  }
  if (!kept.length) candidates[0].layout.isRead = true;
}
