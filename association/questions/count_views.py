"""« Compter par » on a list. The parameter `count` shows a table of figures in place of the rows."""

from __future__ import annotations

from copy import copy
from datetime import date
from functools import cached_property
from typing import Any, Self, cast

from django.db.models import QuerySet
from django.http import QueryDict

from association.involvements.asking import QuestionError
from association.questions import counts
from association.questions.answers import Answerer
from association.questions.question import QUESTION_PARAM, Group, dump_question
from cms.backoffice.filters import AS_OF_DATE_PARAM
from cms.backoffice.views.listing import RecordIndexView
from cms.core.dated import today

COUNT_PARAM = "count"


class CountingView(RecordIndexView):
    """The part of `QuestionIndexView` that counts. A count changes neither the rows nor what acts on them."""

    answerer: Answerer
    question: Group
    all_rows: QuerySet[Any]

    @property
    def count_code(self) -> str:
        return self.request.GET.get(COUNT_PARAM, "")

    @cached_property
    def count_links(self) -> list[tuple[str, str, bool]]:
        """The label and the address of each count that the user may ask, and whether it is shown."""
        return [
            (label, self.build_url({COUNT_PARAM: code}), code == self.count_code)
            for code, label in counts.get_dimensions(self.answerer).items()
        ]

    @cached_property
    def count_table(self) -> counts.CountTable | None:
        if self.filter_errors or self.count_error or not self.count_code:
            return None
        return counts.count(self, self.count_code)

    @cached_property
    def count_error(self) -> str:
        """Why the rows are shown instead of the count that the address asks for."""
        if self.count_code and not self.filter_errors:
            try:
                counts.check_dimension(self.count_code, self.question, self.answerer)
            except QuestionError as error:
                return str(error)
        return ""

    @property
    def names_url(self) -> str:
        return self.build_url({COUNT_PARAM: ""})

    def build_names_url(self, question: Group) -> str:
        """Return the address of the rows of another question, with the same search, day and columns."""
        return self.build_url({COUNT_PARAM: "", QUESTION_PARAM: dump_question(question)})

    def build_url(self, changes: dict[str, str]) -> str:
        return f"{self.index_url}?{self.change_parameters(changes).urlencode()}"

    def change_parameters(self, changes: dict[str, str]) -> QueryDict:
        """Return the parameters of the list with some others. An empty one is removed."""
        parameters = self.parameters.copy()
        for name, value in changes.items():
            parameters.pop(name, None)
            if value:
                parameters[name] = value
        return parameters

    def ask(self, question: Group, day: date) -> Self:
        """Return this list for another question and another day.

        Raises:
            QuestionError: That list would show nobody, and say why.
        """
        request = copy(self.request)
        request.GET = self.change_parameters(  # type: ignore[assignment]
            {QUESTION_PARAM: dump_question(question), AS_OF_DATE_PARAM: "" if day == today() else str(day)}
        )
        view = cast(Self, self.viewset.build_index_view(request))
        if view.filter_errors:
            raise QuestionError(" ".join(view.filter_errors))
        return view

    def select_keys(self) -> QuerySet[Any]:
        """Return the primary keys of the rows of all the pages."""
        return self.get_queryset().values_list("pk", flat=True)
