"""Departures: when a person dies or leaves the profession, all they hold ends and e-mails to them stop."""

from dataclasses import dataclass
from datetime import date

from django.db import transaction

from association.people.departure_handlers import get_departure_handlers
from association.people.models import Person, User
from association.people.services.emails import notify_former_address, send_account_notice
from association.people.services.staff import check_not_staff
from cms.core import audit
from cms.core.dated import check_not_future
from cms.core.errors import BusinessRuleError
from cms.core.modules import is_available

#: The key of `Person.departure_undo_data` that stores the person's last preferred e-mail address.
LAST_EMAIL_KEY = "address"
DEPARTURE_FIELDS = ("departed_on", "departure_reason", "departure_undo_data", "updated_at")


@dataclass(frozen=True)
class DeparturePreview:
    """French lines that say what would end today, and what others would have to take over."""

    ending: list[str]
    vacant: list[str]


@dataclass(frozen=True)
class CancelledDeparture:
    """The updated person, and French sentences that describe what could not be restored."""

    person: Person
    not_restored: list[str]


def preview_departure(person: Person) -> DeparturePreview:
    """Describe what the person's death or departure would change, without writing anything."""
    handlers = list(filter(is_available, get_departure_handlers()))
    ending = [line for handler in handlers for line in handler.describe(person)]
    vacant = [line for handler in handlers for line in handler.describe_vacancies(person)]
    return DeparturePreview(ending, vacant)


@transaction.atomic
def record_departure(*, person: Person, reason: str, on: date, user: User | None = None) -> Person:
    """Record that a person died or left the profession on a date, and end everything they hold.

    A person who had voting rights gets a last e-mail, because staff could now give their vote to anybody.

    Args:
        reason: A `Person.DepartureReason` value.

    Raises:
        BusinessRuleError: The date is in the future, a departure is already recorded, or the person is on the
            staff.
    """
    person = Person.objects.locked(person)
    person.check_not_departed()
    check_not_future(on)
    check_not_staff(person.user)
    email = person.preferred_email
    offices = [
        line
        for handler in get_departure_handlers()
        if handler.carries_vote
        for line in handler.describe(person)
    ]
    # The departure is saved first, so that code which notifies the person of an ending finds no e-mail
    # address.
    person.departed_on = on
    person.departure_reason = reason
    person.departure_undo_data = {LAST_EMAIL_KEY: email}
    person.save(update_fields=DEPARTURE_FIELDS)
    undo_data = {handler.code: handler.end(person, on, user) for handler in get_departure_handlers()}
    person.departure_undo_data = {code: rows for code, rows in undo_data.items() if rows} | {
        LAST_EMAIL_KEY: email
    }
    person.save(update_fields=DEPARTURE_FIELDS)
    changes: dict[str, list] = {
        "departed_on": [None, on],
        "departure_reason": ["", Person.DepartureReason(reason).label],
    }
    audit.record(person, "people.gone", user=user, changes=changes)
    if email and offices:
        send_account_notice(person, email, "association/people/emails/offices_ended.html", offices=offices)
    return person


def check_departed(person: Person) -> None:
    """Raise BusinessRuleError unless a death or a departure is recorded for the person."""
    if not person.has_departed():
        raise BusinessRuleError("Aucun départ n’est enregistré pour cette personne.")


@transaction.atomic
def cancel_departure(*, person: Person, user: User | None = None) -> CancelledDeparture:
    """Cancel a departure recorded by mistake, and restore what it ended.

    The person is notified, because others may have acted in their place. Their former e-mail address is
    notified too, if their e-mails now go to another one.

    Raises:
        BusinessRuleError: No departure is recorded for the person.
    """
    person = Person.objects.locked(person)
    check_departed(person)
    undo_data = person.departure_undo_data or {}
    departed_on = person.departed_on
    person.departed_on = None
    person.departure_reason = ""
    person.departure_undo_data = None
    person.save(update_fields=DEPARTURE_FIELDS)
    audit.record(person, "people.not_gone", user=user, changes={"departed_on": [departed_on, None]})
    warnings = [
        handler.restore(person, undo_data[handler.code], user)
        for handler in get_departure_handlers()
        if handler.code in undo_data
    ]
    notify_former_address(person, undo_data.get(LAST_EMAIL_KEY))
    if email := person.preferred_email:
        send_account_notice(person, email, "association/people/emails/departure_undone.html")
    not_restored = [sentence for sentences in warnings for sentence in sentences]
    return CancelledDeparture(person, not_restored)


def get_email_before_departure(person: Person) -> str | None:
    """Return the preferred e-mail address that the person had when their departure was recorded, if any."""
    return (person.departure_undo_data or {}).get(LAST_EMAIL_KEY)
