"""The list view that answers a question, and the address that asks one."""

from __future__ import annotations

import re
from functools import cached_property
from typing import Any

from django.db.models import Count, Q, QuerySet, Window
from django.urls import reverse

from association.involvements.asking import Asking, QuestionError
from association.questions.answers import NOBODY, Answerer
from association.questions.columns import InvolvementColumnsView
from association.questions.companions import get_kinds
from association.questions.count_views import COUNT_PARAM, CountingView
from association.questions.question import (
    QUESTION_PARAM,
    Condition,
    Group,
    dump_question,
    load_question,
    parse_question,
)
from association.questions.sentences import Clause, build_clause, describe_subject
from cms.backoffice.filters import get_as_of_date
from cms.backoffice.views.listing import RecordIndexView
from cms.core.dated import today

PAGE_NUMBER_PATTERN = re.compile(r"[1-9][0-9]{0,5}")


def build_list_url(list_name: str, *parts: Condition | Group, **parameters: object) -> str:
    """Return the address of the list "person" or "organisation", for the records that match all the parts."""
    return reverse(f"{list_name}:index", query={QUESTION_PARAM: dump_question(Group(parts)), **parameters})


class QuestionIndexView(CountingView, InvolvementColumnsView):  # type: ignore[misc]
    """The list of people or of organisations, whose address holds a question."""

    template_name = "association/questions/index.html"
    results_template_name = "association/questions/results.html"
    own_params = (*RecordIndexView.own_params, COUNT_PARAM, QUESTION_PARAM)
    #: What the list opens on, unless its address has a question or a search.
    default_question = Group()

    def setup(self, *args: Any, **kwargs: Any) -> None:
        super().setup(*args, **kwargs)
        self.companions = [kind(self) for kind in get_kinds(self.model)]
        self.own_params = (*self.own_params, *(companions.param for companions in self.companions))

    @cached_property
    def answerer(self) -> Answerer:  # type: ignore[override]
        return Answerer(Asking(self.model, self.request.user, get_as_of_date(self.request) or today()))

    @cached_property
    def question(self) -> Group:  # type: ignore[override]
        """The question of the address. Reading it raises QuestionError if it is malformed."""
        if text := self.request.GET.get(QUESTION_PARAM):
            return load_question(text)
        return Group() if self.is_searching else self.default_question

    @cached_property
    def answer(self) -> tuple[Q, list[str]]:
        """The filter of the question, and why it cannot be answered, if so."""
        try:
            return self.answerer.build_filter(self.question), []
        except QuestionError as error:
            return NOBODY, [str(error)]

    @cached_property
    def shown_question(self) -> Group | None:
        """The question if it is readable, even with too many conditions, so that some can be removed."""
        text = self.request.GET.get(QUESTION_PARAM)
        try:
            return parse_question(text) if text else self.question
        except QuestionError:
            return None

    @cached_property
    def clause(self) -> Clause | None:
        return build_clause(self.shown_question, self.answerer) if self.shown_question else None

    @property
    def subject(self) -> str:
        return describe_subject(self.shown_question, self.answerer) if self.shown_question else ""

    @cached_property
    def editor_url(self) -> str:
        """The address of the editor, with the question even if it is the default one."""
        parameters = self.parameters.copy()
        parameters[QUESTION_PARAM] = dump_question(self.shown_question or Group())
        return reverse(self.viewset.get_url_name("condition"), query=parameters)

    @cached_property
    def filter_errors(self) -> list[str]:
        errors = [error for companions in self.companions for error in companions.get_errors()]
        return [*self.answer[1], *errors, *super().filter_errors]

    @cached_property
    def all_rows(self) -> QuerySet:  # type: ignore[override]
        """The ordered rows before the question and the search. Their annotations are slow to build."""
        return self.order_queryset(self.get_base_queryset())

    def get_queryset(self) -> QuerySet:
        return self.search_queryset(self.filter_queryset(self.all_rows))

    def filter_queryset(self, queryset: QuerySet) -> QuerySet:
        return super().filter_queryset(queryset).filter(self.answer[0])

    def paginate_queryset(self, queryset: Any, page_size: int) -> tuple[Any, Any, Any, bool]:
        """Answer the question once, for the keys of the page and for their total, rather than twice."""
        number = self.request.GET.get(self.page_kwarg, "1")
        if self.filter_errors or not (self.question.parts and PAGE_NUMBER_PATTERN.fullmatch(number)):
            return super().paginate_queryset(queryset, page_size)
        start = (int(number) - 1) * page_size
        totals_by_key = dict(queryset.values_list("pk", Window(Count("*")))[start : start + page_size])
        if start and not totals_by_key:
            return super().paginate_queryset(queryset, page_size)  # It shows the last page.
        paginator = self.get_paginator(queryset, page_size)
        paginator.count = max(totals_by_key.values(), default=0)
        page = paginator.page(number)
        page.object_list = self.all_rows.filter(pk__in=list(totals_by_key))
        return paginator, page, page.object_list, page.has_other_pages()
