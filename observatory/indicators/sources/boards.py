"""Tumour board figures. Yearly totals come from meeting dates, never from sums of fortnights."""

from collections import Counter, defaultdict
from collections.abc import Callable, Collection
from decimal import Decimal
from typing import cast

from django.db import models
from django.db.models import Case, Count, Min, OuterRef, Q, QuerySet, Subquery, Sum, When
from django.db.models.functions import Coalesce
from django.utils.text import capfirst

from association.organisations.models import Organisation
from care.models import CentreAttachment, TumorBoard
from cms.core.dated import ends_after_q, today
from observatory.activity import rules
from observatory.activity.rules import MIN_COVERAGE, describe_same_boards
from observatory.configuration import ObservatorySettings
from observatory.indicators.models import Indicator, IndicatorValue
from observatory.indicators.rules import Coverage, Unit, Value, YearOnYearComparison, format_terms
from observatory.indicators.small_counts import MASKED_LABEL, get_suppressed_cells
from observatory.indicators.sources.year import ReportingYear
from observatory.uploads.models import FortnightTotal, MeetingCount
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
INCIDENCE_CODE = "cancers.incidence"


def get_meetings_with_centre() -> QuerySet[MeetingCount]:
    """Return the current counts, each with `centre`: the id of its board's 3C on the day of the meeting."""
    attachments = CentreAttachment.objects.filter(
        Q(facility=OuterRef("board__organisation")) | Q(facility=OuterRef("board__organisation__parent")),
        ends_after_q(OuterRef("on")),
        start_on__lte=OuterRef("on"),
    )
    centre = Coalesce(
        Subquery(attachments.order_by("-start_on").values("centre")[:1]),
        "board__centre",
        output_field=CentreAttachment._meta.pk,
    )
    return MeetingCount.objects.current().annotate(centre=centre)


def _get_board_sums(year: ReportingYear) -> list[dict]:
    """Return a year's sums, grouped by board and by the 3C that it belonged to on the day of the meeting."""
    sums = {"lines": Count("pk")}
    for name, (column, denominator) in COUNT_FIELDS_BY_FIGURE.items():
        both = Q(**{f"{field}__isnull": False for field in (column, denominator) if field})
        sums |= {f"n_{name}": Sum(column, filter=both), f"with_{name}": Count("pk", filter=both)}
        sums |= {f"d_{name}": Sum(denominator, filter=both)} if denominator else {}
    rows = get_meetings_with_centre().filter(on__year=year.number).exclude(meetings=0)
    return list(rows.values("board", "board__organisation", "centre").annotate(**sums).order_by())


def _compute_total(rows: list[dict], name: str) -> int | tuple[int, int] | None:
    """Return a sum, or None if over a tenth of the meetings lack it. A ratio skips those meetings."""
    known = sum(row[f"with_{name}"] for row in rows)
    total = sum(row[f"n_{name}"] or 0 for row in rows)
    if COUNT_FIELDS_BY_FIGURE[name][1]:
        return (total, sum(row[f"d_{name}"] or 0 for row in rows)) if known else None
    return total if known and known >= MIN_COVERAGE * sum(row["lines"] for row in rows) else None


def make_region_reader(name: str) -> Callable[[ReportingYear], int | tuple[int, int] | None]:
    return lambda year: _compute_total(year.cached(_get_board_sums), name)


def get_grouped_totals(
    year: ReportingYear, name: str, by: str = "centre"
) -> dict[int, int | tuple[int, int]]:
    """Return the known totals of a figure, by id of "centre" (3C), "board" or "board__organisation"."""
    groups = defaultdict(list)
    for row in year.cached(_get_board_sums):
        groups[row[by]].append(row)
    return {
        key: total
        for key, rows in groups.items()
        if key and (total := _compute_total(rows, name)) is not None
    }


def make_centre_reader(name: str) -> Callable[[ReportingYear], dict[int, int | tuple[int, int]]]:
    return lambda year: get_grouped_totals(year, name)


def _fortnights(year: ReportingYear) -> range:
    """Return the fortnights that have a day in the year and are over."""
    numbers = rules.get_overlapping_fortnights(*year.period)
    return range(numbers[0], min(numbers[-1], rules.get_last_ended_fortnight(today())) + 1)


def _get_submitted_totals(year: ReportingYear) -> dict[int, dict[int, tuple]]:
    """Map each board id, then each fortnight it submitted, to its totals."""
    rows = FortnightTotal.objects.delivered().filter(fortnight__in=_fortnights(year))
    deliveries = defaultdict(dict)
    for row in rows.values_list("board", "fortnight", *Counts._fields, named=True):
        deliveries[row.board][row.fortnight] = row
    return dict(deliveries)


def _settled_until(year: ReportingYear) -> int:
    return rules.get_last_ended_fortnight(today(), ObservatorySettings.current().settling_days + 1)


def count_fortnights(year: ReportingYear) -> dict[TumorBoard, tuple[int, int]]:
    """Map each board to the numbers of fortnights that it submitted and that were expected of it.

    Boards that never submitted are included, unless they were closed or suspended all year, or joined the
    directory later. For a year before the directory began, all its boards are expected.
    """
    deliveries, counted = (
        year.cached(_get_submitted_totals),
        {row["board"] for row in year.cached(_get_board_sums)},
    )
    ends = {number: rules.last_day(number) for number in _fortnights(year)}
    counts = {}
    boards = TumorBoard.objects.validated().select_related("organisation")
    has_directory = any(board.opened_on <= year.day for board in boards)
    for board in boards:
        if (
            has_directory
            and board.opened_on > year.day
            and not (board.pk in deliveries or board.pk in counted)
        ):
            continue
        delivered = deliveries.get(board.pk, {})
        expected = sum(number in delivered or not board.is_paused(end) for number, end in ends.items())
        if expected or board.pk in counted or not board.is_paused(year.day):
            counts[board] = len(delivered), expected
    return counts


def _describe_coverage(
    year: ReportingYear, boards: Collection[TumorBoard], returned_by: Collection[int] = ()
) -> Coverage:
    counts = year.cached(count_fortnights)
    known = {row["board"] for row in year.cached(_get_board_sums)} | year.cached(_get_submitted_totals).keys()
    returned = {board for board in boards if board.centre_id in returned_by}
    counted = {board for board in boards if board.pk in known} - returned
    delivered, expected = (sum(counts[board][rank] for board in counted) for rank in (0, 1))
    covered = counted | returned
    text = share = f"{len(covered)} RCP sur {len(boards)}"
    if returned:
        text += f", dont {len(returned)} d’après le total annuel de leur 3C"
    if delivered < expected:
        text += f", quinzaines transmises : {format_terms(Value(delivered, expected), Unit.PERCENT)}"
    has_gaps = delivered < expected or rules.get_fortnight(year.day) > year.cached(_settled_until)
    if len(covered) < len(boards):
        return Coverage(text, share, has_gaps, frozenset(covered))
    is_whole_year = year.is_over and delivered == expected
    return Coverage(text, "" if is_whole_year else f"{share}, année incomplète", has_gaps)


def get_coverage(year: ReportingYear, returned_by: Collection[int] = ()) -> Coverage:
    """Say how many boards of the directory a total covers.

    Args:
        returned_by: The 3Cs whose own yearly total replaces the counts of their boards.
    """
    return _describe_coverage(year, year.cached(count_fortnights), returned_by)


def get_coverage_by_centre(year: ReportingYear) -> dict[int, Coverage]:
    """Say, for each 3C, how many of its boards its total covers."""
    by_key, by_centre = {board.pk: board for board in year.cached(count_fortnights)}, defaultdict(set)
    for board in by_key.values():
        by_centre[board.centre_id].add(board)
    for row in year.cached(_get_board_sums):
        by_centre[row["centre"]].add(by_key[row["board"]])
    return {centre: _describe_coverage(year, boards) for centre, boards in by_centre.items()}


def compare_fortnights(
    name: str, year: ReportingYear, previous: ReportingYear
) -> YearOnYearComparison | None:
    """Compare the fortnights that a board delivered both in a year and 364 days earlier.

    Provisional fortnights are left out, because their late entries are still missing, and so are those that
    straddle two years.
    """
    columns, settled_until = (
        [column for column in COUNT_FIELDS_BY_FIGURE[name] if column],
        year.cached(_settled_until),
    )
    numbers = {
        number
        for number in _fortnights(year)
        if number <= settled_until and rules.first_day(number).year == rules.last_day(number).year
    }
    earlier = previous.cached(_get_submitted_totals)
    pairs = [
        (row, before)
        for board, rows in year.cached(_get_submitted_totals).items()
        for number, row in rows.items()
        if number in numbers
        and (before := earlier.get(board, {}).get(number - rules.FORTNIGHTS_PER_YEAR))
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


def _break_down_activity(
    year: ReportingYear, name_by_board: dict[int, str], name_by_centre: dict[int, str]
) -> list[tuple]:
    """Return (name, boards counted, meetings, cases) for each group of boards, the most cases first.

    Args:
        name_by_centre: If not empty, meetings are grouped by the 3C of their day instead.
    """
    groups, members = defaultdict(list), set(name_by_board.items())
    for row in year.cached(_get_board_sums):
        name = name_by_centre.get(row["centre"], name_by_board[row["board"]])
        groups[name].append(row)
        members.add((row["board"], name))
    cases = {name: cast(int | None, _compute_total(rows, "cases")) for name, rows in groups.items()}
    hidden = get_suppressed_cells({name: count for name, count in cases.items() if count})
    listed = Counter(name for _, name in members)
    return [
        (
            name,
            f"{len({row['board'] for row in groups[name]})} sur {listed[name]}",
            _compute_total(groups[name], "meetings"),
            MASKED_LABEL if name in hidden else cases.get(name),
        )
        for name in sorted(listed, key=lambda name: (name in hidden, -(cases.get(name) or 0), name))
    ]


def get_board_tables(year: ReportingYear) -> list[tuple]:
    """Return the map of the boards, and their activity by cancer site, department and 3C."""
    boards = TumorBoard.objects.filter(pk__in=[board.pk for board in year.cached(count_fortnights)])
    names = boards.annotate(site_count=Count("sites"), site=Min("sites__label")).values_list(
        "pk",
        Case(When(site_count=1, then="site"), default=models.Value("Plusieurs localisations")),
        Coalesce("organisation__department__name", models.Value("Non précisé")),
        Coalesce("centre__display_name", models.Value("Sans 3C")),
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
    note = f"D’après l’activité transmise par séance, hors totaux annuels des 3C : {get_coverage(year).text}."
    centres = Organisation.objects.filter(pk__in={row["centre"] for row in year.cached(_get_board_sums)})
    name_by_centre = dict(centres.values_list("pk", "display_name"))
    activity = {
        heading: _break_down_activity(
            year, {row[0]: row[column] for row in names}, name_by_centre if heading == "3C" else {}
        )
        for column, heading in enumerate(("localisation", "département", "3C"), start=1)
    }
    bars = [
        (f"{site} ({counted.replace('sur', 'RCP sur')})", cases)
        for site, counted, _, cases in activity["localisation"]
        if isinstance(cases, int)
    ]
    omitted = " ; ".join(site for site, *_, cases in activity["localisation"] if not isinstance(cases, int))
    bars_note = f"{note} Hors graphique (nombre inconnu ou masqué) : {omitted}." if omitted else note
    return [
        *tables,
        ("Dossiers présentés, par localisation", ["Localisation", "Dossiers"], bars, "bars", bars_note),
        *(
            (
                f"Activité des RCP par {heading}",
                [capfirst(heading), "RCP comptées", "Séances", "Dossiers"],
                rows,
                "table",
                note,
            )
            for heading, rows in activity.items()
        ),
    ]


def _get_running_boards(year: ReportingYear) -> list[tuple[bool, str]]:
    """Return `uses_dcc` and the department of each board that is running on the last day counted.

    As in `count_fortnights`, a board that joined the directory later is included if it has counts that year.
    """
    counted = {row["board"] for row in year.cached(_get_board_sums)} | year.cached(
        _get_submitted_totals
    ).keys()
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
    counts = year.cached(count_fortnights).values()
    delivered, expected = (sum(count[rank] for count in counts) for rank in (0, 1))
    if not year.is_over or delivered < MIN_COVERAGE * expected:
        return None
    incidence = IndicatorValue.objects.current().filter(
        indicator__code=INCIDENCE_CODE, year=year.number, organisation=None, quarter=0
    )
    new, estimated = (
        _compute_total(year.cached(_get_board_sums), "new"),
        incidence.values_list("numerator", flat=True).first(),
    )
    return (new, estimated) if new is not None and estimated else None
