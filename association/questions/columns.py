"""The columns that involvements give to a list. Each makes one query, and only if it is shown or exported."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace
from functools import cached_property
from typing import Any

from django.db.models import BigIntegerField, F, Model, OuterRef, Q, QuerySet, Subquery, Value
from django.utils.text import slugify
from wagtail.admin.ui.tables import Column

from association.involvements.asking import Link, QuestionError
from association.involvements.columns import TODAY_SUFFIX, Summary, Total
from association.involvements.registry import Involvement
from association.questions.answers import Answerer, unite
from association.questions.question import Condition
from cms.backoffice.display import EuroColumn
from cms.backoffice.views.bulk import SHOWN_PARAM
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.views.tables import ExportColumn, RecordTable
from cms.core.dated import today


class Cells:
    """The accessor of one column. It reads the rows that the involvement's condition finds for that user.

    Attributes:
        keys: The records whose cells will be read, if they are few.
    """

    def __init__(self, summary: Summary, involvement: Involvement, answerer: Answerer) -> None:
        self.summary = summary
        self.involvement = involvement
        self.answerer = answerer
        self.condition = Condition(involvement.code, summary.where, summary.period)
        self.name = slugify(summary.heading)
        self.heading = summary.heading
        self.keys: Collection[int] | None = None
        if not (answerer.asking.is_today or self.knows_day()):
            self.answerer = Answerer(replace(answerer.asking, day=today()))
            self.heading = summary.heading + TODAY_SUFFIX

    def __call__(self, record: Model) -> object:
        return self.summary.combine(self.values.get(record.pk, []))

    def knows_day(self) -> bool:
        try:
            self.answerer.get_links(self.condition)
        except QuestionError:
            return False
        return True

    def build_column(self) -> Column:
        column_class = EuroColumn if isinstance(self.summary, Total) else ExportColumn
        return column_class(self.name, label=self.heading, accessor=self)

    @cached_property
    def values(self) -> dict[int, list[Any]]:
        """What the rows say, by record. A legal entity has the values of its sites, as in a condition."""
        selections = [self.select(link) for link in self.answerer.get_links(self.condition)]
        values = defaultdict(list)
        for key, parent_key, value in unite(selections):
            if value is not None:
                values[key].append(value)
                values[parent_key].append(value)
        return values

    def select(self, link: Link) -> QuerySet[Any]:
        """Return the (record, its legal entity or None, value) of some rows."""
        asking = self.answerer.asking
        records = asking.model._default_manager.order_by()
        keys: Any = self.keys
        parent_key: Any = Value(None, BigIntegerField())
        if self.involvement.includes_sites and not asking.is_person:
            parent_key = Subquery(records.filter(pk=OuterRef("record_key")).values("parent"))
            keys = keys and records.filter(Q(pk__in=keys) | Q(parent__in=keys)).values("pk")
        rows = link.rows.order_by().annotate(record_key=F(link.path)).annotate(parent_key=parent_key)
        if keys is not None:
            rows = rows.filter(record_key__in=keys)
        rows = self.summary.select(rows.values("record_key", "parent_key"), self.involvement, asking)
        return rows.values_list("record_key", "parent_key", "cell_value")


class InvolvementColumnsView(RecordIndexView):
    """The part of `QuestionIndexView` that adds these columns. One that the list has itself is left to it."""

    answerer: Answerer

    @cached_property
    def cells(self) -> list[Cells]:
        return list(iter_cells(self.answerer))

    @cached_property
    def available_columns(self) -> list[Column]:
        own = super().available_columns
        taken = {slugify(column.label) for column in own}
        return own + [cells.build_column() for cells in self.cells if cells.name not in taken]

    @cached_property
    def export_columns(self) -> list[tuple[str, Any]]:
        """They are only read here for an export of all the columns."""
        own = super().export_columns
        if not self.is_export or SHOWN_PARAM in self.request.GET:
            return own
        taken = {slugify(heading) for heading, _ in own}
        return own + [(cells.heading, cells) for cells in self.cells if cells.name not in taken]

    def get_table(self, object_list: Iterable[Model]) -> RecordTable:
        if not self.is_export:
            keys = [record.pk for record in object_list]
            for cells in self.cells:
                cells.keys = keys
        return super().get_table(object_list)


def iter_cells(answerer: Answerer) -> Iterator[Cells]:
    """Yield the columns of the involvements that the user may ask, with the qualifiers that they name."""
    model_label = answerer.asking.model._meta.label
    for involvement in answerer.criteria.involvements:
        for summary in involvement.columns:
            if summary.only in ("", model_label) and _is_askable(summary, involvement, answerer):
                yield Cells(summary, involvement, answerer)


def _is_askable(summary: Summary, involvement: Involvement, answerer: Answerer) -> bool:
    try:
        answerer.criteria.get(involvement.code)
        for code in summary.where:
            answerer.get_qualifier(involvement, code)
    except QuestionError:
        return False
    return True
