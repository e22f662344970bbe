"""What a death or a retirement does to the person's own record. Each involvement deals with its own rows."""

from contextlib import suppress
from datetime import date
from html import unescape

from django.db import transaction
from django.db.models import QuerySet
from django.utils.html import conditional_escape, strip_tags

from association.involvements.events import Change, EventKind
from association.involvements.registry import get_all_involvements
from association.life_events.models import LifeEvent, Step
from association.life_events.plans import get_held_rows, get_reading
from association.people.models import Person, User
from association.people.services import staff
from association.people.services.emails import (
    notify_former_address,
    send_account_notice,
    send_undo_notice,
    withdraw_undo_notice,
)
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.mail import kinds
from cms.mail.models import Message, State
from cms.mail.services import cancel

#: The code of the event's action that marks the person as departed. Its result has their last address.
DEPARTURE_ACTION = "depart"
RETURN_TEMPLATE = "association/people/emails/departure_undone.html"


def get_departure_kind(reason: str) -> EventKind:
    return EventKind.DEATH if reason == Person.DepartureReason.DIED else EventKind.RETIREMENT


def get_departure_event(person: Person) -> LifeEvent | None:
    """Return the event to cancel if the person's death or retirement was a mistake.

    A merged record also has that of the other record, which may have another date.
    """
    kind = get_departure_kind(person.departure_reason)
    events = LifeEvent.objects.filter(person=person, kind=kind, state=LifeEvent.State.DONE)
    return max(events, key=lambda event: (event.on == person.departed_on, event.pk), default=None)


def get_email_before_departure(person: Person) -> str | None:
    """Return the preferred e-mail address that the person had when their departure was recorded, if any."""
    if not person.has_departed():
        return None
    # The step of a record that was merged into this one has that record as its row.
    steps = Step.objects.filter(event__person=person, outcome=DEPARTURE_ACTION, state=Step.State.DONE)
    # A merge brings the departure of the other record, which may have had no address.
    results = steps.filter(involvement="", row_id=person.pk).order_by("-pk").values_list("result", flat=True)
    return next((result["address"] for result in results if result and result["address"]), None)


@transaction.atomic
def mark_as_departed(*, person: Person, reason: str, on: date, user: User | None = None) -> None:
    """Mark a person as departed, and cancel their queued e-mails. A retired person keeps the earlier date.

    Raises:
        BusinessRuleError: The person is on the staff.
    """
    person = Person.objects.locked(person)
    staff.check_not_staff(person.user)
    former_date = person.departed_on
    former_reason = person.get_departure_reason_display()
    person.departed_on = min(former_date or on, on)
    person.departure_reason = reason
    person.save(update_fields=["departed_on", "departure_reason", "updated_at"])
    changes: dict[str, list] = {
        "departed_on": [former_date, person.departed_on],
        "departure_reason": [former_reason, person.get_departure_reason_display()],
    }
    audit.record(person, "people.gone", user=user, changes=changes)
    for message in get_queued_messages(person):
        with suppress(BusinessRuleError):  # It has been sent in the meantime.
            cancel(message=message, user=user)
    withdraw_undo_notice(person, RETURN_TEMPLATE)


def get_queued_messages(person: Person) -> QuerySet[Message]:
    """Return the e-mails that a departure cancels. Security warnings still leave."""
    return (
        Message.objects.sent_to(person).filter(state=State.QUEUED).exclude(kind__in=kinds.get_warning_codes())
    )


def confirm_return(*, person: Person, departed_on: date, address: str | None, user: User | None) -> None:
    """Log that a departure was undone, and tell the person, because others may have acted in their place.

    Args:
        address: Their address at the departure. It is told too, if their e-mails now go to another one.
    """
    audit.record(
        person, "people.not_gone", user=user, changes={"departed_on": [departed_on, person.departed_on]}
    )
    if person.has_departed():
        return
    notify_former_address(person, address)
    if email := person.preferred_email:
        send_undo_notice(person, email, RETURN_TEMPLATE)


def describe_votes(change: Change) -> list[str]:
    """Return, in plain French, each thing that gives a vote to the person of a departure."""
    reading = get_reading(change, None)
    return [
        unescape(strip_tags(conditional_escape(involvement.describe(row, reading).text)))
        for involvement in get_all_involvements()
        if involvement.carries_vote
        for row in get_held_rows(involvement, change, reading)
    ]


def notify_of_lost_votes(change: Change) -> None:
    """Tell the person of a departure which votes they lose, without the reason."""
    person = change.record
    template = "association/people/emails/offices_ended.html"
    send_account_notice(
        person, person.preferred_email, template, offices=describe_votes(change), on=change.on
    )


def close_account(*, person: Person, user: User | None) -> None:
    if person.user:
        staff.deactivate_account(person.user, user)


def reopen_account(*, person: Person, user: User | None) -> None:
    """Reopen the account that a death closed.

    If it has since been given a role, or reopened and closed again, only a staff manager may reopen it.
    """
    account = person.user
    if account is None or account.is_active or staff.get_rank_if_active(account):
        return
    departure = AuditEntry.objects.for_instance(person).filter(action="people.gone").order_by("pk").last()
    later_entries = AuditEntry.objects.for_instance(account).filter(pk__gt=departure.pk if departure else 0)
    if not later_entries.filter(action="people.reopen_account").exists():
        staff.reactivate_account(account, user)
