"""The page of an event, where its tasks are decided, and the confirmation that takes it back."""

from typing import Any

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.utils import timezone
from wagtail.admin import messages

from association.life_events import access, services, undoing
from association.life_events.backoffice.base import RecordScreen
from association.life_events.backoffice.choices import ChoiceList
from association.life_events.backoffice.report import Report
from association.life_events.labels import describe_event, tag_event
from association.life_events.models import LifeEvent, Step
from association.life_events.registry import get_event_type
from cms.backoffice.mail.local_mailbox import warn_if_emails_not_sent
from cms.core.errors import BusinessRuleError, get_refusal

HEADINGS = {
    Step.State.REMAINS: "Reste à corriger",
    Step.State.TO_DECIDE: "À décider par un collègue",
    Step.State.WAITING: "Attend la date d’effet",
    Step.State.DONE: "Ce qui a été fait",
    Step.State.UNDONE: "Ce qui a été annulé",
}


def get_cancel_label(event: LifeEvent) -> str:
    if event.state == LifeEvent.State.CANCELLED:
        return "Annuler ce qui reste"
    return "Retirer ce changement" if event.state == LifeEvent.State.PLANNED else "Annuler ce changement"


class EventView(RecordScreen):
    page_title = "Changement de situation"
    template_name = "association/life_events/backoffice/event.html"

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        self.event = get_object_or_404(LifeEvent, pk=kwargs["pk"])
        self.record = self.event.record
        if not self.is_readable():
            raise PermissionDenied
        return super().dispatch(request, *args, **kwargs)

    def is_readable(self) -> bool:
        events = LifeEvent.objects.filter(pk=self.event.pk)
        return access.filter_readable_events(events, self.request.user).exists()

    def get_own_tasks(self) -> ChoiceList:
        user = self.request.user
        tasks = [
            (step, item)
            for step, item in services.get_tasks(self.event, user)
            if user.has_perm(step.permission) and item.get_choices(user)
        ]
        refusals = {item.key: step.refusal for step, item in tasks}
        items = [item for _, item in tasks]
        return ChoiceList(items, user, self.request.POST, refusals=refusals, are_tasks=True)

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        return self.render_page(self.get_own_tasks())

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        tasks = self.get_own_tasks()
        if tasks.has_errors:
            return self.render_page(tasks, "Rien n’a été enregistré : corrigez les erreurs ci-dessous.")
        if "confirm" not in request.POST or not tasks.choices:
            messages.warning(request, "Aucune décision n’a été enregistrée.")
            return redirect(request.path)
        started_at = timezone.now()
        try:
            services.decide(event=self.event, choices=tasks.choices, user=self.request.user)
        except BusinessRuleError as error:
            return self.render_page(tasks, str(error))
        messages.success(request, "Votre décision est enregistrée.")
        warn_if_emails_not_sent(request, since=started_at)
        return redirect(request.path if self.is_readable() else "wagtailadmin_home")

    def render_page(self, tasks: ChoiceList, refusal: str = "") -> HttpResponse:
        event = self.event
        user = self.request.user
        steps = list(event.steps.select_related("successor"))
        own_keys = {line.key for line in tasks.lines}
        report = Report(event, [step for step in steps if step.key not in own_keys], user)
        can_manage = access.can_manage(event, user)
        can_correct = can_manage and not get_refusal(undoing.check_not_cancelled, event)
        can_cancel = can_correct or (can_manage and any(step.state == Step.State.REMAINS for step in steps))
        context = self.get_context_data(
            event=event,
            title=describe_event(event, user),
            status=tag_event(event),
            tasks=tasks,
            reports={heading: report.select(state) for state, heading in HEADINGS.items()},
            refusals=[refusal] if refusal else [],
            can_manage=can_manage,
            can_correct=can_correct,
            cancel_label=get_cancel_label(event) if can_cancel else "",
            media=tasks.media,
        )
        return self.render_to_response(context)


class CancelView(RecordScreen):
    """The confirmation says what is already known to remain. The page of the event then lists what did."""

    template_name = "association/life_events/backoffice/cancel.html"

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        self.event = self.get_managed_event()
        self.record = self.event.record
        return super().dispatch(request, *args, **kwargs)

    def get_page_title(self) -> str:
        return get_cancel_label(self.event)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        event = self.event
        user = self.request.user
        changes = get_event_type(event.kind).get_changes(event)
        steps = undoing.get_steps_to_undo(event)
        for step in steps:
            step.refusal = get_refusal(undoing.check_can_undo, step, changes[step.part], user)
            step.state = Step.State.REMAINS if step.refusal else Step.State.UNDONE
        obstacles = [step.refusal for step in steps if step.refusal and not step.involvement]
        if not steps and (refusal := get_refusal(undoing.check_not_cancelled, event)):
            obstacles.append(refusal)
        report = Report(event, steps, user)
        return super().get_context_data(**kwargs) | {
            "event": event,
            "title": describe_event(event, user),
            "obstacles": dict.fromkeys(obstacles),
            "undone": report.select(Step.State.UNDONE),
            "remaining": report.select(Step.State.REMAINS),
            "has_messages": any(step.message_ids for step in steps if not step.refusal),
        }

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        started_at = timezone.now()
        try:
            remaining = undoing.cancel_event(event=self.event, user=self.request.user)
        except BusinessRuleError as error:
            messages.error(request, str(error))
            return redirect(self.event.get_backoffice_url())
        if remaining:
            messages.warning(
                request, "Le changement est annulé, sauf ce qui figure sous « Reste à corriger »."
            )
        else:
            messages.success(request, "Le changement est annulé.")
        warn_if_emails_not_sent(request, since=started_at)
        return redirect(self.event.get_backoffice_url())
