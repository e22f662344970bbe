"""Tumour board figures. Yearly totals come from meeting dates, never from sums of fortnights."""

from collections import Counter, defaultdict
from collections.abc import Callable, Collection
from decimal import Decimal
from typing import Any, cast

from django.db import models
from django.db.models import Case, Count, Min, Q, Sum, When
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
from observatory.indicators.sources.year import ReportingYear, get_recorded_lines
from observatory.uploads.models import FortnightTotal
from observatory.uploads.rules.counts import Counts

#: Maps the name of a figure to its MeetingCount field and, for a ratio, the field of its denominator.
COUNT_FIELDS_BY_FIGURE = {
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


def _get_board_sums(year: ReportingYear) -> list[dict]:
    """Return a year's sums, grouped by board and by the 3C that it belonged to on the day of the meeting."""
    sums = {"lines": Count("pk")}
    for name, (column, denominator) in COUNT_FIELDS_BY_FIGURE.items():
        both = Q(**{f"{field}__isnull": False for field in (column, denominator) if field})
        sums |= {f"n_{name}": Sum(column, filter=both), f"with_{name}": Count("pk", filter=both)}
        sums |= {f"d_{name}": Sum(denominator, filter=both)} if denominator else {}
    rows = get_meetings_with_centre().filter(on__year=year.number).exclude(meetings=0)
    return list(rows.values("board", "board__organisation", "centre").annotate(**sums).order_by())


def _compute_total(
    rows: list[dict], name: str, min_share: float = MIN_COVERAGE
) -> int | tuple[int, int] | None:
    """Return a sum, or None if under `min_share` of the meetings have it. A ratio skips the others."""
    known = sum(row[f"with_{name}"] for row in rows)
    total = sum(row[f"n_{name}"] or 0 for row in rows)
    if COUNT_FIELDS_BY_FIGURE[name][1]:
        return (total, sum(row[f"d_{name}"] or 0 for row in rows)) if known else None
    return total if known and known >= min_share * sum(row["lines"] for row in rows) else None


def make_region_reader(name: str) -> Callable[[ReportingYear], int | tuple[int, int] | None]:
    return lambda year: _compute_total(year.cached(_get_board_sums), name)


def get_grouped_totals(
    year: ReportingYear, name: str, by: str = "centre", min_share: float = MIN_COVERAGE
) -> dict[int, int | tuple[int, int]]:
    """Return the known totals of a figure, by id of "centre" (3C), "board" or "board__organisation"."""
    groups = defaultdict(list)
    for row in year.cached(_get_board_sums):
        groups[row[by]].append(row)
    return {
        key: total
        for key, rows in groups.items()
        if key and (total := _compute_total(rows, name, min_share)) is not None
    }


def get_declared_gaps(year: ReportingYear) -> dict[int, dict[str, int]]:
    """Return what each 3C's declared yearly totals add to its meetings, by 3C id and MeetingCount field.

    The yearly figures include these gaps, which may be negative. So must whatever breaks them down.
    """
    gaps: dict[int, dict[str, int]] = defaultdict(dict)
    for key, code in Indicator.objects.filter(code__in=DECLARED_FIGURES).values_list("pk", "code"):
        name = DECLARED_FIGURES[code]
        counted = cast(dict[int, int], get_grouped_totals(year, name, min_share=0))
        for centre, value in get_whole_year_values(year.cached(get_recorded_lines)[key]).items():
            gaps[centre][cast(str, COUNT_FIELDS_BY_FIGURE[name][0])] = int(value.numerator) - counted.get(
                centre, 0
            )
    return dict(gaps)


def _fortnights(year: ReportingYear) -> range:
    """Return the fortnights that have a day in the year and are over."""
    numbers = rules.get_overlapping_fortnights(*year.period)
    return range(numbers[0], min(numbers[-1], rules.get_last_ended_fortnight(today())) + 1)


def _get_submitted_totals(year: ReportingYear) -> dict[tuple[int, int], Any]:
    """Return the totals that were submitted in full, by (board id, fortnight)."""
    rows = FortnightTotal.objects.delivered().filter(fortnight__in=_fortnights(year))
    return {
        (row.board, row.fortnight): row
        for row in rows.values_list("board", "fortnight", *Counts._fields, named=True)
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
    boards = TumorBoard.objects.validated().select_related("organisation", "centre")
    histories = load_centre_histories(boards)
    has_directory = any(board.opened_on <= year.day for board in boards)
    for board in boards:
        if has_directory and board.opened_on > year.day and board.pk not in known:
            continue
        for number, end in ends.items():
            if (is_received := (board.pk, number) in deliveries) or not board.is_paused(end):
                centre = get_centre_on(histories[board.pk], min(end, year.day))
                counts.setdefault((board.pk, centre and centre.pk), []).append(is_received)
    return counts


def _describe_coverage(
    year: ReportingYear, keys: Collection[tuple[int, int | None]], returned_by: Collection[int] = ()
) -> Coverage:
    """Describe the fortnights received from some keys of `count_fortnights`."""
    counts = year.cached(count_fortnights)
    fortnights = [
        (key[0], is_received or key[1] in returned_by) for key in keys for is_received in counts[key]
    ]
    received = sum(is_received for _, is_received in fortnights)
    expected = len(fortnights)
    boards = {board for board, _ in keys}
    covered = {board for board, is_received in fortnights if is_received}
    share = rules.format_coverage(received, expected)
    text = (
        f"Quinzaines reçues : {format_thousands(received)} sur {format_thousands(expected)} "
        f"({share}), pour {len(boards)} RCP"
        + (f", dont {len(boards - covered)} sans aucun envoi" if boards - covered else "")
    ) + (f", total annuel de {len(returned_by)} 3C compris" if returned_by else "")
    has_gaps = any(
        board in covered and not is_received for board, is_received in fortnights
    ) or rules.get_fortnight(year.day) > year.cached(_settled_until)
    limit = (
        f"{share} des quinzaines reçues"
        if received < expected
        else ""
        if year.is_over
        else "année incomplète"
    )
    return Coverage(text, limit, has_gaps or not covered, frozenset(() if covered == boards else covered))


def get_coverage(year: ReportingYear, returned_by: Collection[int] = ()) -> Coverage:
    """Say how many of the fortnights expected from the boards of the directory a total covers.

    Args:
        returned_by: The 3Cs whose own yearly total replaces the counts of their boards.
    """
    return _describe_coverage(year, year.cached(count_fortnights), returned_by)


def get_coverage_by_centre(year: ReportingYear) -> dict[int | None, Coverage]:
    """Say, for each 3C, how many fortnights of the boards that it had at the time its total covers."""
    by_centre = defaultdict(list)
    for key in year.cached(count_fortnights):
        by_centre[key[1]].append(key)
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
    pairs = [
        (row, before)
        for (board, number), row in year.cached(_get_submitted_totals).items()
        if number in numbers
        and (before := earlier.get((board, number - rules.FORTNIGHTS_PER_YEAR)))
        and all(None not in (getattr(row, column), getattr(before, column)) for column in columns)
    ]
    if not pairs:
        return None
    sides = list(zip(*pairs, strict=True))
    totals = [
        Value(*(Decimal(sum(getattr(row, column) for row in rows)) for column in columns)) for rows in sides
    ]
    matched = {row.fortnight for row in sides[0]}
    period = rules.format_period(rules.first_day(min(matched)), rules.last_day(max(matched)))
    same_boards = describe_same_boards(len({row.board for row in sides[0]}))
    return YearOnYearComparison(*totals, f"{same_boards} et les mêmes quinzaines, {period}")


def _break_down_activity(year: ReportingYear, get_name: Callable[[int, int | None], str]) -> list[tuple]:
    """Return (name, coverage, meetings, cases) for each group of boards, the most cases first.

    Args:
        get_name: Gives the group of a board id and a 3C id. The board is 0 for the gap of a declared total.
    """
    groups = defaultdict(list)
    fortnights: dict[str, list[bool]] = defaultdict(list)
    declared = year.cached(get_declared_gaps)
    gap_rows = [
        {"board": 0, "centre": centre, "lines": 0}
        | {f"n_{name}": gap.get(name) for name in ("meetings", "cases")}
        | {f"with_{name}": name in gap for name in ("meetings", "cases")}
        for centre, gap in declared.items()
        if any(gap.values())
    ]
    for row in [*year.cached(_get_board_sums), *gap_rows]:
        groups[get_name(row["board"], row["centre"])].append(row)
    for (board, centre), received in year.cached(count_fortnights).items():
        is_declared = "cases" in declared.get(centre, ()) and get_name(0, centre) == get_name(board, centre)
        fortnights[get_name(board, centre)] += [is_declared or is_received for is_received in received]
    cases = {
        name: cast(int | None, _compute_total(groups[name], "cases", 0)) for name in {*fortnights, *groups}
    }
    hidden = get_suppressed_cells({name: abs(count) for name, count in cases.items() if count})
    return [
        (
            name,
            rules.format_coverage(sum(fortnights[name]), len(fortnights[name])),
            _compute_total(groups[name], "meetings", 0),
            MASKED_LABEL if name in hidden else cases[name],
        )
        for name in sorted(
            cases, key=lambda name: (name == DECLARED_GAP_LABEL, name in hidden, -(cases[name] or 0), name)
        )
    ]


def get_board_tables(year: ReportingYear) -> list[tuple]:
    """Return the map of the boards, and their activity by cancer site, department and 3C."""
    boards = TumorBoard.objects.filter(pk__in=[board for board, _ in year.cached(count_fortnights)])
    names = boards.annotate(site_count=Count("sites"), site=Min("sites__label")).values_list(
        "pk",
        Case(When(site_count=1, then="site"), default=models.Value("Plusieurs localisations")),
        Coalesce("organisation__department__name", models.Value("Non précisé")),
    )
    by_department = Counter(department for _, department in year.cached(_get_running_boards))
    tables: list[tuple] = [
        ("RCP de l’annuaire, par département", ["Département", "RCP"], by_department.most_common(), "map")
    ]
    if (
        not year.cached(_get_board_sums)
        or Indicator.objects.filter(code="rcp.dossiers", public=False).exists()
    ):
        return tables
    declared = year.cached(get_declared_gaps)
    centres = Organisation.objects.filter(
        pk__in={*declared, *(key[1] for key in year.cached(count_fortnights))}
    )
    name_by_centre = dict(centres.values_list("pk", "display_name"))
    name_by_board = {0: [DECLARED_GAP_LABEL] * 2} | {row[0]: list(row[1:]) for row in names}
    activity = {
        "localisation": _break_down_activity(year, lambda board, _: name_by_board[board][0]),
        "département": _break_down_activity(year, lambda board, _: name_by_board[board][1]),
        "3C": _break_down_activity(year, lambda _, centre: name_by_centre.get(centre, "Sans 3C")),
    }
    drawn = [
        row for row in activity["localisation"] if isinstance(row[-1], int) and row[0] != DECLARED_GAP_LABEL
    ]
    bars = [(f"{site} (couverture : {coverage})", cases) for site, coverage, _, cases in drawn]
    omitted = " ; ".join(row[0] for row in activity["localisation"] if row not in drawn)
    bars_note = f"Hors graphique : {omitted}." if omitted else ""
    return [
        *tables,
        ("Dossiers présentés, par localisation", ["Localisation", "Dossiers"], bars, "bars", bars_note),
        *(
            (
                f"Activité des RCP par {heading}",
                [capfirst(heading), "Quinzaines reçues", "Séances", "Dossiers"],
                rows,
            )
            for heading, rows in activity.items()
        ),
    ]


def _get_running_boards(year: ReportingYear) -> list[tuple[bool, str]]:
    """Return `uses_dcc` and the department of each board that is running on the last day counted.

    As in `count_fortnights`, a board that joined the directory later is included if it has counts that year.
    """
    counted = {row["board"] for row in year.cached(_get_board_sums)} | {
        board for board, _ in year.cached(_get_submitted_totals)
    }
    listed = (
        TumorBoard.objects.validated()
        .running(year.day)
        .filter(Q(opened_on__lte=year.day) | Q(pk__in=counted))
    )
    department = Coalesce("organisation__department__name", models.Value("Non précisé"))
    rows = listed.values_list("uses_dcc", department, "opened_on")
    return [row[:2] for row in rows] if any(row[2] <= year.day for row in rows) else []


def count_boards(year: ReportingYear) -> int | None:
    return len(year.cached(_get_running_boards)) or None


def get_computerised_ratio(year: ReportingYear) -> tuple[int, int] | None:
    """Return (boards that use the DCC, all boards), or None for a past year.

    The directory keeps no history of this, so a past year has only its year-end snapshot.
    """
    boards = year.cached(_get_running_boards)
    return None if year.is_over else (sum(uses_dcc for uses_dcc, _ in boards), len(boards))


def get_exhaustiveness_ratio(year: ReportingYear) -> tuple[int, Decimal] | None:
    """Return (new patients, regional incidence) for a past year with nearly all fortnights submitted."""
    new = _compute_total(year.cached(_get_board_sums), "new")
    if not year.is_over or new is None:
        return None
    fortnights = [
        is_received for received in year.cached(count_fortnights).values() for is_received in received
    ]
    incidence = IndicatorValue.objects.current().filter(
        indicator__code=INCIDENCE_CODE, year=year.number, organisation=None, quarter=0
    )
    estimated = incidence.values_list("numerator", flat=True).first()
    return (new, estimated) if estimated and sum(fortnights) >= MIN_COVERAGE * len(fortnights) else None
