"""Tumour board figures. Yearly totals come from meeting dates, never from sums of fortnights."""

from collections import Counter, defaultdict
from collections.abc import Callable, Collection
from decimal import Decimal
from typing import Any, NamedTuple, cast

from django.db import models
from django.db.models import Case, Count, F, Min, Q, Sum, When
from django.db.models.functions import Coalesce
from django.utils.text import capfirst

from association.organisations.models import Organisation
from care.models import TumorBoard
from cms.core.dated import today
from cms.core.french import format_thousands
from observatory.activity import rules
from observatory.activity.centres import get_centre_on, get_meetings_with_centre, load_centre_histories
from observatory.activity.rules import MIN_COVERAGE, describe_same_boards
from observatory.configuration import ObservatorySettings
from observatory.indicators.measurements import get_whole_year_values
from observatory.indicators.models import Indicator, IndicatorValue
from observatory.indicators.rules import Coverage, Value, YearOnYearComparison
from observatory.indicators.small_counts import MASKED_LABEL, get_suppressed_cells
from observatory.indicators.sources.results import Ratio, ReportTable
from observatory.indicators.sources.year import ReportingYear, get_recorded_lines
from observatory.uploads.directory import get_monitored_boards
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
#: The board id under which the gap of a declared total is counted.
NO_BOARD = 0
MAX_NAMED_BOARDS = 3


def _get_board_sums(year: ReportingYear) -> list[dict]:
    """Return a year's sums, grouped by board and by the 3C that it belonged to on the day of the meeting."""
    sums: dict[str, Count | Sum] = {"lines": Count("pk")}
    for name, (column, denominator) in COUNT_FIELDS_BY_FIGURE.items():
        both = Q(**{f"{field}__isnull": False for field in (column, denominator) if field})
        sums[f"n_{name}"] = Sum(column, filter=both)
        sums[f"with_{name}"] = Count("pk", filter=both)
        if denominator:
            sums[f"d_{name}"] = Sum(denominator, filter=both)
    rows = get_meetings_with_centre().filter(on__year=year.number).exclude(meetings=0)
    return list(rows.values("board", "board__organisation", "centre").annotate(**sums).order_by())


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
    return (
        f"Cette colonne manque pour {len(lacking)} RCP ({listed}), alors qu’il la faut pour "
        f"{MIN_COVERAGE * 100:.0f} % des séances : transmettez de nouveau cette activité, avec la colonne."
    )


def get_grouped_totals(
    year: ReportingYear, name: str, by: str = "centre", min_share: float = MIN_COVERAGE
) -> dict[int, int | Ratio]:
    """Return the known totals of a figure, by id of "centre" (3C), "board" or "board__organisation"."""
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
        name = DECLARED_FIGURES[code]
        counted = cast(dict[int, int], get_grouped_totals(year, name, min_share=0))
        field, _ = COUNT_FIELDS_BY_FIGURE[name]
        declared = get_whole_year_values(year.cached(get_recorded_lines)[key])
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


def count_fortnights(year: ReportingYear) -> dict[tuple[int, int | None], list[bool]]:
    """Say whether each expected fortnight was received, by (board id, id of its 3C at the time).

    Boards that never submitted are included, unless they were closed or suspended all year, or joined the
    directory later. For a year before the directory began, all its boards are expected.
    """
    deliveries = year.cached(_get_submitted_totals)
    counts: dict = {(row["board"], row["centre"]): [] for row in year.cached(_get_board_sums)}
    known = {board for board, _ in (*deliveries, *counts)}
    ends = {number: rules.last_day(number) for number in _fortnights(year)}
    boards = get_monitored_boards().select_related("organisation", "centre")
    histories = load_centre_histories(boards)
    has_directory = any(board.opened_on <= year.day for board in boards)
    for board in boards:
        if has_directory and board.opened_on > year.day and board.pk not in known:
            continue
        for number, end in ends.items():
            is_received = (board.pk, number) in deliveries
            if is_received or not board.is_paused(end):
                centre = get_centre_on(histories[board.pk], min(end, year.day))
                centre_id = centre.pk if centre else None
                counts.setdefault((board.pk, centre_id), []).append(is_received)
    return counts


def _describe_coverage(
    year: ReportingYear, keys: Collection[tuple[int, int | None]], returned_by: Collection[int] = ()
) -> Coverage:
    """Describe the fortnights received from some keys of `count_fortnights`."""
    counts = year.cached(count_fortnights)
    fortnights = []
    for board, centre in keys:
        is_declared = centre in returned_by
        fortnights += [(board, is_received or is_declared) for is_received in counts[board, centre]]
    received = sum(1 for _, is_received in fortnights if is_received)
    expected = len(fortnights)
    boards = {board for board, _ in keys}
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
    for board, centre in year.cached(count_fortnights):
        by_centre[centre].append((board, centre))
    return {centre: _describe_coverage(year, keys) for centre, keys in by_centre.items()}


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


def _build_gap_row(centre: int, gap: dict[str, int]) -> dict:
    """Return the gap of a 3C's declared totals in the shape of a row of `_get_board_sums`."""
    return {
        "board": NO_BOARD,
        "centre": centre,
        "lines": 0,
        "n_meetings": gap.get("meetings"),
        "n_cases": gap.get("cases"),
        "with_meetings": 1 if "meetings" in gap else 0,
        "with_cases": 1 if "cases" in gap else 0,
    }


def _break_down_activity(
    year: ReportingYear, get_name: Callable[[int, int | None], str]
) -> list[ActivityRow]:
    """Return the activity of each group of boards, the most cases first.

    Args:
        get_name: Gives the group of a board id, which may be NO_BOARD, and a 3C id.
    """
    groups = defaultdict(list)
    fortnights: dict[str, list[bool]] = defaultdict(list)
    declared = year.cached(get_declared_gaps)
    gap_rows = [_build_gap_row(centre, gap) for centre, gap in declared.items() if any(gap.values())]
    for row in [*year.cached(_get_board_sums), *gap_rows]:
        groups[get_name(row["board"], row["centre"])].append(row)
    for (board, centre), received in year.cached(count_fortnights).items():
        name = get_name(board, centre)
        is_declared = "cases" in declared.get(centre, ()) and get_name(NO_BOARD, centre) == name
        fortnights[name] += [is_declared or is_received for is_received in received]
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
    boards = TumorBoard.objects.filter(pk__in=[board for board, _ in year.cached(count_fortnights)])
    names = boards.annotate(site_count=Count("sites"), site=Min("sites__label")).values_list(
        "pk",
        Case(When(site_count=1, then="site"), default=models.Value("Plusieurs localisations")),
        Coalesce("organisation__department__name", models.Value("Non précisé")),
    )
    by_department = Counter(department for _, department in year.cached(_get_running_boards))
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
    declared = year.cached(get_declared_gaps)
    centre_ids = {centre for _, centre in year.cached(count_fortnights)}
    centres = Organisation.objects.filter(pk__in={*declared, *centre_ids})
    name_by_centre = dict(centres.values_list("pk", "display_name"))
    site_by_board = {NO_BOARD: DECLARED_GAP_LABEL}
    department_by_board = {NO_BOARD: DECLARED_GAP_LABEL}
    for board_id, site, department in names:
        site_by_board[board_id] = site
        department_by_board[board_id] = department
    activity = {
        "localisation": _break_down_activity(year, lambda board, _: site_by_board[board]),
        "département": _break_down_activity(year, lambda board, _: department_by_board[board]),
        "3C": _break_down_activity(year, lambda _, centre: name_by_centre.get(centre, "Sans 3C")),
    }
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


def _get_running_boards(year: ReportingYear) -> list[tuple[bool, str]]:
    """Return `uses_dcc` and the department of each board that is running on the last day counted.

    As in `count_fortnights`, a board that joined the directory later is included if it has counts that year.
    """
    counted = {row["board"] for row in year.cached(_get_board_sums)}
    counted |= {board for board, _ in year.cached(_get_submitted_totals)}
    listed = (
        TumorBoard.objects.validated()
        .running(year.day)
        .filter(Q(opened_on__lte=year.day) | Q(pk__in=counted))
    )
    department = Coalesce("organisation__department__name", models.Value("Non précisé"))
    rows = listed.values_list("uses_dcc", department, "opened_on")
    has_directory = any(opened_on <= year.day for _, _, opened_on in rows)
    if not has_directory:
        return []
    return [(uses_dcc, department_name) for uses_dcc, department_name, _ in rows]


def count_boards(year: ReportingYear) -> int | None:
    return len(year.cached(_get_running_boards)) or None


def get_computerised_ratio(year: ReportingYear) -> Ratio | None:
    """Return the share of the boards that use the DCC, or None for a past year.

    The directory keeps no history of this, so a past year has only its year-end snapshot.
    """
    boards = year.cached(_get_running_boards)
    if year.is_over:
        return None
    computerised = sum(1 for uses_dcc, _ in boards if uses_dcc)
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
