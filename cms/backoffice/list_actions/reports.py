"""The pages of a user's own runs: their list, the progress and the report of one, and its file."""

from __future__ import annotations

import mimetypes
from typing import Any, cast

from django.core.paginator import Page
from django.db.models import Count, QuerySet
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import path, reverse
from django.utils.functional import cached_property
from django.views.generic import TemplateView
from wagtail.admin import messages
from wagtail.admin.paginator import WagtailPaginator
from wagtail.admin.views.generic import WagtailAdminTemplateMixin
from wagtail.admin.widgets.button import Button

from cms.backoffice.display import link_to_record
from cms.backoffice.link_permissions import can_open_url
from cms.backoffice.list_actions.previews import Line
from cms.backoffice.list_actions.registry import ListAction, find_list_action
from cms.backoffice.list_actions.runs import load_action, stop_run
from cms.backoffice.models import ListActionLine, ListActionRun
from cms.backoffice.private_files import NO_STORE_HEADERS, stored_file_response
from cms.backoffice.views.base import AuthenticatedRequest
from cms.backoffice.views.bulk import INITIAL_PREFIX, RUN_PARAM
from cms.core.errors import BusinessRuleError
from cms.security.export_counts import get_export_counter

State = ListActionLine.State

LINES_PER_PAGE = 200
RUNS_TITLE = "Mes dernières actions"
LOST_RIGHTS_MESSAGE = "Vos rôles ou les modules activés ont changé depuis ce fichier. Relancez l’action."


class RunListView(WagtailAdminTemplateMixin, TemplateView):
    """The runs that the user started in the last days."""

    request: AuthenticatedRequest
    template_name = "cms/backoffice/lists/action_runs.html"
    page_title = RUNS_TITLE
    header_icon = "history"

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        return [*self.breadcrumbs_items, {"url": "", "label": RUNS_TITLE}]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        runs = ListActionRun.objects.filter(user=self.request.user).annotate(line_count=Count("lines"))
        return super().get_context_data(**kwargs) | {"runs": runs.order_by("-pk")}


class RunView(WagtailAdminTemplateMixin, TemplateView):
    """The progress of a run, then its report. Only its author reads it, while they may open its list."""

    request: AuthenticatedRequest
    template_name = "cms/backoffice/lists/action_report.html"

    @cached_property
    def run(self) -> ListActionRun:
        run = get_object_or_404(ListActionRun, pk=self.kwargs["pk"], user=self.request.user)
        if not can_open_url(run.get_list_url()):
            raise Http404
        return run

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if self.run.slug:
            stop_run(run_id=self.run.pk, reason="Vous l’avez arrêtée.")
        return redirect(self.run.get_backoffice_url())

    def get_page_title(self) -> str:
        return self.run.label

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        runs = {"url": reverse("list_action_runs"), "label": RUNS_TITLE}
        return [*self.breadcrumbs_items, runs, {"url": "", "label": self.run.label}]

    def get_undo_button(self) -> Button | None:
        """Return the link to the action that reverses this one, for the rows that were done."""
        try:
            undo = load_action(self.run).get_undo() if self.run.slug else None
        except BusinessRuleError:
            return None
        if undo is None:
            return None
        list_name = undo.list_name or self.run.list_name
        action = cast(type[ListAction], find_list_action(list_name, undo.slug))
        initial = {f"{INITIAL_PREFIX}{name}": value for name, value in undo.initial.items()}
        url = reverse(f"{list_name}:{undo.slug}_bulk", query={RUN_PARAM: self.run.pk, **initial})
        return Button(action.label, url=url) if can_open_url(url) else None

    def get_page(self, lines: QuerySet[ListActionLine]) -> Page:
        paginator = WagtailPaginator(lines.select_related("content_type"), LINES_PER_PAGE)
        return paginator.get_page(self.request.GET.get("p"))

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        run = self.run
        counts = dict(run.lines.order_by().values_list("state").annotate(Count("pk")))
        context = super().get_context_data(**kwargs) | {
            "run": run,
            "total": sum(counts.values()),
            "done_count": counts.get(State.DONE, 0),
            "left_out_count": counts.get(State.LEFT_OUT, 0),
            "pending_count": counts.get(State.PENDING, 0),
            "back_url": run.get_list_url(),
        }
        if run.finished_at is None:
            return context
        page = self.get_page(run.lines.order_by("state", "pk"))
        return context | {
            "page": page,
            "lines": [describe_line(line) for line in page],
            "undo_button": self.get_undo_button() if State.DONE in counts else None,
            "file_url": reverse("list_action_file", args=[run.pk], query=get_file_query(run)),
        }


def get_file_query(run: ListActionRun) -> dict[str, list[str]]:
    """Return the query string of a run's file, from which the security log reads what was exported."""
    return {"list": [run.list_name], "action": [run.slug], **run.parameters}


def describe_line(line: ListActionLine) -> Line:
    model = line.content_type.model_class()
    name = link_to_record(model(pk=line.object_id), line.name) if model and line.object_id else line.name
    if line.state == State.PENDING:
        return Line(name, "L’action s’est arrêtée avant cette ligne.", is_left_out=True)
    return Line(name, line.message, is_left_out=line.state == State.LEFT_OUT)


class RunFileView(RunView):
    """The download of a run's file, while its author has all the rights with which it was made."""

    http_method_names = ["get", "head"]

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:  # type: ignore[override]
        run = self.run
        if not run.file:
            raise Http404
        if not self.request.user.has_perms(run.file_permissions):
            messages.error(request, LOST_RIGHTS_MESSAGE)
            return redirect(run.get_backoffice_url())
        query = get_file_query(run)
        if dict(request.GET.lists()) != query:
            return redirect(reverse("list_action_file", args=[run.pk], query=query))
        get_export_counter().add_opaque_rows(run.lines.filter(state=State.DONE).count())
        content_type = mimetypes.guess_type(run.file_name)[0] or "application/octet-stream"
        return stored_file_response(run.file, run.file_name, content_type, **NO_STORE_HEADERS)


urlpatterns = [
    path("", RunListView.as_view(), name="list_action_runs"),
    path("<int:pk>/", RunView.as_view(), name="list_action_run"),
    path("<int:pk>/fichier/", RunFileView.as_view(), name="list_action_file"),
]
