"""« Signaler un changement »: the choice of an event, then one form for its fields and its consequences."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from django.apps import apps
from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.db.models import Model
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils import timezone
from django.utils.module_loading import import_string
from wagtail.admin import messages
from wagtail.admin.widgets.button import Button

from association.involvements.events import EventKind
from association.involvements.registry import ORGANISATION, PERSON
from association.life_events import access, services, undoing
from association.life_events.backoffice.base import RecordScreen
from association.life_events.backoffice.choices import PREFIX
from association.life_events.backoffice.preview import Preview, make_digest
from association.life_events.backoffice.report import Report, Section
from association.life_events.forms import EventForm
from association.life_events.models import LifeEvent, Step
from association.life_events.registry import EventType, get_event_type
from association.merging.registry import get_allowed_mergeables
from cms.backoffice import detail_buttons
from cms.backoffice.link_permissions import can_view_model
from cms.backoffice.mail.local_mailbox import warn_if_emails_not_sent
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.french import french_date

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

LABEL = "Signaler un changement"
KIND_PARAMETER = "evenement"
URL_NAMES = {PERSON: "life_event_person", ORGANISATION: "life_event_organisation"}
HINTS = {
    EventKind.EMPLOYER: "La personne part travailler dans un autre établissement.",
    EventKind.FUNCTION: "Elle reste chez le même employeur.",
    EventKind.NAME: "Mariage, nom d’usage, nouveau titre.",
    EventKind.EMAIL: "Son adresse est perdue, remplacée ou mal saisie.",
    EventKind.POST_END: "Elle quitte un poste, sans nouvel employeur connu.",
    EventKind.RETIREMENT: "Elle ne participe plus au réseau.",
    EventKind.DEATH: "Tout prend fin, et son compte est fermé.",
    EventKind.DIRECTOR: "Une autre personne dirige l’organisation.",
    EventKind.RENAMING: "Sa raison sociale ou son nom d’usage change.",
    EventKind.COLLEGE: "Elle vote dans un autre collège.",
    EventKind.LEAVING: "Démission, dissolution ou radiation.",
    EventKind.ABSORPTION: "Une autre organisation reprend son activité.",
}
HIDDEN_REFUSAL_MESSAGE = (
    "Un élément que vous ne pouvez pas consulter empêche ce changement. Demandez à la personne qui "
    "administre le réseau de le saisir."
)
CHANGED_FIELDS_MESSAGE = "Vous avez modifié le changement : relisez ses conséquences avant de confirmer."


@detail_buttons.register
def get_event_buttons(record: Model, user: User) -> list[Button]:
    url_name = URL_NAMES.get(record._meta.label)
    if url_name and (access.get_allowed_types(record, user) or get_duplicate_url(record, user)):
        return [Button(LABEL, url=reverse(url_name, args=[record.pk]), icon_name="resubmit", priority=0)]
    return []


def get_duplicate_url(record: Model, user: Any) -> str:
    """Return the URL of the screen that merges the record with another, or "" if the user may not."""
    for kind in get_allowed_mergeables(user):
        if kind.model is type(record):
            return reverse("merging_with", args=[kind.labels.slug, record.pk])
    return ""


@dataclass
class Draft:
    """The form of an event and its consequences, read in a transaction that was then rolled back."""

    form: EventForm
    #: The fields are rendered in that transaction too: in a correction, they offer what the undo brings back.
    fields_html: str
    preview: Preview | None
    #: In a correction, what cannot be taken back.
    remaining: Section | None = None

    @property
    def fields_digest(self) -> str:
        return make_digest([field.data for field in self.form])


class EventFormView(RecordScreen):
    """The form of an event. A first POST shows its consequences, and a second one confirms those."""

    template_name = "association/life_events/backoffice/entry.html"
    event_type: EventType

    def get_initial(self) -> dict[str, Any]:
        return {name: value for name, value in self.request.GET.items() if name != KIND_PARAMETER}

    def get_default_choices(self) -> services.Choices:
        return {}

    def get_back_url(self) -> str:
        return self.record_url

    def build_form(self, data: Any = None) -> EventForm:
        """Return the form, on a record that is read again: what was rolled back may have altered the last."""
        record = get_object_or_404(type(self.record), pk=self.record.pk)
        form_class = import_string(self.event_type.form_class)
        return form_class(data, initial=self.get_initial(), record=record, user=self.request.user)

    def build_draft(self, data: Any = None) -> Draft:
        form = self.build_form(data)
        preview = None
        if form.is_valid():
            try:
                event = form.build_event()
                services.check_event(event)
                preview = Preview(event, self.request.user, data, self.get_default_choices())
            except BusinessRuleError as error:
                form.add_error(None, str(error))
        template_name = form.fields_template or "association/life_events/backoffice/fields.html"
        return Draft(form, render_to_string(template_name, {"form": form}, self.request), preview)

    def build_event(self) -> LifeEvent:
        form = self.build_form(self.request.POST)
        if not form.is_valid():
            raise BusinessRuleError(
                " ".join(str(error) for errors in form.errors.values() for error in errors)
            )
        return form.build_event()

    def save(self, preview: Preview) -> LifeEvent:
        return services.record_event(
            event=self.build_event(),
            user=self.request.user,
            choices=preview.rows.choices,
            seen_keys=preview.keys,
        )

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        with transaction.atomic():
            draft = self.build_draft(request.POST if "seen_fields" in request.POST else None)
            transaction.set_rollback(True)
        preview = draft.preview
        if preview is None or "confirm" not in request.POST:
            return self.render_draft(draft)
        if request.POST["seen_fields"] != draft.fields_digest:
            return self.render_draft(draft, warning=CHANGED_FIELDS_MESSAGE)
        if request.POST.get("seen_rows") != preview.digest:
            return self.render_draft(draft, warning=services.STALE_PLAN_MESSAGE)
        if preview.rows.has_errors:
            return self.render_draft(draft)
        started_at = timezone.now()
        try:
            with transaction.atomic():
                event = self.save(preview)
        except services.RowRefusal as error:
            is_hidden = any(item.key == error.key for item in preview.rows.hidden)
            return self.render_draft(draft, refusal=HIDDEN_REFUSAL_MESSAGE if is_hidden else str(error))
        except BusinessRuleError as error:
            return self.render_draft(draft, refusal=str(error))
        if event.state == LifeEvent.State.PLANNED:
            messages.success(request, f"Le changement est prévu pour le {french_date(event.on)}.")
        else:
            messages.success(request, "Le changement est enregistré.")
        warn_if_emails_not_sent(request, since=started_at)
        return redirect(event.get_backoffice_url())

    def render_draft(self, draft: Draft, refusal: str = "", warning: str = "") -> HttpResponse:
        preview = draft.preview
        typed_choices = {name: value for name, value in self.request.POST.items() if name.startswith(PREFIX)}
        context = self.get_context_data(
            draft=draft,
            preview=preview,
            title=self.event_type.kind.label,
            refusals=[refusal] if refusal else draft.form.non_field_errors(),
            has_errors=bool(draft.form.errors or (preview and preview.rows.has_errors)),
            warning=warning,
            # While a field is wrong there is no list, so hidden fields keep its choices.
            kept_choices={} if preview else typed_choices,
            media=draft.form.media + preview.rows.media if preview else draft.form.media,
        )
        return self.render_to_response(context)


class EntryView(EventFormView):
    """The list of the events that can happen to a record or, once the query string names one, its form."""

    page_title = LABEL
    model_label = ""

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        user = self.request.user
        model = apps.get_model(self.model_label)
        if not can_view_model(model):
            raise PermissionDenied
        self.record = get_object_or_404(model, pk=kwargs["pk"])
        if not get_event_buttons(self.record, user):
            raise PermissionDenied
        self.allowed_types = {str(kind.kind): kind for kind in access.get_allowed_types(self.record, user)}
        return super().dispatch(request, *args, **kwargs)

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        event_type = self.allowed_types.get(request.GET.get(KIND_PARAMETER, ""))
        refusal = get_refusal(event_type.check, self.record) if event_type else ""
        if event_type is None or refusal:
            return self.render_kinds(refusal)
        self.event_type = event_type
        return self.render_draft(self.build_draft())

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        event_type = self.allowed_types.get(request.GET.get(KIND_PARAMETER, ""))
        if event_type is None:
            return self.render_kinds()
        self.event_type = event_type
        return super().post(request, *args, **kwargs)

    def render_kinds(self, refusal: str = "") -> HttpResponse:
        self.template_name = "association/life_events/backoffice/kinds.html"
        links = [
            (event_type.kind.label, HINTS[event_type.kind], f"?{KIND_PARAMETER}={kind}")
            for kind, event_type in self.allowed_types.items()
            if not get_refusal(event_type.check, self.record)
        ]
        if url := get_duplicate_url(self.record, self.request.user):
            links.append(
                ("C’est un doublon", "Une autre fiche existe : comparez-les, puis fusionnez-les.", url)
            )
        events = LifeEvent.objects.filter(
            kind__in=list(self.allowed_types), **{self.record._meta.model_name: self.record}
        )
        recent_events = events.exclude(state=LifeEvent.State.CANCELLED)[:3]
        context = self.get_context_data(
            links=links, refusals=[refusal] if refusal else [], recent_events=recent_events
        )
        return self.render_to_response(context)


class CorrectionView(EventFormView):
    """The same form for an event that is taken back first. Even its first display writes, so it is a POST."""

    page_title = "Corriger un changement"

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        self.event = self.get_managed_event()
        self.record = self.event.record
        self.event_type = get_event_type(self.event.kind)
        return super().dispatch(request, *args, **kwargs)

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        return redirect(self.get_back_url())

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        self.initial = import_string(self.event_type.form_class).get_initial(self.event)
        self.former_choices = get_former_choices(self.event)
        try:
            undoing.check_not_cancelled(self.event)
            return super().post(request, *args, **kwargs)
        except BusinessRuleError as error:
            messages.error(request, str(error))
            return redirect(self.get_back_url())

    def get_initial(self) -> dict[str, Any]:
        return self.initial

    def get_default_choices(self) -> services.Choices:
        return self.former_choices

    def get_back_url(self) -> str:
        return self.event.get_backoffice_url()

    def build_draft(self, data: Any = None) -> Draft:
        event = LifeEvent.objects.get(pk=self.event.pk)
        steps = undoing.cancel_event(event=event, user=self.request.user)
        remaining = Report(event, steps, self.request.user).select(Step.State.REMAINS)
        draft = super().build_draft(data)
        draft.remaining = remaining
        return draft

    def save(self, preview: Preview) -> LifeEvent:
        return undoing.correct_event(
            event=self.event,
            corrected=self.build_event,
            user=self.request.user,
            choices=preview.rows.choices,
            seen_keys=preview.keys,
        )


def get_former_choices(event: LifeEvent) -> dict[str, services.Choice]:
    """Return what was chosen for each row. What passed to the event's successor follows a corrected one."""
    steps = event.steps.exclude(state=Step.State.TO_DECIDE).select_related("successor")
    return {
        step.key: services.Choice(step.outcome, None if step.successor == event.successor else step.successor)
        for step in steps
    }
