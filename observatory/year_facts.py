"""What the yearly statement of a member tells of its tumour boards, beside the regional median.

The statement leaves the network, so it follows the rules of publication: small counts of cases are masked,
and the median needs a public indicator, a whole year and enough facilities.
"""

from __future__ import annotations

from collections.abc import Collection
from decimal import Decimal
from typing import NamedTuple

from association.involvements.year import Chapter, Year, YearFacts
from observatory.indicators import rules
from observatory.indicators.models import Indicator
from observatory.indicators.rules import Unit, Value
from observatory.indicators.small_counts import MASKED_LABEL, MIN_PUBLISHED_PATIENTS, is_too_small_to_publish
from observatory.indicators.sources.boards import FacilityActivity, get_facility_activity
from observatory.indicators.sources.results import Ratio
from observatory.indicators.sources.year import ReportingYear
from observatory.models import Submission
from observatory.uploads.directory import get_monitored_boards

OWN_COLUMN = "L’organisation"
MEDIAN_COLUMN = "Médiane régionale"
COVERAGE_COLUMN = "Quinzaines de RCP reçues (%)"


class Figure(NamedTuple):
    """A row of the table. Its `name` is a key of COUNT_FIELDS_BY_FIGURE."""

    name: str
    indicator_code: str
    label: str
    unit: Unit
    counts_cases: bool = False
    is_in_grid: bool = True


FIGURES = (
    Figure("meetings", "rcp.seances", "Séances de RCP", Unit.COUNT),
    Figure("cases", "rcp.dossiers", "Dossiers présentés", Unit.COUNT, counts_cases=True),
    Figure(
        "a_meeting", "rcp.par_seance", "Dossiers par séance", Unit.MEAN, counts_cases=True, is_in_grid=False
    ),
    Figure("quorum", "rcp.quorum", "Séances avec quorum", Unit.PERCENT),
)


def get_board_facts(year: Year) -> dict[int, YearFacts]:
    """Return the facts of the members that organised a board in the year, themselves or at their sites."""
    boards = get_monitored_boards()
    is_organiser = boards.filter(organisation__in=year.owners).exists()
    if not (is_organiser or boards.filter(former_values__organisation__in=year.owners).exists()):
        return {}
    reporting = ReportingYear(year.number)
    by_member = get_facility_activity(reporting, lambda facility: year.owners.get(facility.pk, ()))
    by_entity = get_facility_activity(reporting, lambda facility: [facility.parent_id or facility.pk])
    complete = [activity for activity in by_entity.values() if not activity.coverage.limit]
    unpublished = set(Indicator.objects.filter(public=False).values_list("code", flat=True))
    medians = {
        figure: _describe_median(figure, complete)
        for figure in FIGURES
        if year.is_over and figure.indicator_code not in unpublished
    }
    return {member: _tell_activity(activity, medians, year) for member, activity in by_member.items()}


def _get_value(activity: FacilityActivity, figure: Figure) -> Value | None:
    total = activity.totals[figure.name]
    if isinstance(total, Ratio):
        return Value(Decimal(total.numerator), Decimal(total.denominator)) if total.denominator else None
    return None if total is None else Value(Decimal(total))


def _is_masked(figure: Figure, value: Value) -> bool:
    return figure.counts_cases and is_too_small_to_publish(value.numerator)


def _describe_median(figure: Figure, peers: Collection[FacilityActivity]) -> str:
    values = filter(None, (_get_value(peer, figure) for peer in peers))
    numbers = [number for value in values if (number := value.number(figure.unit)) is not None]
    median = rules.anonymous_median(numbers)
    if median is None:
        return f"non calculée (moins de {rules.MIN_MEDIAN_VALUES} établissements)"
    if figure.unit == Unit.COUNT and _is_masked(figure, Value(median)):
        return MASKED_LABEL
    return f"{rules.format_indicator_value(median, figure.unit)} (sur {len(numbers)} établissements)"


def _describe_value(figure: Figure, value: Value | None) -> str:
    if value is None:
        return "inconnu"
    if _is_masked(figure, value):
        return MASKED_LABEL
    text = rules.format_value(value, figure.unit)
    terms = rules.format_terms(value, figure.unit)
    return f"{text} ({terms})" if terms and terms != text else text


def _get_grid_cell(figure: Figure, value: Value | None) -> int | str | None:
    if value is None:
        return None
    if _is_masked(figure, value):
        return MASKED_LABEL
    return round(value.number(figure.unit) or 0)


def _tell_activity(activity: FacilityActivity, medians: dict[Figure, str], year: Year) -> YearFacts:
    facts = YearFacts(Chapter.BOARDS, row_heading="Indicateur")
    values = {figure: _get_value(activity, figure) for figure in FIGURES}
    if activity.expected:
        facts.sentences.append(f"{activity.coverage.text}.")
    for figure, value in values.items():
        if figure.is_in_grid:
            column = f"{figure.label} (%)" if figure.unit == Unit.PERCENT else figure.label
            facts.figures[column] = _get_grid_cell(figure, value)
    facts.figures[COVERAGE_COLUMN] = (
        100 * activity.received // activity.expected if activity.expected else None
    )
    if activity.received < activity.expected:
        facts.next_steps.append("Compléter la transmission de l’activité des RCP, avec son 3C.")
    if not any(values.values()):
        facts.sentences.append("Le réseau ne connaît pas encore l’activité de ses RCP sur cette période.")
        return facts
    for figure, value in values.items():
        facts.rows[figure.label] = {OWN_COLUMN: _describe_value(figure, value)}
        if figure in medians:
            # A total over a part of the year cannot be set beside totals over all of it.
            is_partial = figure.unit == Unit.COUNT and activity.coverage.limit
            facts.rows[figure.label][MEDIAN_COLUMN] = rules.NOT_COMPARABLE if is_partial else medians[figure]
    facts.coverage = _describe_method(facts, has_medians=bool(medians), year=year)
    return facts


def _describe_method(facts: YearFacts, has_medians: bool, year: Year) -> list[str]:
    sentences = ["D’après les séances transmises au réseau, pour les RCP que l’organisation tient."]
    cells = [cell for row in facts.rows.values() for cell in row.values()]
    if has_medians:
        sentences.append("La médiane est celle des entités juridiques qui ont transmis toute l’année.")
    elif not year.is_over:
        sentences.append("La médiane régionale sera calculée une fois l’année terminée.")
    if rules.NOT_COMPARABLE in cells:
        sentences.append("Un total qui ne couvre pas toute l’année ne lui est pas comparé.")
    if MASKED_LABEL in cells:
        sentences.append(f"Un nombre de dossiers inférieur à {MIN_PUBLISHED_PATIENTS} est masqué.")
    return sentences


def get_submission_steps(year: Year) -> dict[int, YearFacts]:
    pending = Submission.objects.pending().filter(organisation__in=year.owners).select_related("collection")
    facts = {}
    for member, submissions in year.group(pending.order_by("collection"), "organisation_id").items():
        collections = dict.fromkeys(submission.collection for submission in submissions)
        steps = [f"Transmettre ses données pour « {collection} »." for collection in collections]
        facts[member] = YearFacts(Chapter.BOARDS, next_steps=steps)
    return facts
