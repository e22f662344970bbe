"""Tumour board figures. Yearly totals come from meeting dates, never from sums of fortnights."""

from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable
from datetime import date
from decimal import Decimal
from typing import Any, NamedTuple, cast

from django.db.models import F
from django.utils.text import capfirst

from association.organisations.models import Organisation
from care.models import TumorBoard
from cms.core.dated import today
from cms.core.french import format_percent, format_thousands
from observatory.activity import rules
from observatory.activity.history import BoardHistory, BoardState, load_monitored_histories
from observatory.activity.meetings import list_meetings, sum_column
from observatory.activity.rules import MIN_COVERAGE, describe_same_boards
from observatory.configuration import ObservatorySettings
from observatory.indicators.measurements import get_whole_year_values
from observatory.indicators.models import Indicator, IndicatorValue
from observatory.indicators.rules import Coverage, Value, YearOnYearComparison
from observatory.indicators.small_counts import MASKED_LABEL, get_suppressed_cells
from observatory.indicators.sources.results import Ratio, ReportTable
from observatory.indicators.sources.year import ReportingYear, get_recorded_lines
from observatory.uploads.models import FortnightTotal
from observatory.uploads.rules.counts import Counts

#: Maps the name of a figure to its MeetingCount field and, for a ratio, the field of its denominator.
COUNT_FIELDS_BY_FIGURE: dict[str, tuple[str, str | None]] = {
    "meetings": ("meetings", None),
    "cases": ("cases", None),
    "first": ("first_presentations", None),
    "new": ("new_patients", None),
    "a_meeting": ("cases", "meetings"),
    "physicians": ("physicians", "meetings"),
    "quorum": ("quorums", "meetings"),
    "recorded": ("recorded", "cases"),
}
#: The counts for which a 3C may declare a yearly total: the name of each figure, by indicator code.
DECLARED_FIGURES = {"rcp.seances": "meetings", "rcp.dossiers": "cases", "rcp.premieres": "first"}
DECLARED_GAP_LABEL = "Écart avec les totaux annuels déclarés par les 3C"
INCIDENCE_CODE = "cancers.incidence"
MAX_NAMED_BOARDS = 3
#: For each kind of breakdown, its name in the report and the row of the boards that have no such group.
BREAKDOWNS = {
    "localisation": ("localisation", "Non précisé"),
    "departement": ("département", "Non précisé"),
    "3c": ("3C", "Sans 3C"),
}


def _get_histories(year: ReportingYear) -> dict[int, BoardHistory]:
    return load_monitored_histories()


def _get_board_sums(year: ReportingYear) -> list[dict]:
    """Return a year's sums, grouped by board and by its `state` on the day of the meeting."""
    by_state = defaultdict(list)
    for meeting in list_meetings(date(year.number, 1, 1), date(year.number, 12, 31)):
        if meeting.on.year == year.number and meeting.meetings != 0:
            by_state[year.cached(_get_histories)[meeting.board].on(meeting.on)].append(meeting)
    rows = []
    for state, meetings in by_state.items():
        row = {
            "state": state,
            "board": state.board.pk,
            "facility": state.facility.pk,
            "centre": state.centre_id,
            "lines": len(meetings),
        }
        for name, (column, denominator) in COUNT_FIELDS_BY_FIGURE.items():
            sums = sum_column(meetings, column, denominator)
            row |= {f"with_{name}": sums.rows, f"n_{name}": sums.total, f"d_{name}": sums.denominator}
        rows.append(row)
    return rows


def _compute_count(rows: list[dict], name: str, min_share: float = MIN_COVERAGE) -> int | None:
    """Return a sum, or None if none or under `min_share` of the meetings have it."""
    known = sum(row[f"with_{name}"] for row in rows)
    expected = sum(row["lines"] for row in rows)
    if not known or known < min_share * expected:
        return None
    return sum(row[f"n_{name}"] or 0 for row in rows)


def _compute_total(rows: list[dict], name: str, min_share: float = MIN_COVERAGE) -> int | Ratio | None:
    """Return a count, or a ratio over the meetings that have both its terms. None means unknown."""
    _, denominator_field = COUNT_FIELDS_BY_FIGURE[name]
    if not denominator_field:
        return _compute_count(rows, name, min_share)
    numerator = _compute_count(rows, name, min_share=0)
    if numerator is None:
        return None
    return Ratio(numerator, sum(row[f"d_{name}"] or 0 for row in rows))


def make_region_reader(name: str) -> Callable[[ReportingYear], int | Ratio | None]:
    return lambda year: _compute_total(year.cached(_get_board_sums), name)


def explain_missing_total(name: str, year: ReportingYear) -> str:
    """Say why the regional total of a figure is unknown."""
    rows = year.cached(_get_board_sums)
    if not rows:
        return f"Aucune séance de RCP n’a été transmise pour {year.number}."
    if not any(row[f"with_{name}"] for row in rows):
        return "Cette colonne manque dans l’activité transmise : transmettez-la de nouveau, avec la colonne."
    lacking = {row["board"] for row in rows if row[f"with_{name}"] < row["lines"]}
    named = TumorBoard.objects.filter(pk__in=lacking).select_related("organisation")[:MAX_NAMED_BOARDS]
    names = [f"{board.title}, {board.organisation}" for board in named]
    if len(lacking) > MAX_NAMED_BOARDS:
        names.append("…")
    listed = " ; ".join(names)
    required = format_percent(MIN_COVERAGE, 1)
    return (
        f"Cette colonne manque pour {len(lacking)} RCP ({listed}), alors qu’il la faut pour "
        f"{required} des séances : transmettez de nouveau cette activité, avec la colonne."
    )


def get_grouped_totals(
    year: ReportingYear, name: str, by: str = "centre", min_share: float = MIN_COVERAGE
) -> dict[int, int | Ratio]:
    """Return the known totals of a figure, by id of "centre" (3C), "board" or "facility"."""
    groups = defaultdict(list)
    for row in year.cached(_get_board_sums):
        groups[row[by]].append(row)
    totals = {key: _compute_total(rows, name, min_share) for key, rows in groups.items() if key}
    return {key: total for key, total in totals.items() if total is not None}


def get_declared_gaps(year: ReportingYear) -> dict[int, dict[str, int]]:
    """Return what each 3C's declared yearly totals add to its meetings, by 3C id and MeetingCount field.

    The yearly figures include these gaps, which may be negative. So must whatever breaks them down.
    """
    gaps: dict[int, dict[str, int]] = defaultdict(dict)
    for key, code in Indicator.objects.filter(code__in=DECLARED_FIGURES).values_list("pk", "code"):
        declared = get_whole_year_values(year.cached(get_recorded_lines)[key])
        if not declared:
            continue
        name = DECLARED_FIGURES[code]
        counted = cast(dict[int, int], get_grouped_totals(year, name, min_share=0))
        field, _ = COUNT_FIELDS_BY_FIGURE[name]
        for centre, value in declared.items():
            gaps[centre][field] = int(value.numerator) - counted.get(centre, 0)
    return dict(gaps)


def _fortnights(year: ReportingYear) -> list[int]:
    """Return the fortnights that have a working day in the year and are over."""
    last_ended = rules.get_last_ended_fortnight(today())
    return [
        number
        for number in rules.get_overlapping_fortnights(*year.period)
        if number <= last_ended and rules.get_missing_days(number, 0, year.number, None)
    ]


def _get_submitted_totals(year: ReportingYear) -> dict[tuple[int, int], Any]:
    """Return the totals that cover all their working days of the year, by (board id, fortnight)."""
    rows = FortnightTotal.objects.current().filter(fortnight__in=_fortnights(year))
    rows = rows.annotate(department=F("board__organisation__department"))
    fields = ("board", "fortnight", "days", "is_complete", "department", *Counts._fields)
    return {
        (row.board, row.fortnight): row
        for row in rows.values_list(*fields, named=True)
        if row.is_complete or not rules.get_missing_days(row.fortnight, row.days, year.number, row.department)
    }


def _settled_until(year: ReportingYear) -> int:
    return rules.get_last_ended_fortnight(today(), ObservatorySettings.current().settling_days + 1)


def count_fortnights(year: ReportingYear) -> dict[BoardState, list[bool]]:
    """Say whether each expected fortnight was received, by the state of its board at the time.

    Boards that never submitted are included, unless they were closed or suspended all year, or joined the
    directory later. For a year before the directory began, all its boards are expected.
    """
    deliveries = year.cached(_get_submitted_totals)
    counts: dict[BoardState, list[bool]] = {row["state"]: [] for row in year.cached(_get_board_sums)}
    known = {board for board, _ in deliveries} | {state.board.pk for state in counts}
    ends = {number: rules.last_day(number) for number in _fortnights(year)}
    histories = year.cached(_get_histories)
    has_directory = any(history.board.opened_on <= year.day for history in histories.values())
    for board, history in histories.items():
        if has_directory and history.board.opened_on > year.day and board not in known:
            continue
        for number, end in ends.items():
            is_received = (board, number) in deliveries
            if is_received or not history.is_paused(end):
                counts.setdefault(history.on(min(end, year.day)), []).append(is_received)
    return counts


def _describe_coverage(
    year: ReportingYear, states: Collection[BoardState], returned_by: Collection[int] = ()
) -> Coverage:
    """Describe the fortnights received from some keys of `count_fortnights`."""
    counts = year.cached(count_fortnights)
    fortnights = []
    for state in states:
        is_declared = state.centre_id in returned_by
        fortnights += [(state.board.pk, is_received or is_declared) for is_received in counts[state]]
    received = sum(1 for _, is_received in fortnights if is_received)
    expected = len(fortnights)
    boards = {state.board.pk for state in states}
    covered = {board for board, is_received in fortnights if is_received}
    share = rules.format_coverage(received, expected)
    text = (
        f"Quinzaines reçues : {format_thousands(received)} sur {format_thousands(expected)} "
        f"({share}), pour {len(boards)} RCP"
    )
    if silent := boards - covered:
        text += f", dont {len(silent)} sans aucun envoi"
    if returned_by:
        text += f", total annuel de {len(returned_by)} 3C compris"
    lacks_fortnights = any(board in covered and not is_received for board, is_received in fortnights)
    has_gaps = lacks_fortnights or rules.get_fortnight(year.day) > year.cached(_settled_until)
    if received < expected:
        limit = f"{share} des quinzaines reçues"
    elif year.is_over:
        limit = ""
    else:
        limit = "année incomplète"
    perimeter = frozenset() if covered == boards else frozenset(covered)
    return Coverage(text, limit, has_gaps or not covered, perimeter)


def get_coverage(year: ReportingYear, returned_by: Collection[int] = ()) -> Coverage:
    """Say how many of the fortnights expected from the monitored boards a total covers.

    Args:
        returned_by: The 3Cs whose own yearly total replaces the counts of their boards.
    """
    return _describe_coverage(year, year.cached(count_fortnights), returned_by)


def get_coverage_by_centre(year: ReportingYear) -> dict[int | None, Coverage]:
    """Say, for each 3C, how many fortnights of the boards that it had at the time its total covers."""
    by_centre = defaultdict(list)
    for state in year.cached(count_fortnights):
        by_centre[state.centre_id].append(state)
    return {centre: _describe_coverage(year, states) for centre, states in by_centre.items()}


class FacilityActivity(NamedTuple):
    """The totals of some facilities' boards by name of figure, and the fortnights that they rest on."""

    totals: dict[str, int | Ratio | None]
    coverage: Coverage
    received: int
    expected: int


def get_facility_activity(
    year: ReportingYear, get_keys: Callable[[Organisation], Iterable[int]]
) -> dict[int, FacilityActivity]:
    """Return the activity of groups of facilities. A meeting counts for its board's facility of the time.

    Args:
        get_keys: Given a facility, it returns the keys of the groups that it belongs to.
    """
    fortnights = year.cached(count_fortnights)
    states = defaultdict(list)
    for state in fortnights:
        for key in get_keys(state.facility):
            states[key].append(state)
    sums = {row["state"]: row for row in year.cached(_get_board_sums)}
    activity = {}
    for key, group in states.items():
        rows = [sums[state] for state in group if state in sums]
        deliveries = [is_received for state in group for is_received in fortnights[state]]
        activity[key] = FacilityActivity(
            totals={name: _compute_total(rows, name) for name in COUNT_FIELDS_BY_FIGURE},
            coverage=_describe_coverage(year, group),
            received=deliveries.count(True),
            expected=len(deliveries),
        )
    return activity


def compare_fortnights(
    name: str, year: ReportingYear, previous: ReportingYear
) -> YearOnYearComparison | None:
    """Compare the fortnights that a board delivered both in a year and 364 days earlier.

    Provisional fortnights are left out, because their late entries are still missing, and so are those that
    straddle two years.
    """
    columns = [column for column in COUNT_FIELDS_BY_FIGURE[name] if column]
    settled_until = year.cached(_settled_until)
    numbers = {
        number
        for number in _fortnights(year)
        if number <= settled_until and rules.first_day(number).year == rules.last_day(number).year
    }
    earlier = previous.cached(_get_submitted_totals)
    rows_now = []
    rows_before = []
    for (board, number), row in year.cached(_get_submitted_totals).items():
        before = earlier.get((board, number - rules.FORTNIGHTS_PER_YEAR))
        if number not in numbers or before is None or not before.is_complete:
            continue
        if all(None not in (getattr(row, column), getattr(before, column)) for column in columns):
            rows_now.append(row)
            rows_before.append(before)
    if not rows_now:
        return None
    matched = {row.fortnight for row in rows_now}
    period = rules.format_period(rules.first_day(min(matched)), rules.last_day(max(matched)))
    same_boards = describe_same_boards(len({row.board for row in rows_now}))
    return YearOnYearComparison(
        now=_sum_columns(rows_now, columns),
        before=_sum_columns(rows_before, columns),
        basis=f"{same_boards} et les mêmes quinzaines, {period}",
    )


def _sum_columns(rows: list, columns: list[str]) -> Value:
    """Sum the column of a count, or the two columns of a ratio."""
    terms = []
    for column in columns:
        terms.append(Decimal(sum(getattr(row, column) for row in rows)))
    return Value(*terms)


class ActivityRow(NamedTuple):
    """The activity of a group of boards, as a row of a table. `cases` may be MASKED_LABEL."""

    name: str
    coverage: str
    meetings: int | None
    cases: int | str | None

    @property
    def bar_label(self) -> str:
        """The name, with the coverage unless it is complete."""
        if self.coverage == rules.format_coverage(1, 1):
            return self.name
        return f"{self.name} (couverture : {self.coverage})"


def _build_gap_row(gap: dict[str, int]) -> dict:
    """Return the gap of a 3C's declared totals in the shape of a row of `_get_board_sums`."""
    return {
        "lines": 0,
        "n_meetings": gap.get("meetings"),
        "n_cases": gap.get("cases"),
        "with_meetings": 1 if "meetings" in gap else 0,
        "with_cases": 1 if "cases" in gap else 0,
    }


def _get_group_name(state: BoardState, kind: str) -> str:
    _, unknown = BREAKDOWNS[kind]
    return state.groups[kind].label if kind in state.groups else unknown


def _break_down_activity(year: ReportingYear, kind: str) -> list[ActivityRow]:
    """Return the activity of each group of boards, the most cases first. `kind` is a key of BREAKDOWNS."""
    groups = defaultdict(list)
    fortnights: dict[str, list[bool]] = defaultdict(list)
    declared = year.cached(get_declared_gaps)
    centres = Organisation.objects.in_bulk(declared) if kind == "3c" else {}
    for row in year.cached(_get_board_sums):
        groups[_get_group_name(row["state"], kind)].append(row)
    for centre, gap in declared.items():
        if any(gap.values()):
            groups[str(centres.get(centre, DECLARED_GAP_LABEL))].append(_build_gap_row(gap))
    declaring = {centre for centre in centres if "cases" in declared[centre]}
    for state, received in year.cached(count_fortnights).items():
        is_declared = state.centre_id in declaring
        fortnights[_get_group_name(state, kind)] += [is_declared or is_received for is_received in received]
    cases = {name: _compute_count(groups[name], "cases", min_share=0) for name in {*fortnights, *groups}}
    hidden = get_suppressed_cells({name: abs(count) for name, count in cases.items() if count})
    names = sorted(
        cases, key=lambda name: (name == DECLARED_GAP_LABEL, name in hidden, -(cases[name] or 0), name)
    )
    return [
        ActivityRow(
            name=name,
            coverage=rules.format_coverage(fortnights[name].count(True), len(fortnights[name])),
            meetings=_compute_count(groups[name], "meetings", min_share=0),
            cases=MASKED_LABEL if name in hidden else cases[name],
        )
        for name in names
    ]


def get_board_tables(year: ReportingYear) -> list[ReportTable]:
    """Return the map of the boards, and their activity by cancer site, department and 3C."""
    running = year.cached(_get_running_boards)
    by_department = Counter(_get_group_name(state, "departement") for state in running)
    tables = [
        ReportTable(
            "RCP de l’annuaire, par département",
            ["Département", "RCP"],
            by_department.most_common(),
            display="map",
        )
    ]
    if (
        not year.cached(_get_board_sums)
        or Indicator.objects.filter(code="rcp.dossiers", public=False).exists()
    ):
        return tables
    activity = {heading: _break_down_activity(year, kind) for kind, (heading, _) in BREAKDOWNS.items()}
    by_site = activity["localisation"]
    drawn = [row for row in by_site if isinstance(row.cases, int) and row.name != DECLARED_GAP_LABEL]
    bars = [(row.bar_label, row.cases) for row in drawn]
    omitted = " ; ".join(row.name for row in by_site if row not in drawn)
    bars_note = f"Hors graphique : {omitted}." if omitted else ""
    tables.append(
        ReportTable(
            "Dossiers présentés, par localisation",
            ["Localisation", "Dossiers"],
            bars,
            display="bars",
            note=bars_note,
        )
    )
    for heading, rows in activity.items():
        headings = [capfirst(heading), "Quinzaines reçues", "Séances", "Dossiers"]
        tables.append(ReportTable(f"Activité des RCP par {heading}", headings, rows))
    return tables


def _get_running_boards(year: ReportingYear) -> list[BoardState]:
    """Return the validated boards that are running on the last day counted, as they were then.

    As in `count_fortnights`, a board that joined the directory later is included if it has counts that year.
    """
    counted = {row["board"] for row in year.cached(_get_board_sums)}
    counted |= {board for board, _ in year.cached(_get_submitted_totals)}
    listed = [
        history.on(year.day)
        for board, history in year.cached(_get_histories).items()
        if history.board.validated_on
        and not history.is_closed(year.day)
        and (history.board.opened_on <= year.day or board in counted)
    ]
    has_directory = any(state.board.opened_on <= year.day for state in listed)
    return listed if has_directory else []


def count_boards(year: ReportingYear) -> int | None:
    return len(year.cached(_get_running_boards)) or None


def get_computerised_ratio(year: ReportingYear) -> Ratio | None:
    """Return the share of the boards that use the DCC, or None for a past year.

    The directory keeps no history of this, so a past year has only its year-end snapshot.
    """
    boards = year.cached(_get_running_boards)
    if year.is_over:
        return None
    computerised = sum(1 for state in boards if state.board.uses_dcc)
    return Ratio(computerised, len(boards))


def explain_missing_computerised_ratio(year: ReportingYear) -> str:
    if not year.is_over:
        return "L’annuaire n’a aucune RCP validée et ouverte."
    return (
        "L’annuaire ne garde pas l’historique de ce chiffre. Il est relevé la première semaine de janvier "
        f"{year.number + 1}, si l’annuaire a alors des RCP validées."
    )


def explain_missing_exhaustiveness(year: ReportingYear) -> str:
    return (
        f"Il faut que {year.number} soit finie, que son activité soit transmise avec la colonne des nouveaux "
        "patients, et que les nouveaux cas de cancer estimés soient saisis."
    )


def get_exhaustiveness_ratio(year: ReportingYear) -> Ratio | None:
    """Return new patients over regional incidence, for a past year with nearly all fortnights submitted."""
    new = _compute_count(year.cached(_get_board_sums), "new")
    if not year.is_over or new is None:
        return None
    fortnights = [
        is_received for received in year.cached(count_fortnights).values() for is_received in received
    ]
    incidence = IndicatorValue.objects.current().filter(
        indicator__code=INCIDENCE_CODE, year=year.number, organisation=None, quarter=0
    )
    estimated = incidence.values_list("numerator", flat=True).first()
    is_covered = fortnights.count(True) >= MIN_COVERAGE * len(fortnights)
    return Ratio(new, estimated) if estimated and is_covered else None
