"""The views that act on the records of a list."""

from __future__ import annotations

import secrets
from contextlib import suppress
from copy import copy
from dataclasses import asdict, dataclass
from hashlib import sha256
from typing import Any, cast

from django import forms
from django.core.cache import cache
from django.core.exceptions import ValidationError
from django.db.models import Model, QuerySet
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase, QueryDict
from django.shortcuts import redirect
from django.template.response import TemplateResponse
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.text import capfirst
from wagtail.admin import messages

from cms.backoffice.mail.local_mailbox import warn_if_emails_not_sent
from cms.backoffice.transitions import ActionView, TransitionView
from cms.core.french import format_count

#: The name of the checkboxes of a list, whose values are primary keys.
SELECTION_PARAM = "selected"
#: The URL parameter that names a submission.
RESULT_PARAM = "bulk_result"
#: How long a submission is remembered, so that it is not applied again.
SUBMISSION_SECONDS = 24 * 3600
#: How long its outcomes can be read. They name people, so they must not last as long as a session.
RESULT_SECONDS = 3600


def filter_selected(queryset: QuerySet, parameters: QueryDict) -> QuerySet:
    """Return the records whose checkbox was ticked. Malformed keys are ignored."""
    keys = []
    for value in parameters.getlist(SELECTION_PARAM):
        with suppress(ValidationError):
            keys.append(queryset.model._meta.pk.clean(value, None))
    return queryset.filter(pk__in=keys)


@dataclass
class Outcome:
    """What will happen, or what happened, to one selected record."""

    name: str
    is_accepted: bool
    sentences: list[str]


def _describe_count(count: int, total: int) -> str:
    return f"{format_count(count, 'ligne')} sur {total}"


class ListActionView(ActionView):
    """Base view for one action on the rows of a list's query string: its selection, or else all its pages."""

    permission_required: str = "change"
    reject_stale_preview = True

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        if self.user_has_permission(self.permission_required) and self.index.filter_errors:
            return redirect(self.get_back_url())  # The list says why it has no rows.
        return super().dispatch(request, *args, **kwargs)

    @cached_property
    def index(self) -> Any:
        """The list view, set up with this request."""
        return self.viewset.build_index_view(self.request)

    def get_listed_records(self) -> QuerySet:
        rows = self.index.get_queryset()
        return filter_selected(rows, self.request.GET) if SELECTION_PARAM in self.request.GET else rows

    def get_back_url(self) -> str:
        parameters = self.request.GET.copy()
        parameters.pop(SELECTION_PARAM, None)
        return reverse(self.index_url_name, query=parameters)


class BulkTransitionView(ActionView):
    """View that previews a transition for each selected record, asks its form once, and reports each result.

    Each record goes through the transition's own view, so the checks are those of a single action. A refusal
    for one record does not undo or stop the others. The query string is that of the list, to go back to it.
    """

    transition = cast(type[TransitionView], None)
    template_name = "cms/backoffice/lists/bulk_transition.html"

    def setup(self, request: HttpRequest, *args: Any, **kwargs: Any) -> None:
        super().setup(request, *args, **kwargs)
        self.label = self.transition.label
        self.button_label = self.transition.button_label
        self.is_destructive = self.transition.is_destructive
        self.parameters = request.POST if request.method == "POST" else request.GET
        # The transition must not see the list's filters: « À la date du » would give it past states. The body
        # can be read only once, so the request is copied after it was.
        self.record_request = copy(request)
        self.record_request.GET = QueryDict()

    @cached_property
    def views(self) -> list[TransitionView]:
        """The transition's view for each selected record that the user may see, in the order of the list."""
        records = filter_selected(self.viewset.get_queryset(self.record_request), self.parameters)
        ranks = {key: rank for rank, key in enumerate(self.parameters.getlist(SELECTION_PARAM))}
        ordered = sorted(records, key=lambda record: ranks.get(str(record.pk), 0))
        return [self.build_view(record) for record in ordered]

    @cached_property
    def possible_views(self) -> list[TransitionView]:
        return [view for view in self.views if view.is_available(self.request.user, view.object)]

    @cached_property
    def submission_key(self) -> str:
        """The cache key of this submission. Each confirmation page adds a random token to the posted data."""
        submitted = (self.request.user.pk, self.request.path, sorted(self.request.POST.lists()))
        return f"bulk-{sha256(repr(submitted).encode()).hexdigest()}"

    def build_view(self, record: Model) -> TransitionView:
        """Return the transition's view for a record, which it reads again from the database."""
        view = self.transition(**self.viewset.construct_view(self.transition).view_initkwargs)
        view.shows_success_message = False
        view.is_in_bulk = True
        view.setup(self.record_request, pk=record.pk)
        return view

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if RESULT_PARAM in request.GET:
            return self.render_result()
        return super().get(request, *args, **kwargs) if self.possible_views else self.refuse_selection()

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if cache.has_key(self.submission_key):
            return self.redirect_to_result()
        return super().post(request, *args, **kwargs) if self.possible_views else self.refuse_selection()

    def get_email_opening_url(self) -> str:
        urls = (view.get_email_opening_url() for view in self.possible_views)
        return next(filter(None, urls), "")

    def refuse_selection(self) -> HttpResponse:
        messages.warning(self.request, f"« {self.label} » n’est possible pour aucune ligne sélectionnée.")
        return redirect(self.get_back_url())

    def get_form(self, form_class: type[forms.Form] | None = None) -> forms.Form:
        """Return the longest of the records' forms, so that a question that only some need is asked."""
        longest = max(self.possible_views, key=lambda view: len(view.get_form_class().base_fields))
        return longest.get_form()

    def get_merged_form(self) -> forms.Form:
        """Merge nothing, because the initial values of one record say nothing of the others."""
        return self.get_form()

    @property
    def result_key(self) -> str:
        return f"{RESULT_PARAM}:{self.request.user.pk}"

    def form_valid(self, form: forms.Form) -> HttpResponse:
        if cache.add(self.submission_key, True, timeout=SUBMISSION_SECONDS):  # False after a double click.
            started_at = timezone.now()
            outcomes = [asdict(self.apply(view.object)) for view in self.views]
            warn_if_emails_not_sent(self.request, since=started_at)
            cache.set(self.result_key, {self.submission_key: outcomes}, timeout=RESULT_SECONDS)
        return self.redirect_to_result()

    def redirect_to_result(self) -> HttpResponse:
        parameters = self.get_list_parameters()
        parameters[RESULT_PARAM] = self.submission_key
        return redirect(f"{self.request.path}?{parameters.urlencode()}")

    def render_result(self) -> HttpResponse:
        """Show the outcomes of a submission, unless it is still running, is old or is not the last one."""
        stored = cache.get(self.result_key, {}).get(self.request.GET[RESULT_PARAM])
        if stored is None:
            messages.info(self.request, "Cette action a déjà été lancée : vérifiez son résultat.")
            return redirect(self.get_back_url())
        outcomes = [Outcome(**values) for values in stored]
        accepted = [outcome for outcome in outcomes if outcome.is_accepted]
        context = super().get_context_data(form=forms.Form()) | {
            "outcomes": sorted(outcomes, key=lambda outcome: outcome.is_accepted),
            "subject": _describe_count(len(accepted), len(outcomes)),
        }
        return TemplateResponse(self.request, "cms/backoffice/lists/bulk_result.html", context)

    def apply(self, record: Model) -> Outcome:
        """Submit the form to the transition's view, for the state that the previous records left."""
        name = str(record)
        try:
            view = self.build_view(record)
        except Http404:
            return Outcome(name, False, ["Cet élément n’existe plus."])
        if not view.is_available(self.request.user, view.object):
            return Outcome(name, False, [view.get_unavailable_message()])
        response = view.dispatch(self.record_request, pk=record.pk)
        if isinstance(response, TemplateResponse) and response.context_data:
            errors = response.context_data["form"].errors.values()
            return Outcome(name, False, [str(error) for field_errors in errors for error in field_errors])
        return Outcome(name, True, [capfirst(view.success_message)])

    def get_list_parameters(self) -> QueryDict:
        parameters = self.request.GET.copy()
        parameters.pop(SELECTION_PARAM, None)
        parameters.pop(RESULT_PARAM, None)
        return parameters

    def get_back_url(self) -> str:
        return reverse(self.index_url_name, query=self.get_list_parameters())

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        views = self.possible_views
        context = super().get_context_data(**kwargs)
        outcomes = [Outcome(str(view.object), True, view.get_consequences()) for view in views]
        return context | {
            "subject": _describe_count(len(views), len(self.views)),
            "outcomes": outcomes,
            "ignored_records": [view.object for view in self.views if view not in views],
            "selected_keys": [str(view.object.pk) for view in views],
            "token": secrets.token_urlsafe(12),
        }
