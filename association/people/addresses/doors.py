"""What the screens call to change an address at once. Each change is an event, which can be undone."""

from __future__ import annotations

from django.db import transaction
from django.db.models import F

from association.involvements.events import EventKind
from association.life_events.models import LifeEvent
from association.life_events.services import record_event
from association.organisations.outcomes import OWN_ROWS_ONLY
from association.people.addresses import services, sign_in
from association.people.models import Person, PersonEmail, User
from association.people.services import emails, staff
from cms.core import audit
from cms.core.cleaners import canonical_email
from cms.core.dated import today
from cms.core.errors import BusinessRuleError


def change_address(*, person: Person, former: str, address: str, user: User | None) -> LifeEvent:
    """Replace an address today, and send again what the person needs. The caller checks who may.

    An organisation's contacts and invoices keep the former address: nobody reads the consequences here, and
    anybody can put an organisation's address on a record, by typing it in an order.
    """
    details = {"former": former, "address": canonical_email(address), OWN_ROWS_ONLY: True}
    event = LifeEvent(kind=EventKind.EMAIL, person=person, on=today(), details=details)
    return record_event(event=event, user=user)


@transaction.atomic
def drop_address(*, email: PersonEmail, user: User | None = None) -> Person:
    """Remove an address. What it was sent goes again to the one that remains, if any.

    Raises:
        BusinessRuleError: See `emails.remove_email()`.
    """
    person = Person.objects.locked(email.person)
    emails.check_not_sign_in_address(person, email.address, user)
    others = person.emails.reliable().exclude(pk=email.pk).order_by("-preferred", "pk")
    remaining = (
        others.filter(preferred=True).first() or others.filter(address=F("person__user__email")).first()
    )
    remaining = remaining or others.first()
    if email.awaits_verification:
        return emails.remove_email(email=email, user=user)
    if remaining is None or person.has_departed():
        services.cut_off_mailbox(person, email.address, user)
        return emails.remove_email(email=email, user=user)
    change_address(person=person, former=email.address, address=remaining.address, user=user)
    return person


@transaction.atomic
def follow_edited_addresses(*, person: Person, before: list[PersonEmail], user: User | None) -> None:
    """Turn into a change of address each of the rows `before` that a saved form overwrote or deleted.

    The row is first put back, so that the event finds it and its undo restores it.
    """
    current = {email.pk: email for email in PersonEmail.objects.filter(person=person)}
    kept_addresses = {email.address for email in current.values()}
    former_addresses = {email.address for email in before}
    for former in before:
        if former.address in kept_addresses or former.awaits_verification:
            continue
        record = Person.objects.get(pk=person.pk)
        overwritten = current.get(former.pk)
        if overwritten and overwritten.address not in former_addresses and not record.has_departed():
            former.preferred = overwritten.preferred
            former.save()
            change_address(person=record, former=former.address, address=overwritten.address, user=user)
        else:
            former.pk = None
            former.preferred = former.preferred and not record.emails.filter(preferred=True).exists()
            former.save()
            drop_address(email=former, user=user)


@transaction.atomic
def change_colleague_address(*, account: User, former: str, address: str, by: User) -> None:
    """Replace a sign-in address of a staff account, on its record too if it has one.

    Raises:
        BusinessRuleError: `by` does not manage this account, or the address opens another.
    """
    address = canonical_email(address)
    account, by = staff.lock_accounts(account, by)
    services.check_manages_colleague(account, by)
    if not sign_in.opens_account(account, former):
        raise BusinessRuleError("Cette adresse n’ouvre plus ce compte.")
    if person := Person.objects.filter(user=account).first():
        change_address(person=person, former=former, address=address, user=by)
        return
    services.check_can_sign_in_with(account, address)
    if address == former:
        raise BusinessRuleError(services.SAME_ADDRESS_MESSAGE)
    sign_in.give_sign_in_address(account, address)
    sign_in.remove_sign_in_address(account, former, replacement=address)
    audit.record(account, "people.replace_email", user=by, changes={"emails": [former, address]})
    services.notify_lost_mailbox(account, former)
