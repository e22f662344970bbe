"""The services that enter an event, decide what it left to a colleague, and complete it on its day."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

from django.db import transaction
from django.utils import timezone

from association.involvements.events import MOVES, PERSON_EVENTS, Outcome
from association.life_events.journal import watch_rows
from association.life_events.models import LifeEvent, Step
from association.life_events.plans import Item, get_reading, plan_event
from association.life_events.registry import get_event_type
from cms.core import audit
from cms.core.dated import check_not_future, today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.core.modules import is_permission_available
from cms.mail.corrections import collect_messages

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

STALE_PLAN_MESSAGE = "La liste a changé depuis que vous l’avez ouverte : relisez-la avant de confirmer."
CRASH_MESSAGE = "Une erreur imprévue l’a interrompu. Prévenez la personne qui administre le site."


@dataclass(frozen=True)
class Choice:
    """The code of the outcome chosen for an item, and who gets the row if not the successor of the event."""

    outcome: str
    successor: Any = None


class RowRefusal(BusinessRuleError):
    """The refusal of a row's outcome. Its message is only for whoever may read the row."""

    def __init__(self, message: str, key: str) -> None:
        super().__init__(message)
        self.key = key


type Choices = Mapping[str, Choice]
type Work = tuple[Step, Item]


@transaction.atomic
def record_event(
    *,
    event: LifeEvent,
    user: User | None,
    choices: Choices | None = None,
    seen_keys: Collection[str] | None = None,
) -> LifeEvent:
    """Save an event and apply all of it or nothing. What the user may not decide becomes a task.

    Args:
        choices: By `Item.key`. Any other item gets its usual outcome.
        seen_keys: The keys of the items that the user was shown.

    Raises:
        BusinessRuleError: The event is refused, the items are not those seen, or an outcome is refused.
    """
    _lock_event_record(event)
    check_event(event)
    items = plan_event(event, user)
    if seen_keys is not None and set(seen_keys) != {item.key for item in items}:
        raise BusinessRuleError(STALE_PLAN_MESSAGE)
    event.created_by = user
    event.state = LifeEvent.State.PLANNED if event.on > today() else LifeEvent.State.DONE
    event.save()
    audit.record(event, "life_events.record", user=user)
    work = [(_build_step(event, item), item) for item in items]
    for step, item in work:
        _choose(step, item, (choices or {}).get(item.key), user)
    _carry_out(work, user)
    return event


@transaction.atomic
def decide(*, event: LifeEvent, choices: Choices, user: User) -> None:
    """Apply the outcomes that a colleague chooses for the tasks of an event.

    Raises:
        BusinessRuleError: One of them is no longer a task, or an outcome is refused.
    """
    event = lock_event(event)
    work = [(step, item) for step, item in get_tasks(event, user) if item.key in choices]
    if not work or len(work) != len(choices):
        raise BusinessRuleError(STALE_PLAN_MESSAGE)
    for step, item in work:
        _choose(step, item, choices[item.key], user)
    audit.record(event, "life_events.decide", user=user)
    _carry_out(work, user)


def get_tasks(event: LifeEvent, user: User | None) -> list[Work]:
    """Return the steps that are still to decide, with their items. A row that has gone needs no decision."""
    steps = list(event.steps.filter(state=Step.State.TO_DECIDE))
    items = {item.key: item for item in plan_event(event, user)} if steps else {}
    return [(step, items[step.key]) for step in steps if step.key in items]


def apply_due_events() -> None:
    """Complete the planned events whose day has come, and drop the tasks that need no decision any more.

    An event that fails does not stop the others. The first unexpected error is raised at the end.
    """
    failures = []
    planned = LifeEvent.objects.filter(state=LifeEvent.State.PLANNED)
    for event in planned.filter(on__lte=today()).reverse():
        try:
            _complete(event)
        except BusinessRuleError as error:
            planned.filter(pk=event.pk).update(refusal=str(error))
        except Exception as failure:  # noqa: BLE001 (raised below)
            planned.filter(pk=event.pk).update(refusal=CRASH_MESSAGE)
            failures.append(failure)
    for event in LifeEvent.objects.filter(steps__state=Step.State.TO_DECIDE).distinct():
        drop_settled_tasks(event)
    if failures:
        raise failures[0]


def drop_settled_tasks(event: LifeEvent) -> None:
    """Cancel the tasks whose rows need no decision any more. Those of a module that is off wait."""
    open_ids = [step.pk for step, _ in get_tasks(event, None)]
    gone = event.steps.filter(state=Step.State.TO_DECIDE).exclude(pk__in=open_ids)
    settled_ids = [step.pk for step in gone if is_permission_available(step.permission)]
    gone.filter(pk__in=settled_ids).update(state=Step.State.UNDONE)


def reopen_tasks(cancelled: LifeEvent) -> None:
    """Bring back the tasks of the record's other events, if the cancelled one had ended their rows."""
    side = "person" if cancelled.kind in PERSON_EVENTS else "organisation"
    others = LifeEvent.objects.filter(**{side: cancelled.record}).exclude(state=LifeEvent.State.CANCELLED)
    for event in others.filter(steps__state=Step.State.UNDONE).distinct():
        event.steps.filter(state=Step.State.UNDONE).update(state=Step.State.TO_DECIDE)
        drop_settled_tasks(event)


@transaction.atomic
def _complete(event: LifeEvent) -> None:
    """Apply what waited for the day, and the usual outcome to what the record has come to hold since."""
    event = lock_event(event)
    if event.state != LifeEvent.State.PLANNED:
        return
    if event.kind in PERSON_EVENTS and event.record.has_departed(event.on):
        raise BusinessRuleError(event.record.departure_message)
    event.state = LifeEvent.State.DONE
    event.refusal = ""
    event.save(update_fields=["state", "refusal"])
    user = event.created_by
    steps = {step.key: step for step in event.steps.all()}
    work = []
    for item in plan_event(event, user):
        step = steps.pop(item.key, None) or _build_step(event, item)
        if step.pk is None and _is_spared_on_the_day(event, item):
            continue
        is_outdated = step.state == Step.State.WAITING and not _is_ready(step, item)
        if step.pk is None or is_outdated:
            _choose(step, item, None, user)
        if step.state in (Step.State.WAITING, Step.State.TO_DECIDE):
            work.append((step, item))
    event.steps.filter(state=Step.State.WAITING, pk__in=[step.pk for step in steps.values()]).delete()
    audit.record(event, "life_events.apply")
    _carry_out(work, user, may_leave_tasks=True)


def _is_spared_on_the_day(event: LifeEvent, item: Item) -> bool:
    """Return whether a planned event leaves alone a row that it did not list when it was entered.

    Of two posts that end on one day with one employer, only the one entered last listed what depends on them.
    """
    if item.usual.spares_later_row(item.row, item.change):
        return True
    same_day = LifeEvent.objects.filter(kind__in=MOVES, person=event.person_id, on=event.on)
    moves = same_day.exclude(state=LifeEvent.State.CANCELLED)
    decided = Step.objects.filter(event__in=moves, involvement=item.involvement_code, row_id=item.row.pk)
    return item.change.kind in MOVES and item.involvement is not None and decided.exists()


def _lock_event_record(event: LifeEvent) -> None:
    """Lock the record of an event until the end of the transaction, and read it again."""
    lock_record(event.record, full=True, if_missing="Cette fiche vient d’être supprimée ou fusionnée.")
    event.record.refresh_from_db()


def lock_event(event: LifeEvent) -> LifeEvent:
    _lock_event_record(event)
    return lock_record(event)


def check_event(event: LifeEvent) -> None:
    """Raise BusinessRuleError if an unsaved event is refused, whatever is chosen for its rows."""
    event_type = get_event_type(event.kind)
    event_type.check(event.record)
    if not event_type.can_be_planned:
        check_not_future(event.on)
    _check_not_planned(event)
    event_type.check_event(event)


def _check_not_planned(event: LifeEvent) -> None:
    same = LifeEvent.objects.filter(
        state=LifeEvent.State.PLANNED,
        kind=event.kind,
        on=event.on,
        person=event.person,
        organisation=event.organisation,
    )
    if any(other.details == event.details for other in same):
        raise BusinessRuleError("Ce changement est déjà prévu à cette date.")


def _build_step(event: LifeEvent, item: Item) -> Step:
    return Step(event=event, part=item.part, involvement=item.involvement_code, row_id=item.row.pk)


def _choose(step: Step, item: Item, choice: Choice | None, user: User | None) -> None:
    """Give a step its outcome, or make it a task if nobody chose and the user may not."""
    allowed = {outcome.code: outcome for outcome in item.get_choices(user)}
    if choice and choice.outcome not in allowed:
        raise BusinessRuleError(STALE_PLAN_MESSAGE)
    outcome = allowed[choice.outcome] if choice else item.usual
    step.outcome = outcome.code
    step.state = Step.State.WAITING
    step.permission = step.refusal = ""
    step.successor = None
    if outcome.needs_successor:
        step.successor = (choice and choice.successor) or item.change.successor
    lacks_successor = outcome.needs_successor and step.successor is None
    if choice and lacks_successor:
        raise BusinessRuleError("Indiquez à qui passe chaque élément qui change de mains.")
    awaits_staff = choice is None and step.event.is_unconfirmed and outcome.needs_confirmation
    if not allowed or lacks_successor or awaits_staff:
        _make_task(step, outcome)


def _make_task(step: Step, outcome: Outcome, refusal: str = "") -> None:
    step.state = Step.State.TO_DECIDE
    step.permission = outcome.permission or get_event_type(step.event.kind).permission
    step.refusal = refusal


def _find_outcome(step: Step, item: Item) -> Any:
    return next((outcome for outcome in item.outcomes if outcome.code == step.outcome), None)


def _is_ready(step: Step, item: Item) -> bool:
    """Return whether the outcome of a step is still offered, and its successor is neither erased nor gone."""
    outcome = _find_outcome(step, item)
    has_successor = step.successor is not None and not step.successor.has_departed()
    return bool(outcome and (has_successor or not outcome.needs_successor))


def _carry_out(work: Sequence[Work], user: User | None, *, may_leave_tasks: bool = False) -> None:
    """Save the steps in the order of their stages, and apply those that need not wait.

    Args:
        may_leave_tasks: Nobody is there to read a refusal, so a refused row becomes a task.
    """
    staged = [(step, item, _find_outcome(step, item) or item.usual) for step, item in work]
    for step, item, outcome in sorted(staged, key=lambda entry: entry[2].stage):
        is_due = step.event.on <= today() or outcome.applies_at_once(item.row, item.change)
        if step.state == Step.State.WAITING and is_due:
            try:
                _apply(step, item, outcome, user)
            except BusinessRuleError as error:
                if item.involvement is None:
                    raise
                if not may_leave_tasks:
                    raise RowRefusal(f"{item.involvement.label} : {error}", item.key) from None
                _make_task(step, outcome, str(error))
        step.save()


@transaction.atomic
def _apply(step: Step, item: Item, outcome: Outcome, user: User | None) -> None:
    change = replace(item.change, successor=step.successor or item.change.successor)
    change.record.refresh_from_db()
    step.journal = []
    # An earlier outcome may have dealt with the row, as the end of a role does with its invitations.
    if (row := _reload(item, user)) is not None:
        with collect_messages() as messages, watch_rows(outcome.get_watched_rows(row, change)) as journal:
            result = outcome.apply(row, change, user)
        step.journal = journal
        step.result = result
        step.message_ids = [message.pk for message in messages]
        step.applied_at = timezone.now()
    step.state = Step.State.DONE


def _reload(item: Item, user: User | None) -> Any:
    """Return the row of an item as it is now, or None if it is no longer held."""
    involvement = item.involvement
    if involvement is None:
        return item.change.record
    rows = involvement.get_rows().filter(involvement.get_held_filter(item.change), pk=item.row.pk)
    return involvement.prepare(rows, get_reading(item.change, user)).first()
