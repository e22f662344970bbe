"""The view that adds, changes or removes one condition, then returns to the list. It writes nothing.

Its address has the parameters of the list, and these:

- where: `edit`, `beside` (an alternative), `into` (a group or a link) or `remove`, each with a path;
- what: `criterion` opens a form, and `add` holds a condition to add as it is. Without them, it shows the
  picker, which `find` searches.
"""

from __future__ import annotations

from functools import cached_property
from typing import Any, cast

from django.db.models import Model
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect
from django.urls import reverse
from django.views.generic import TemplateView
from wagtail.admin.views.generic import IndexView, WagtailAdminTemplateMixin

from association.involvements.asking import Asking, QuestionError
from association.involvements.qualifiers import MAX_TEXT_LENGTH
from association.questions import editing
from association.questions.answers import Answerer
from association.questions.forms import ConditionForm
from association.questions.picker import Picker, fit_period, get_default_period
from association.questions.question import (
    QUESTION_PARAM,
    UNREADABLE,
    Condition,
    Group,
    Path,
    dump_question,
    format_path,
    parse_question,
)
from association.questions.sentences import describe_condition, describe_question
from cms.backoffice.filters import get_as_of_date
from cms.backoffice.views.base import PermissionCheckedMixin, ViewSetMixin
from cms.core.dated import today

PLACE_PARAMS = ("edit", "beside", "into", "remove")
STEP_PARAMS = ("criterion", "add", "find")


class ConditionView(ViewSetMixin, PermissionCheckedMixin, WagtailAdminTemplateMixin, TemplateView):  # type: ignore[misc]
    """A page of its own, which questions.js shows beside the list instead."""

    model = cast("type[Model]", None)
    any_permission_required = IndexView.any_permission_required
    page_title = "Condition"

    def get_template_names(self) -> list[str]:
        if self.request.headers.get("X-Requested-With") == "XMLHttpRequest":
            return ["association/questions/editor.html"]
        return ["association/questions/editor_page.html"]

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        list_item = {"url": self.list_url, "label": str(self.model._meta.verbose_name_plural).capitalize()}
        return [*self.breadcrumbs_items, list_item, {"url": "", "label": self.page_title}]

    @cached_property
    def question(self) -> Group:
        return parse_question(self.request.GET.get(QUESTION_PARAM) or "[]")

    @cached_property
    def place(self) -> str:
        return next((name for name in PLACE_PARAMS if name in self.request.GET), "into")

    @cached_property
    def path(self) -> Path:
        return editing.parse_path(self.request.GET.get(self.place, ""))

    @cached_property
    def list_answerer(self) -> Answerer:
        return Answerer(Asking(self.model, self.request.user, get_as_of_date(self.request) or today()))

    @cached_property
    def answerer(self) -> Answerer:
        """The answerer for the place of the condition, which each link above it sends to the other side."""
        holder_path = self.path if self.place == "into" else self.path[:-1]
        answerer = self.list_answerer
        for depth in range(len(holder_path) + 1):
            if isinstance(editing.get_part(self.question, holder_path[:depth]), Condition):
                answerer = answerer.other_side
        return answerer

    @property
    def is_in_link(self) -> bool:
        return self.answerer is not self.list_answerer

    @cached_property
    def previous(self) -> editing.Part | None:
        """The part after which a new condition comes, if both must hold."""
        if self.place != "into":
            return None
        group = editing.get_group(editing.get_part(self.question, self.path))
        return group.parts[-1] if group.parts and not group.is_any else None

    def get_parameters(self, *left_out: str) -> QueryDict:
        parameters = self.request.GET.copy()
        for name in (*STEP_PARAMS, *left_out):
            parameters.pop(name, None)
        return parameters

    @cached_property
    def list_url(self) -> str:
        return reverse(self.viewset.get_url_name("index"), query=self.get_parameters(*PLACE_PARAMS))

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        try:
            if self.place == "remove":
                return self.return_to_list(editing.replace_part(self.question, self.path, None))
            if self.place == "edit" or "criterion" in request.GET:
                return self.show_form()
            return self.add_at_once() if "add" in request.GET else self.show_picker()
        except QuestionError as error:
            return self.show(error=error)

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        """Read the form. It is posted because the values of a refused one may not fit in an address."""
        try:
            form = ConditionForm(request.POST, condition=self.get_condition(), answerer=self.answerer)
        except QuestionError as error:
            return self.show(error=error)
        if form.is_valid():
            try:
                return self.apply(form.condition)
            except QuestionError as error:
                form.add_error(None, str(error))
        return self.show(form=form)

    def get_condition(self) -> Condition:
        """Return the condition on which the form opens."""
        if self.place != "edit":
            criterion = self.answerer.criteria.get(self.request.GET.get("criterion", ""))
            return Condition(criterion.code, period=get_default_period(criterion))
        return _expect_condition(editing.get_part(self.question, self.path))

    def show_form(self) -> HttpResponse:
        """Show the form. If a value was deleted, it says so and offers the others."""
        condition = self.get_condition()
        form = ConditionForm(None, condition=condition, answerer=self.answerer)
        try:
            self.answerer.get_own_links(condition)
        except QuestionError as error:
            return self.show(form=form, error=error)
        return self.show(form=form)

    def show_picker(self) -> HttpResponse:
        search = self.request.GET.get("find", "")[:MAX_TEXT_LENGTH]
        picker = Picker(self.answerer, self.previous, offers_links=not self.is_in_link)
        context: dict[str, Any] = {
            "sections": picker.get_sections(search),
            "search": search,
            "is_picker": True,
        }
        if self.place == "beside":
            part = editing.get_part(self.question, self.path)
            context["alternative_to"] = describe_condition(part, self.answerer)
        return self.show(**context)

    def show(self, **context: Any) -> HttpResponse:
        parameters = self.get_parameters()
        context["hidden_pairs"] = [(name, value) for name, values in parameters.lists() for value in values]
        context["picker_url"] = f"{self.request.path}?{parameters.urlencode()}"
        context["top_picker_url"] = f"{self.request.path}?{self.get_parameters(*PLACE_PARAMS).urlencode()}"
        return self.render_to_response(self.get_context_data(**context))

    @property
    def sentence(self) -> str:
        try:
            return describe_question(self.question, self.list_answerer)
        except QuestionError:
            return ""

    def add_at_once(self) -> HttpResponse:
        condition = _expect_condition(editing.get_part(parse_question(self.request.GET["add"]), (0,)))
        self.answerer.get_links(condition)
        if self.previous and (merged := editing.merge_values(self.previous, condition)):
            merged = fit_period(merged, self.answerer.criteria.get(merged.code))
            rank = len(editing.get_group(editing.get_part(self.question, self.path)).parts) - 1
            question = editing.replace_part(self.question, (*self.path, rank), merged)
            editing.check_fits(question)
            return self.return_to_list(question, self.path)
        return self.apply(condition)

    def apply(self, condition: Condition) -> HttpResponse:
        """Put a condition in its place. The picker opens again where the next one is likely to go."""
        next_path = None
        if self.place == "edit":
            question = editing.replace_part(self.question, self.path, condition)
        else:
            add = editing.add_alternative if self.place == "beside" else editing.add_condition
            question, new_path = add(self.question, self.path, condition)
            if condition.linked:
                next_path = new_path
            elif self.place == "into":
                next_path = self.path
        editing.check_fits(question)
        return self.return_to_list(question, next_path)

    def return_to_list(self, question: Group, next_path: Path | None = None) -> HttpResponse:
        parameters = self.get_parameters(*PLACE_PARAMS)
        parameters[QUESTION_PARAM] = dump_question(question)
        fragment = None if next_path is None else f"ajouter{format_path(next_path)}"
        return redirect(reverse(self.viewset.get_url_name("index"), query=parameters, fragment=fragment))


def _expect_condition(part: editing.Part) -> Condition:
    if not isinstance(part, Condition):
        raise QuestionError(UNREADABLE)
    return part


#: The entry of `extra_views` for a list that answers a question.
CONDITION_VIEW = ("condition/", ConditionView, "condition")
