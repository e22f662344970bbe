"""The replacement of a lost or mistyped address. It is the action of an event: doors call doors.py."""

from __future__ import annotations

from contextlib import suppress
from datetime import datetime

from django.core.exceptions import ValidationError
from django.core.validators import validate_email
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from association.people.addresses import sign_in
from association.people.models import Person, PersonEmail, User
from association.people.personal_calendar.services import revoke_calendar_links
from association.people.services import staff
from association.people.services.emails import send_account_notice
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.links.tokens import MAX_REQUEST_DURATION, revoke_unbound_links
from cms.mail.models import Message, State
from cms.mail.services import cancel, queue_email

SAME_ADDRESS_MESSAGE = "La nouvelle adresse est la même que l’ancienne."


def check_can_replace(*, person: Person, former: str, address: str, user: User | None) -> None:
    """Raise BusinessRuleError if this user cannot give the person `address` instead of `former`."""
    try:
        validate_email(address)
    except ValidationError:
        raise BusinessRuleError("Cette adresse e-mail n’est pas valide.") from None
    if address == former:
        raise BusinessRuleError(SAME_ADDRESS_MESSAGE)
    account = person.user
    if account is None:
        return
    if user == account and not _is_proved(person, former, address):
        raise BusinessRuleError("Ajoutez d’abord cette adresse dans « Mon profil », et confirmez-la.")
    if not sign_in.opens_account(account, former):
        return
    if sign_in.has_staff_access(account):
        check_manages_colleague(account, user)
    check_can_sign_in_with(account, address)
    if sign_in.is_shared(address, person) and not sign_in.opens_account(account, address):
        raise BusinessRuleError(
            f"L’adresse {address} figure sur une autre fiche : elle ne peut pas ouvrir ce compte. Indiquez "
            "une adresse personnelle, ou fusionnez les deux fiches s’il s’agit de la même personne."
        )


def _is_proved(person: Person, former: str, address: str) -> bool:
    """Return whether people may choose this address themselves. Only a verified one may come to sign in."""
    emails = person.emails.trusted().filter(address=address)
    if will_sign_in(person, former, address):
        emails = emails.exclude(verified_at=None)
    return emails.exists()


def check_manages_colleague(account: User, user: User | None) -> None:
    """Raise BusinessRuleError unless the user may change the sign-in address of a staff account."""
    if user == account:
        raise BusinessRuleError("Changez votre propre adresse de connexion dans Mon espace, « Sécurité ».")
    if user is None or not user.has_perm("people.manage_roleassignment"):
        raise BusinessRuleError(
            "Cette adresse ouvre un compte de l’équipe : la personne qui administre le réseau la remplace "
            "depuis « Équipe »."
        )
    staff.check_rank_allows_action(user, account)


def check_can_sign_in_with(account: User, address: str) -> None:
    if sign_in.opens_another_account(address, account):
        raise BusinessRuleError(
            f"L’adresse {address} ouvre déjà un autre compte. S’il s’agit de la même personne, fusionnez "
            "d’abord ses deux fiches. Sinon, indiquez une autre adresse."
        )


@transaction.atomic
def replace_address(*, person: Person, former: str, address: str, user: User | None) -> None:
    """Give a person an address, and take from the former mailbox all that it opened.

    The new address takes the place of the former: it is the preferred one if that was, or if there is none.
    Links end with the address that they were sent to (cms.links.tokens).

    Args:
        former: An address of the record or of its account, or "" to lose none.
        address: It may already be on the record.

    Raises:
        BusinessRuleError: See check_can_replace().
    """
    person = Person.objects.locked(person)
    check_can_replace(person=person, former=former, address=address, user=user)
    lost = person.emails.filter(address=former).first()
    is_lost = lost is not None or sign_in.opens_account(person.user, former)
    is_preferred = lost is None or former == person.preferred_email
    if is_lost:
        cut_off_mailbox(person, former, user)
    is_told = must_tell_new_address(person, former, address)
    signs_in = will_sign_in(person, former, address)
    email = _write_to_record(person, address, lost, is_preferred=is_preferred, user=user)
    if person.user and signs_in:
        _write_to_account(person.user, email, former)
    changes = {"emails": [former if is_lost else None, address]}
    audit.record(person, "people.replace_email", user=user, changes=changes)
    if is_lost:
        notify_lost_mailbox(person, former)
    if is_told:
        send_account_notice(person, address, "association/people/emails/new_address.html", signs_in=signs_in)


def must_tell_new_address(person: Person, former: str, address: str) -> bool:
    """Return whether the new address must learn that an account acts for the person, or that it opens it."""
    if person.user is None:
        return False
    return address not in person.get_trusted_emails() or will_sign_in(person, former, address)


def will_sign_in(person: Person, former: str, address: str) -> bool:
    """Return whether a replacement lets the new address open the person's account.

    It does unless it replaces an address that opened nothing, such as a secretary's, or is not theirs alone.
    """
    account = person.user
    if account is None:
        return False
    if sign_in.opens_account(account, former):
        return True
    replaces_unverified = person.emails.filter(address=former, verified_at=None).exists()
    is_known = bool(former) and address in person.get_trusted_emails()
    if replaces_unverified or is_known or sign_in.has_staff_access(account):
        return False
    return not (sign_in.is_shared(address, person) or sign_in.opens_another_account(address, account))


def _write_to_record(
    person: Person, address: str, lost: PersonEmail | None, *, is_preferred: bool, user: User | None
) -> PersonEmail:
    email = person.emails.filter(address=address).first() or PersonEmail(person=person, address=address)
    is_vouched_for = user is not None and user.has_perm("people.change_person")
    if lost and lost.is_unverified_third_party and not is_vouched_for:
        # A corrected typing mistake is no surer than what was first given.
        email.source = email.source if email.pk else lost.source
    elif email.is_unverified_third_party or email.awaits_verification:
        email.source = ""
    if lost:
        lost.delete()
    if is_preferred:
        person.emails.update(preferred=False)
        email.preferred = True
    email.save()
    return email


def _write_to_account(account: User, email: PersonEmail, former: str) -> None:
    sign_in.give_sign_in_address(account, email.address)
    email.verified_at = email.verified_at or timezone.now()
    email.save(update_fields=["verified_at"])
    if sign_in.opens_account(account, former):
        sign_in.remove_sign_in_address(account, former, replacement=email.address)


def cut_off_mailbox(person: Person, address: str, user: User | None) -> None:
    """End what a mailbox would keep once its address has left the record. Call it before the removal."""
    if cutoff := _get_last_link_time(person, address):
        revoke_unbound_links(person, before=cutoff)
    is_reliable = person.emails.reliable().filter(address=address).exists()
    if is_reliable or sign_in.opens_account(person.user, address):
        revoke_calendar_links(person=person, user=user)
    cancel_queued_emails(person, address, user)


def _get_last_link_time(person: Person, address: str) -> datetime | None:
    """Return the latest time at which a link may have gone to an address of the person."""
    if address == person.preferred_email:
        return timezone.now()
    messages = Message.objects.sent_to(person)
    if last := messages.filter(address=address, is_secret=True).first():
        return last.created_at
    # The outbox has forgotten where the links went that are older than its own oldest message.
    first = messages.last()
    return first.created_at - MAX_REQUEST_DURATION if first else timezone.now()


def cancel_queued_emails(person: Person, address: str, user: User | None) -> None:
    messages: QuerySet[Message] = Message.objects.sent_to(person)
    if person.user:
        messages |= Message.objects.sent_to(person.user)
    for message in messages.filter(address=address, state__in=[State.QUEUED, State.CLAIMED]):
        with suppress(BusinessRuleError):  # A security warning always leaves.
            cancel(message=message, user=user)


def notify_lost_mailbox(recipient: Person | User, address: str) -> None:
    """Warn a mailbox in case it is still its owner's. Somebody else may read it, so this names nobody."""
    queue_email(
        kind="people.address_changed",
        to=address,
        template="association/people/emails/address_lost.html",
        context={},
        recipient=recipient,
    )
