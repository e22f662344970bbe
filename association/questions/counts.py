"""« Compter par »: the answer of a list by the values of a field, beside a year earlier, or year by year.

Each figure is counted on the queryset of a list, and links to that list with one more condition.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from functools import cached_property
from typing import TYPE_CHECKING, Any

from dateutil.relativedelta import relativedelta
from django.db.models import QuerySet, Value

from association.involvements.asking import EVER, QuestionError
from association.involvements.qualifiers import Choices, Records, Selection
from association.questions import earlier
from association.questions.answers import Answerer, unite
from association.questions.criteria import Field
from association.questions.question import Condition, Group, dump_question, load_question
from association.questions.sentences import describe_question
from cms.backoffice.bars import BarPart, SummaryBar
from cms.backoffice.display import Tone
from cms.core.cleaners import fold_text
from cms.core.french import format_count, format_list, french_date

if TYPE_CHECKING:
    from association.questions.count_views import CountingView

BY_YEAR = "year"
YEAR_LABEL = "Année"
SHOWN_YEARS = 5
NO_HISTORY = "Rien dans cette question n’est daté : le passé n’est pas connu."
NO_RECORD = "Aucune fiche n’était connue à cette date."


@dataclass(frozen=True)
class Figure:
    """A number of records, or None if it is unknown, and the address of their list."""

    number: int | None = None
    url: str = ""


@dataclass
class Row:
    label: str
    figures: list[Figure]
    bar: SummaryBar | None = None


@dataclass
class CountTable:
    """A count, as the screen shows it.

    Attributes:
        headings: One for each figure of a row.
        notes: The French sentences that say how to read it.
    """

    dimension: str
    headings: list[str]
    rows: list[Row]
    total: Row | None = None
    notes: list[str] = field(default_factory=list)

    def __post_init__(self) -> None:
        """Draw each row on one scale. A line marks its second figure."""
        scale = max((figure.number or 0 for row in self.rows for figure in row.figures), default=0)
        for row in self.rows:
            number, *others = (figure.number or 0 for figure in row.figures)
            parts = [BarPart("", "", number), BarPart("", "", scale - number, tone=Tone.NEUTRAL)]
            row.bar = SummaryBar(row.label, parts, threshold=sum(others))

    @property
    def rows_with_total(self) -> list[Row]:
        return [*self.rows, self.total] if self.total else self.rows


def get_dimensions(answerer: Answerer) -> dict[str, str]:
    """Return the label of all that the user may count by, by code."""
    fields = {criterion.code: criterion.label for criterion in answerer.criteria if _is_dimension(criterion)}
    return {BY_YEAR: YEAR_LABEL} | fields


def _is_dimension(criterion: object) -> bool:
    return isinstance(criterion, Field) and isinstance(criterion.qualifier, Selection)


def check_dimension(code: str, question: Group, answerer: Answerer) -> None:
    """Raise QuestionError if the user cannot count a question by this, or could not open the names."""
    if code == BY_YEAR:
        return
    criterion = answerer.criteria.get(code)
    if not _is_dimension(criterion):
        raise QuestionError(f"« {criterion.label} » n’a pas de valeurs à compter.")
    try:
        load_question(dump_question(_narrow(question, Condition(code))))
    except QuestionError as error:
        raise QuestionError("Compter ajoute une condition à la question : retirez-en d’abord une.") from error


def count(view: CountingView, code: str) -> CountTable:
    """Count the records of a list by a code that `check_dimension()` accepts."""
    return (
        _count_by_year(view) if code == BY_YEAR else _count_by_field(view, view.answerer.criteria.get(code))
    )


def _narrow(question: Group, condition: Condition) -> Group:
    return Group([question, condition] if question.is_any else [*question.parts, condition])


class Breakdown:
    """The records of a list on its own day, by the values of a field. It makes three or four queries."""

    def __init__(self, view: CountingView, dimension: Any) -> None:
        self.view = view
        self.code = dimension.code
        self.qualifier = dimension.qualifier
        self.asking = view.answerer.asking
        self.keys = set(view.select_keys().order_by())
        self.links = dimension.get_links(self.asking, EVER)
        keys_by_value = defaultdict(set)
        for key, value in unite([rows for link in self.links for rows in self.select_values(link)]):
            if key in self.keys:
                keys_by_value[str(value)].add(key)
        labels = self.qualifier.get_labels(list(keys_by_value), self.asking)
        self.keys_by_value = {value: keys for value, keys in keys_by_value.items() if value in labels}
        self.labels = {value: labels[value] for value in self.keys_by_value}
        self.other_keys = self.keys.difference(*self.keys_by_value.values())

    def select_values(self, link: Any) -> list[QuerySet[Any]]:
        """Return the querysets of the (record, value) pairs of some rows."""
        rows = link.rows.order_by()
        if isinstance(self.qualifier, (Choices, Records)):
            return [rows.values_list(link.path, self.qualifier.path)]
        return [
            self.qualifier.filter(rows, [value], self.asking).values_list(link.path, Value(value))
            for value, _ in self.qualifier.get_choices(self.asking)
        ]

    @cached_property
    def has_unlisted_values(self) -> bool:
        """Whether a record of no row has a value all the same, such as a choice that is no longer offered."""
        if not self.other_keys:
            return False
        valued = unite([link.select_keys().values_list("record_key") for link in self.links])
        return any(key in self.other_keys for (key,) in valued)

    @property
    def count_in_several_rows(self) -> int:
        seen: set[int] = set()
        repeated: set[int] = set()
        for keys in self.keys_by_value.values():
            repeated |= seen & keys
            seen |= keys
        return len(repeated)

    def get_figure(self, value: str) -> Figure:
        return self.build_figure(self.keys_by_value.get(value, set()), self.build_condition([value]))

    def get_other_figure(self) -> Figure:
        if self.other_keys == self.keys:
            return self.get_total()
        values = list(self.labels) if self.has_unlisted_values else []
        return self.build_figure(self.other_keys, replace(self.build_condition(values), is_negated=True))

    def get_total(self) -> Figure:
        return Figure(len(self.keys), self.view.build_names_url(self.view.question))

    def build_condition(self, values: Sequence[str]) -> Condition:
        return Condition(self.code, {self.qualifier.code: values} if values else {})

    def build_figure(self, keys: set[int], condition: Condition) -> Figure:
        return Figure(len(keys), self.view.build_names_url(_narrow(self.view.question, condition)))


def _count_by_field(view: CountingView, dimension: Any) -> CountTable:
    day = view.answerer.asking.day
    day_before = day - relativedelta(years=1)
    now = Breakdown(view, dimension)
    known = [now]
    notes = []
    try:
        past_view = view.ask(earlier.move_back(view.question, view.answerer, 1), day_before)
        condition = now.build_condition(list(now.labels)[:1])
        if not earlier.has_history(condition, view.answerer, past_view.answerer):
            _check_history(view, past_view)
        then = Breakdown(past_view, dimension)
        _check_records(past_view, len(then.keys))
    except QuestionError as error:
        notes.append(f"Au {french_date(day_before)}, le nombre est inconnu. {error}")
    else:
        known.append(then)
        sentence = describe_question(past_view.question, past_view.answerer)
        notes.append(f"Un an plus tôt, au {french_date(day_before)}, marqué d’un trait : {sentence}.")
        notes += _describe_history(_narrow(view.question, condition), view, past_view)
    unknown = [Figure()] * (2 - len(known))
    labels = {value: label for breakdown in known for value, label in breakdown.labels.items()}
    rows = [
        Row(label, [breakdown.get_figure(value) for breakdown in known] + unknown)
        for value, label in labels.items()
    ]
    rows.sort(key=lambda row: (-(row.figures[0].number or 0), fold_text(row.label)))
    if any(breakdown.other_keys for breakdown in known):
        has_unlisted = any(breakdown.has_unlisted_values for breakdown in known)
        label = "Autre ou non renseigné" if has_unlisted else "Non renseigné"
        rows.append(Row(label, [breakdown.get_other_figure() for breakdown in known] + unknown))
    total = Row("Total", [breakdown.get_total() for breakdown in known] + unknown)
    headings = [f"Au {day:%d/%m/%Y}", "Un an plus tôt"]
    return CountTable(dimension.label, headings, rows, total, _describe_repeats(known) + notes)


def _count_by_year(view: CountingView) -> CountTable:
    day = view.answerer.asking.day
    rows = []
    notes = [
        "Chaque ligne pose la question au 31 décembre de son année, et la dernière au jour indiqué. "
        "Ce qui est demandé « en cours » est lu ce jour-là. Toute autre période devient l’année civile."
    ]
    for years in reversed(range(SHOWN_YEARS)):
        year_end = date(day.year - years, 12, 31)
        last_day = min(year_end, day)
        label = str(year_end.year) if last_day == year_end else f"{day.year}, au {french_date(day, 'j F')}"
        question = earlier.limit_to_year(
            earlier.move_back(view.question, view.answerer, years), view.answerer, last_day
        )
        try:
            year_view = view.ask(question, last_day)
            if years:
                _check_history(view, year_view)
            number = year_view.select_keys().count()
            _check_records(year_view, number)
        except QuestionError as error:
            rows.append(Row(label, [Figure()]))
            notes.append(f"Pour certaines années, le nombre est inconnu. {error}")
            continue
        rows.append(Row(label, [Figure(number, year_view.build_names_url(question))]))
        if years == 1:
            notes += _describe_history(view.question, view, year_view)
    return CountTable(YEAR_LABEL, ["Nombre"], rows, notes=list(dict.fromkeys(notes)))


def _check_history(view: CountingView, past_view: CountingView) -> None:
    """Raise QuestionError if a list would only repeat today's records for an earlier day."""
    if earlier.is_same_query(view.select_keys(), past_view.select_keys()):
        raise QuestionError(NO_HISTORY)


def _check_records(view: CountingView, number: int) -> None:
    """Raise QuestionError if a list is empty only because its day is before the first record."""
    if not (number or view.answerer.asking.is_today or view.all_rows.exists()):
        raise QuestionError(NO_RECORD)


def _describe_repeats(breakdowns: Sequence[Breakdown]) -> list[str]:
    number, *past_numbers = (breakdown.count_in_several_rows for breakdown in breakdowns)
    noun = str(breakdowns[0].asking.model._meta.verbose_name)
    ending = "Le total ne compte chacune qu’une fois."
    if number:
        verb = "comptent" if number > 1 else "compte"
        return [f"{format_count(number, noun)} {verb} dans plusieurs lignes. {ending}"]
    if any(past_numbers):
        return [f"Un an plus tôt, des {noun}s comptent dans plusieurs lignes. {ending}"]
    return []


def _describe_history(question: Group, view: CountingView, past_view: CountingView) -> list[str]:
    """Say which records an earlier figure counts, and which of its conditions read today's values."""
    if earlier.is_same_query(view.all_rows, past_view.all_rows):
        notes = ["Le passé est compté parmi les fiches d’aujourd’hui."]
    else:
        notes = ["Le passé est compté parmi les fiches connues alors."]
    labels = earlier.iter_labels_without_history(question, view.answerer, past_view.answerer)
    if names := [f"« {label} »" for label in dict.fromkeys(labels)]:
        notes.append(f"Faute d’historique, il est lu avec la valeur d’aujourd’hui pour {format_list(names)}.")
    return [" ".join(notes)]
