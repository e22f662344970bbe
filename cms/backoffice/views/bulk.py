"""The views that act on the rows of a list. `cms.backoffice.list_actions` describes the whole frame."""

from __future__ import annotations

import secrets
from base64 import b64encode
from contextlib import suppress
from copy import copy
from hashlib import sha256
from typing import Any, cast

from django import forms
from django.core.exceptions import ValidationError
from django.db.models import BigIntegerField, QuerySet
from django.db.models.functions import Cast
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase, QueryDict
from django.shortcuts import get_object_or_404, redirect
from django.template.response import TemplateResponse
from django.urls import reverse
from django.utils import timezone
from django.utils.datastructures import MultiValueDict
from django.utils.functional import cached_property
from django.utils.text import capfirst
from wagtail.admin import messages

from cms.backoffice.link_permissions import READ_PERMISSIONS
from cms.backoffice.list_actions import runs
from cms.backoffice.list_actions.previews import Line, Preview
from cms.backoffice.list_actions.registry import ListAction
from cms.backoffice.mail.local_mailbox import warn_if_emails_not_sent
from cms.backoffice.models import ListActionLine, ListActionRun
from cms.backoffice.transitions import STALE_PREVIEW_MESSAGE, ActionView, TransitionView
from cms.core.french import format_count
from cms.core.modules import is_available
from cms.core.primary_keys import parse_pk
from cms.core.refusals import shows_refusal_on_form

#: The name of the checkboxes of a list, whose values are primary keys.
SELECTION_PARAM = "selected"
#: The checkbox that limits an export to the columns of the screen. The menu sends it to every action.
SHOWN_PARAM = "shown"
#: The URL parameter that names one of the user's runs, to act on the rows that it did.
RUN_PARAM = "run"
#: The start of the URL parameters that give a form its initial values.
INITIAL_PREFIX = "initial-"
#: The posted values that belong to the confirmation page, and not to the action's form.
CONFIRMATION_FIELDS = ("csrfmiddlewaretoken", "token", "previewed", "back_to_form")


def filter_selected(queryset: QuerySet, parameters: QueryDict) -> QuerySet:
    """Return the records whose checkbox was ticked. Malformed keys are ignored."""
    keys = []
    for value in parameters.getlist(SELECTION_PARAM):
        with suppress(ValidationError):
            keys.append(queryset.model._meta.pk.clean(value, None))
    return queryset.filter(pk__in=keys)


def _describe_count(count: int, total: int) -> str:
    return f"{format_count(count, 'ligne')} sur {total}"


class RowsActionView(ActionView):
    """Base view for an action that is opened with the query string of a list, and goes back to it."""

    @cached_property
    def list_parameters(self) -> QueryDict:
        parameters = self.request.GET.copy()
        for name in self.request.GET:
            if name in (SELECTION_PARAM, SHOWN_PARAM, RUN_PARAM) or name.startswith(INITIAL_PREFIX):
                del parameters[name]
        return parameters

    @cached_property
    def token(self) -> str:
        """What identifies this submission. Each confirmation page adds a random value to the posted data."""
        submitted = (self.request.user.pk, self.request.path, sorted(self.request.POST.lists()))
        return sha256(repr(submitted).encode()).hexdigest()

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        """Answer a second click with the result of the first."""
        if run := ListActionRun.objects.filter(token=self.token).first():
            return redirect(run.get_backoffice_url())
        return self.post_once()

    def post_once(self) -> HttpResponse:
        return super().post(self.request, *self.args, **self.kwargs)

    def get_back_url(self) -> str:
        return reverse(self.index_url_name, query=self.list_parameters)


class ListActionView(RowsActionView):
    """Base view for one action on the rows of a list's query string: its selection, or else all its pages."""

    permission_required: str | None = "change"
    reject_stale_preview = True

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        is_allowed = not self.permission_required or self.user_has_permission(self.permission_required)
        if is_allowed and self.index.filter_errors:
            return redirect(self.get_back_url())  # The list says why it has no rows.
        return super().dispatch(request, *args, **kwargs)

    @cached_property
    def index(self) -> Any:
        """The list view, set up with the parameters of this request that are the list's."""
        request = copy(self.request)
        request.GET = self.list_parameters  # type: ignore[assignment]
        return self.viewset.build_index_view(request)

    def get_listed_records(self) -> QuerySet:
        if RUN_PARAM in self.request.GET:
            return self.get_records_of_run()
        rows = self.index.get_queryset()
        return filter_selected(rows, self.request.GET) if SELECTION_PARAM in self.request.GET else rows

    def get_records_of_run(self) -> QuerySet:
        """Return the rows that an earlier action of the user did, whether or not they are still listed."""
        run = get_object_or_404(
            ListActionRun, pk=parse_pk(self.request.GET[RUN_PARAM]), user=self.request.user
        )
        keys = run.lines.done_for(self.model).values_list(Cast("object_id", BigIntegerField()))
        return self.index.order_queryset(self.index.get_base_queryset().filter(pk__in=keys))


class PreviewedActionView(ListActionView):
    """The screens of a registered `ListAction`: its form, then its preview, whose button starts a run."""

    action_class = cast(type[ListAction], None)
    #: Not the name of a permission: `user_has_permission()` asks the action.
    permission_required = "act"
    reject_stale_preview = False

    def setup(self, request: HttpRequest, *args: Any, **kwargs: Any) -> None:
        super().setup(request, *args, **kwargs)
        if not is_available(self.action_class):
            raise Http404
        self.label = self.action_class.label

    def user_has_permission(self, permission: str | None) -> bool:
        can_list = self.user_has_any_permission(READ_PERMISSIONS)
        return can_list and self.action_class.is_allowed(self.request.user, self.model)

    @cached_property
    def action(self) -> ListAction:
        return self.action_class(self.index)

    @cached_property
    def form_data(self) -> MultiValueDict:
        posted = self.request.POST.lists()
        return MultiValueDict({name: values for name, values in posted if name not in CONFIRMATION_FIELDS})

    def get_form(self, form_class: type[forms.Form] | None = None) -> forms.Form:
        if self.request.method == "POST":
            return self.action.get_form(data=self.form_data)
        initial = {
            name.removeprefix(INITIAL_PREFIX): values if len(values) > 1 else values[0]
            for name, values in self.request.GET.lists()
            if name.startswith(INITIAL_PREFIX)
        }
        return self.action.get_form(initial=initial)

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if self.get_form().fields:
            return super().get(request, *args, **kwargs)
        return self.answer(self.action.get_form(data={}))

    def post_once(self) -> HttpResponse:
        return self.answer(self.get_form())

    def answer(self, form: forms.Form) -> HttpResponse:
        if form.is_valid() and "back_to_form" not in self.request.POST:
            return self.form_valid(form)
        return self.form_invalid(form)

    @shows_refusal_on_form
    def form_valid(self, form: forms.Form) -> HttpResponse:
        """Show the preview or, if it is the one that the user confirmed, start the run."""
        self.action.data = form.cleaned_data
        rows = self.get_listed_records().select_related(None).prefetch_related(None)
        preview = Preview(list(self.action.get_targets(rows)))
        previewed = self.request.POST.get("previewed")
        if previewed == preview.digest and preview.accepted:
            return self.start(preview)
        if previewed:
            # The first of two clicks may be what changed the list.
            if run := ListActionRun.objects.filter(token=self.token).first():
                return redirect(run.get_backoffice_url())
            form.add_error(None, STALE_PREVIEW_MESSAGE)
        return self.render_preview(form, preview)

    def start(self, preview: Preview) -> HttpResponse:
        started_at = timezone.now()
        run = runs.start_run(
            action=self.action, targets=preview.targets, form_data=self.form_data, token=self.token
        )
        warn_if_emails_not_sent(self.request, since=started_at)
        return redirect(run.get_backoffice_url())

    def render_preview(self, form: forms.Form, preview: Preview) -> HttpResponse:
        context = super().get_context_data(form=form) | {
            "preview": preview,
            "sample_images": [b64encode(image).decode() for image in self.action.get_sample_images()],
            "subject": f"Aperçu : {_describe_count(len(preview.accepted), len(preview.targets))}",
            "consequences": self.describe_consequences(preview),
            "button_label": self.action.button_label or self.label,
            "is_destructive": self.action.is_destructive,
            "form_values": [(name, value) for name, values in self.form_data.lists() for value in values],
            "token": secrets.token_urlsafe(12),
        }
        return TemplateResponse(self.request, "cms/backoffice/lists/action_preview.html", context)

    def describe_consequences(self, preview: Preview) -> list[str]:
        accepted = preview.accepted
        if not accepted:
            return ["Aucune ligne n’est retenue : il n’y a rien à confirmer."]
        sentences = [*self.action.get_consequences(accepted), self.action.describe_emails(accepted)]
        if len(accepted) > runs.MAX_INLINE_LINES:
            sentences.append("L’action se poursuit en arrière-plan : vous pourrez quitter la page.")
        return sentences

    def render_to_response(self, context: dict[str, Any], **kwargs: Any) -> HttpResponse:
        """Show the form. It edits no record, so it needs no snapshot against concurrent edits."""
        count = format_count(self.get_listed_records().count(), "ligne")
        context |= {"subject": f"Pour {count}", "button_label": "Voir l’aperçu"}
        return TemplateResponse(self.request, self.template_name, context)


class BulkTransitionView(RowsActionView):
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
        return [self.build_view(record.pk) for record in ordered]

    @cached_property
    def possible_views(self) -> list[TransitionView]:
        return [view for view in self.views if view.is_available(self.request.user, view.object)]

    def build_view(self, pk: object) -> TransitionView:
        """Return the transition's view for a record, which it reads again from the database."""
        view = self.transition(**self.viewset.construct_view(self.transition).view_initkwargs)
        view.shows_success_message = False
        view.setup(self.record_request, pk=pk)
        return view

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        return super().get(request, *args, **kwargs) if self.possible_views else self.refuse_selection()

    def post_once(self) -> HttpResponse:
        return super().post_once() if self.possible_views else self.refuse_selection()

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

    def form_valid(self, form: forms.Form) -> HttpResponse:
        run = runs.create_run(
            user=self.request.user,
            token=self.token,
            list_name=self.viewset.url_namespace,
            parameters=self.list_parameters,
            label=self.label,
        )
        if run is None:  # This is a double click.
            return redirect(ListActionRun.objects.get(token=self.token).get_backoffice_url())
        started_at = timezone.now()
        records = [view.object for view in self.views]
        with runs.acting_in_request(run):
            for record, line in zip(records, runs.add_pending_lines(run, records), strict=True):
                is_done, line.message = self.apply(record.pk)
                line.state = ListActionLine.State.DONE if is_done else ListActionLine.State.LEFT_OUT
                line.save(update_fields=["state", "message"])
        warn_if_emails_not_sent(self.request, since=started_at)
        return redirect(run.get_backoffice_url())

    def apply(self, pk: object) -> tuple[bool, str]:
        """Submit the form to the transition's view, and return whether it was accepted, and its message."""
        try:
            view = self.build_view(pk)
        except Http404:
            return False, runs.DELETED_MESSAGE
        if not view.is_available(self.request.user, view.object):
            return False, view.get_unavailable_message()
        response = view.dispatch(self.record_request, pk=view.object.pk)
        if isinstance(response, TemplateResponse) and response.context_data:
            errors = response.context_data["form"].errors.values()
            return False, " ".join(str(error) for field_errors in errors for error in field_errors)
        return True, capfirst(view.success_message)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        views = self.possible_views
        context = super().get_context_data(**kwargs)
        lines = [Line(str(view.object), " ".join(view.get_consequences())) for view in views]
        return context | {
            "subject": _describe_count(len(views), len(self.views)),
            "lines": lines,
            "ignored_records": [view.object for view in self.views if view not in views],
            "selected_keys": [str(view.object.pk) for view in views],
            "token": secrets.token_urlsafe(12),
        }
