// The activity reader, 5 of 6: the grid of meetings, which the user checks and corrects.
// A line is {id, source, board, day, until, values, unread, isRemoved}. Its board is "" until one is chosen.
"use strict";

const GRID_HEADINGS = {
  cases: "Dossiers",
  meetings: "Séances",
  first_presentations: "Premières présentations",
  new_patients: "Nouveaux patients",
  recorded: "Enregistrés",
  discussed: "Discutés",
  physicians: "Médecins",
  mean_physicians: "Médecins (moyenne)",
  quorum: "Quorum (1 = oui)",
};

function create(tag, properties, ...children) {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...children);
  return element;
}

const pluralize = (number, noun) => `${number.toLocaleString("fr")} ${noun}${number > 1 ? "s" : ""}`;
const getCases = ({ values }) => (values.held === 0 ? 0 : (values.cases ?? 0));

/** Return the values of several entries of one board and day, which are one meeting or `areSeveral`. */
function addUp(entries, areSeveral) {
  const values = {};
  for (const role of Object.keys(GRID_HEADINGS)) {
    const known = entries.map((entry) => entry.values[role]).filter((value) => value !== undefined);
    const isShared = !areSeveral && ["physicians", "mean_physicians", "quorum", "meetings"].includes(role);
    if (isShared && known.length) values[role] = Math.max(...known);
    else if (known.length === entries.length && !["quorum", "mean_physicians"].includes(role)) values[role] = sum(known);
  }
  if (areSeveral && !entries[0].until) values.meetings ??= entries.length;
  return values;
}

/** Return a French sentence that says why a line cannot be sent, or "". */
function findProblem({ board, day, until, values, unread }, isRepeated) {
  if (!board) return "Choisissez la RCP.";
  if (!day) return unread.day ? `La date « ${unread.day} » n’est pas comprise : saisissez-la.` : "Saisissez la date.";
  if (day < FIRST_DAY || day.length > 10 || (until && (until < day || until.length > 10))) return "Vérifiez la date.";
  if (isRepeated) return "Cette RCP a déjà une ligne à cette date : n’en gardez qu’une.";
  if (values.cases === undefined && /\d/.test(unread.cases)) return `« ${unread.cases} » n’est pas compris : saisissez le nombre de dossiers.`;
  if (values.cases === undefined && unread.isRequired) return "Saisissez le nombre de dossiers.";
  const weeks = Math.floor((Date.parse(until || day) - Date.parse(day)) / DAY_MS / 7) + 1;
  const limit = Math.min(MAX_WEEKLY_COUNT * weeks, MAX_COUNT);
  if (Object.values(values).some((value) => value > limit)) return `Un nombre dépasse ${limit.toLocaleString("fr")} : vérifiez-le, ainsi que les dates.`;
  if (Object.values(values).some((value) => value < 0) || values.quorum > 1 || values.cases % 1) return "Vérifiez les nombres.";
  return "";
}

/** Set the `problem` of each line, which prevents sending, and its `remark`, which does not. */
function checkLines(lines) {
  const seen = new Set();
  for (const line of lines) {
    const [key, { held, cases }] = [`${line.board} ${line.day}`, line.values];
    line.problem = line.isRemoved ? "" : findProblem(line, seen.has(key));
    if (line.isRemoved) line.remark = "Ligne retirée.";
    else if (held === 0) line.remark = `Séance non tenue${cases ? ` : ${pluralize(cases, "dossier")} en moins` : ""}.`;
    else line.remark = cases === undefined ? `Nombre de dossiers inconnu${line.unread.cases ? ` (« ${line.unread.cases} »)` : ""}.` : "";
    if (!line.isRemoved) seen.add(key);
  }
}

/**
 * Fill a table with lines. A change is written in its line, then `onChange(line)` is called.
 * Return a function that shows the current problems and remarks, without moving the focus.
 */
function renderGrid(table, lines, { boards, roles, hasPeriods }, onChange) {
  const headings = ["Ligne", "RCP", hasPeriods ? "Du" : "Date", ...(hasPeriods ? ["Au"] : []), ...roles.map((role) => GRID_HEADINGS[role]), "Action"];
  const updates = [];
  const bodies = lines.map((line, rank) => {
    const bind = (control, write) => {
      control.addEventListener("input", () => {
        write(control.value);
        onChange(line);
      });
      return control;
    };
    const select = create("select", {}, new Option("À choisir", ""), ...boards.map((board) => new Option(board.name, board.id)));
    select.value = line.board;
    const makeDateInput = (name) => bind(create("input", { type: "date", value: line[name] ?? "" }), (value) => Object.assign(line, { [name]: value || null }));
    const makeCountInput = (role) =>
      bind(create("input", { type: "number", min: 0, step: "any", value: (role === "cases" && line.values.held === 0 ? 0 : line.values[role]) ?? "" }), (value) => {
        line.values = { ...line.values, [role]: value === "" ? undefined : Number(value), ...(role === "cases" && { held: undefined }) };
      });
    const controls = [bind(select, (value) => Object.assign(line, { board: Number(value) || "" })), makeDateInput("day"), ...(hasPeriods ? [makeDateInput("until")] : []), ...roles.map(makeCountInput)];
    const button = create("button", { type: "button", className: "reader__link" });
    button.addEventListener("click", () => {
      line.isRemoved = !line.isRemoved;
      onChange(line);
    });
    const message = create("td", { id: `reader-message-${rank}`, colSpan: headings.length });
    const cells = [...controls, button].map((control, index) => {
      control.setAttribute("aria-describedby", message.id);
      if (control !== button) control.setAttribute("aria-label", `${headings[index + 1]}, séance ${rank + 1}`);
      const cell = create("td", {}, control);
      cell.dataset.heading = control === button ? "" : headings[index + 1];
      return cell;
    });
    const body = create("tbody", {}, create("tr", {}, create("th", { scope: "row" }, line.source), ...cells), create("tr", {}, message));
    updates.push(() => {
      message.textContent = line.problem || line.remark;
      message.parentNode.hidden = !message.textContent;
      body.className = line.problem ? "reader__problem" : "";
      button.textContent = line.isRemoved ? "Rétablir" : "Retirer";
      for (const control of controls) control.disabled = Boolean(line.isRemoved);
    });
    return body;
  });
  table.replaceChildren(create("thead", {}, create("tr", {}, ...headings.map((text) => create("th", { scope: "col" }, text)))), ...bodies);
  return () => {
    for (const update of updates) update();
  };
}
