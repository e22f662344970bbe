"""Services that manage a person's e-mail addresses. Only one address, the preferred one, receives e-mail."""

from __future__ import annotations

from collections.abc import Iterable
from typing import cast
from uuid import uuid4

from allauth.account.models import EmailAddress
from django.core.exceptions import ValidationError
from django.core.validators import validate_email
from django.db import transaction
from django.db.models import Exists, F, OuterRef, QuerySet
from django.utils import timezone

from association.people.models import Person, PersonEmail, User
from cms.core import audit
from cms.core.cleaners import canonical_email
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message, State
from cms.mail.services import queue_email


@transaction.atomic
def add_email(*, person: Person, address: str, source: str = "", user: User | None = None) -> PersonEmail:
    """Add an e-mail address to a person. Their first address becomes the preferred one.

    An address that people type for themselves is not used until verified (see email_verification.py).

    Raises:
        BusinessRuleError: The address is invalid or already recorded, or the person was erased meanwhile.
    """
    person = Person.objects.locked(person)
    address = canonical_email(address)
    try:
        validate_email(address)
    except ValidationError:
        raise BusinessRuleError("Cette adresse e-mail n’est pas valide.") from None
    if person.emails.filter(address=address).exists():
        raise BusinessRuleError("Cette adresse est déjà enregistrée.")
    previous_email = person.preferred_email
    email = PersonEmail.objects.create(
        person=person,
        address=address,
        source=source,
        preferred=source != PersonEmail.FROM_SPACE and not person.emails.in_use().exists(),
    )
    audit.record(person, "people.add_email", user=user, changes={"emails": [None, address]})
    notify_former_address(person, previous_email)
    if person.user_id:
        notify_new_addresses([email.pk])
    return email


@transaction.atomic
def set_preferred_email(*, email: PersonEmail, user: User | None = None) -> PersonEmail:
    """Make an address the preferred one. A third-party address counts as reliable once it is chosen.

    Raises:
        BusinessRuleError: The person typed the address and has not verified it yet.
    """
    person = Person.objects.locked(email.person)
    email = PersonEmail.objects.get(pk=email.pk, person=person)
    if email.awaits_verification:
        raise BusinessRuleError(
            "Cette adresse n’est pas encore confirmée : ouvrez le lien envoyé par e-mail."
        )
    previous_email = person.preferred_email
    person.emails.filter(preferred=True).update(preferred=False)
    email.preferred = True
    if email.is_unverified_third_party:
        email.source = ""
    email.save(update_fields=["preferred", "source"])
    audit.record(
        person, "people.prefer_email", user=user, changes={"preferred": [previous_email, email.address]}
    )
    notify_former_address(person, previous_email)
    return email


@transaction.atomic
def remove_email(*, email: PersonEmail, user: User | None = None) -> Person:
    """Remove an address. If it was preferred, the account's address or else the oldest one replaces it.

    A reliable address is notified when somebody other than the person removes it.

    Raises:
        BusinessRuleError: It is the last address of a person who has an account, or it is a sign-in address.
    """
    person = Person.objects.locked(email.person)
    email = PersonEmail.objects.get(pk=email.pk, person=person)
    others = person.emails.trusted().exclude(pk=email.pk).order_by("pk")
    if person.user_id and not email.awaits_verification and not others.exists():
        raise BusinessRuleError("C’est la seule adresse de cette personne : ajoutez-en une autre d’abord.")
    check_not_sign_in_address(person, email.address, user)
    was_preferred = email.preferred
    previous_email = person.preferred_email
    by_another = user is None or user.pk != person.user_id
    # Notify a reliable address that somebody else removes, because it will no longer be warned when an
    # account is linked (account_linking.notify_account_linked).
    address_to_notify = (
        email.address if by_another and person.emails.reliable().contains(email) else previous_email
    )
    audit.record(person, "people.remove_email", user=user, changes={"emails": [email.address, None]})
    email.delete()
    account_emails = others.filter(address=F("person__user__email"))
    if was_preferred and (replacement := account_emails.first() or others.first()):
        replacement.preferred = True
        replacement.save(update_fields=["preferred"])
    notify_former_address(person, address_to_notify)
    return person


def check_not_sign_in_address(person: Person, address: str, user: User | None) -> None:
    """Raise BusinessRuleError if the address is a verified sign-in address of the person's active account.

    Removing it from the Person alone would still let whoever reads that mailbox reset the password.

    Args:
        user: The account that is removing the address. It determines the error message.
    """
    if not EmailAddress.objects.filter(
        user__person=person, user__is_active=True, email=address, verified=True
    ):
        return
    if user and user.pk == person.user_id:
        raise BusinessRuleError(
            "Cette adresse sert à vous connecter : remplacez-la dans « Sécurité ». Elle sera alors aussi "
            "retirée de votre fiche."
        )
    raise BusinessRuleError(
        f"{address} est l’adresse de connexion de cette personne : remplacez-la avec « Signaler un "
        "changement », sur sa fiche."
    )


def notify_former_address(person: Person, former_address: str | None) -> None:
    """Notify the person's former address if it is not their preferred address any more.

    Whoever receives our e-mails can respond in the person's name, so the person must learn of the change.
    """
    person = Person.objects.get(pk=person.pk)
    if former_address and former_address != person.preferred_email:
        queue_email(
            kind="people.address_changed",
            to=former_address,
            template="association/people/emails/address_changed.html",
            context={"person": person},
            recipient=person,
        )


def notify_new_addresses(email_ids: Iterable[int] | QuerySet) -> None:
    """Notify newly added reliable addresses of the account that acts for their person.

    The account may have been opened from a wrong address before the right one was known. The account's own
    sign-in addresses are skipped.
    """
    new_emails = PersonEmail.objects.reliable().filter(pk__in=email_ids, person__user__is_active=True)
    sign_in_addresses = EmailAddress.objects.filter(
        user=OuterRef("person__user"), email=OuterRef("address"), verified=True
    )
    for email in new_emails.exclude(Exists(sign_in_addresses)).select_related("person__user"):
        person = email.person
        user = cast(User, person.user)
        send_account_notice(
            person, email.address, "association/people/emails/account_linked.html", account=user.email
        )


def send_account_notice(person: Person, address: str, template: str, **extra_context: object) -> None:
    """Send a security notice about a person's account, as an e-mail that nobody can cancel."""
    context = {"person": person, **extra_context}
    queue_email(
        kind="people.account_notice", to=address, template=template, context=context, recipient=person
    )


def send_undo_notice(person: Person, address: str, template: str) -> None:
    """Tell a person that an event was taken back. `withdraw_undo_notice()` can still stop it."""
    queue_email(
        kind="people.account_notice",
        to=address,
        template=template,
        context={"person": person},
        recipient=person,
        key=f"{template}:{uuid4()}",
    )


def withdraw_undo_notice(person: Person, template: str) -> None:
    """Cancel the notice if it has not left. A correction undoes an event only to enter it again."""
    notices = Message.objects.sent_to(person).filter(state=State.QUEUED, key__startswith=f"{template}:")
    notices.update(state=State.CANCELLED, settled_at=timezone.now())
