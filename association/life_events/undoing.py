"""The services that take an event back: a planned one is withdrawn or corrected, and a mistake undone."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from association.involvements.events import MOVES, Change, Outcome, Undoing
from association.involvements.registry import get_all_involvements
from association.life_events import services
from association.life_events.journal import restore_rows
from association.life_events.models import LifeEvent, Step
from association.life_events.plans import is_allowed
from association.life_events.registry import get_event_type
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.mail.corrections import collect_messages, correct_messages

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

ERASED_MESSAGE = "Le détail de ce changement a été effacé : enregistrez plutôt le changement inverse."
NOT_ALLOWED_MESSAGE = "Votre rôle ne permet pas de revenir sur cette décision : voyez avec qui l’a prise."


def check_not_cancelled(event: LifeEvent) -> None:
    if event.state == LifeEvent.State.CANCELLED:
        raise BusinessRuleError("Ce changement est déjà annulé.")


@transaction.atomic
def cancel_event(*, event: LifeEvent, user: User | None) -> list[Step]:
    """Take an event back, and return the steps that remain, each with the correcting step in `refusal`.

    Whoever was told of what is taken back gets a correction. A step that remains is tried again if the event
    is cancelled again.

    Raises:
        BusinessRuleError: Nothing is left to take back, or one of the event's own actions cannot be.
    """
    event = services.lock_event(event)
    steps = get_steps_to_undo(event)
    if not steps:
        check_not_cancelled(event)
    changes = get_event_type(event.kind).get_changes(event)
    if event.state != LifeEvent.State.CANCELLED:
        event.state = LifeEvent.State.CANCELLED
        event.refusal = ""
        event.cancelled_by = user
        event.cancelled_at = timezone.now()
        event.save()
    event.steps.exclude(pk__in=[step.pk for step in steps]).update(state=Step.State.UNDONE)
    with collect_messages() as notices:
        for step in steps:
            _undo_or_leave(step, changes[step.part], user)
    message_ids = [pk for step in steps if step.state == Step.State.UNDONE for pk in step.message_ids]
    correct_messages(message_ids, told={notice.address for notice in notices}, user=user)
    services.reopen_tasks(event)
    audit.record(event, "life_events.cancel", user=user)
    return [step for step in steps if step.state == Step.State.REMAINS]


@transaction.atomic
def correct_event(
    *,
    event: LifeEvent,
    corrected: LifeEvent | Callable[[], LifeEvent],
    user: User | None,
    choices: services.Choices | None = None,
    seen_keys: Collection[str] | None = None,
) -> LifeEvent:
    """Replace an event by another, which is not saved yet. See `cancel_event()` and `record_event()`.

    Args:
        corrected: The event, or a function that builds it from the records once the first is taken back.
    """
    check_not_cancelled(services.lock_event(event))
    cancel_event(event=event, user=user)
    corrected = corrected() if callable(corrected) else corrected
    return services.record_event(event=corrected, user=user, choices=choices, seen_keys=seen_keys)


def get_steps_to_undo(event: LifeEvent) -> list[Step]:
    """Return the applied steps, latest first. The event's own actions lead: the dead can hold nothing."""
    steps = event.steps.filter(state__in=[Step.State.DONE, Step.State.REMAINS], applied_at__isnull=False)
    return sorted(steps.order_by("-applied_at", "-pk"), key=lambda step: bool(step.involvement))


def check_can_undo(step: Step, change: Change, user: User | None) -> tuple[Outcome, Undoing]:
    """Return what takes a step back. Raise BusinessRuleError if it is already known that nothing can."""
    outcome, row = _find(step, change)
    if outcome is None or step.journal is None:
        raise BusinessRuleError(ERASED_MESSAGE)
    if step.involvement and step.journal and not is_allowed(outcome, user):
        raise BusinessRuleError(NOT_ALLOWED_MESSAGE)
    if step.involvement and step.journal and change.kind in MOVES:
        change.record.check_not_departed()  # The departure did not find this row, and so did not end it.
    if not step.involvement:
        _check_not_superseded(step, change)
    undoing = Undoing(
        row=row,
        change=replace(change, successor=step.successor or change.successor),
        result=step.result,
        user=user,
        restore_rows=partial(restore_rows, step.journal, outcome.unwatched),
    )
    outcome.check_undo(undoing)
    return outcome, undoing


def _check_not_superseded(step: Step, change: Change) -> None:
    """Refuse if a later move deleted a row that the step added: undoing that move would bring it back."""
    added = {(entry["model"], entry["pk"]) for entry in step.journal or () if "before" not in entry}
    if not added or change.kind not in MOVES:
        return
    later = Step.objects.filter(event__person=change.record, event__kind__in=MOVES, event__gt=step.event_id)
    for other in later.filter(state=Step.State.DONE):
        if any(
            "after" not in entry and (entry["model"], entry["pk"]) in added for entry in other.journal or ()
        ):
            raise BusinessRuleError(f"Annulez d’abord le changement saisi depuis : « {other.event} ».")


def _undo_or_leave(step: Step, change: Change, user: User | None) -> None:
    change.record.refresh_from_db()
    try:
        with transaction.atomic():
            outcome, undoing = check_can_undo(step, change, user)
            outcome.undo(undoing)
    except BusinessRuleError as error:
        if not step.involvement:
            raise
        step.state = Step.State.REMAINS
        step.refusal = str(error)
    else:
        step.state = Step.State.UNDONE
        step.refusal = ""
        step.journal = step.result = None
    step.save()


def _find(step: Step, change: Change) -> tuple[Outcome | None, object]:
    """Return the outcome of a step, or None if its app no longer declares it, and its row."""
    if not step.involvement:
        return _pick(get_event_type(change.kind).actions, step), change.record
    for involvement in get_all_involvements():
        if involvement.code == step.involvement:
            row = involvement.model._base_manager.filter(pk=step.row_id).first()
            return _pick(involvement.outcomes.get(change.kind, ()), step), row
    return None, None


def _pick(outcomes: Sequence[Outcome], step: Step) -> Outcome | None:
    return next((outcome for outcome in outcomes if outcome.code == step.outcome), None)
