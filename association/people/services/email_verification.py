"""Verification of an e-mail address that a person typed, by a link sent to that address."""

from __future__ import annotations

from datetime import timedelta

from allauth.account.models import EmailAddress
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from association.people.addresses.sign_in import copy_to_account
from association.people.models import Person, PersonEmail, User
from association.people.services.emails import add_email, notify_former_address
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.core.models import AuditEntry
from cms.links.tokens import PersonalLink
from cms.mail.mailbox_limits import check_mailbox_limit
from cms.mail.models import Message
from cms.mail.services import queue_email
from cms.security.keys import make_stable_hash

VERIFICATION_EMAIL_KIND = "people.prove_address"
EMAIL_VERIFICATION_SALT = "people.address"
VERIFIED_AUDIT_ACTION = "people.prove_email"
VERIFICATION_LINK_MAX_AGE = timedelta(days=3)
#: The limit on verification e-mails for one person in 24 hours, since they go to unverified addresses.
MAX_VERIFICATIONS_PER_DAY = 5
#: A person cannot add addresses beyond this number: « Mes données » searches every text for each one.
MAX_EMAILS_PER_PERSON = 8


@transaction.atomic
def add_own_email(*, person: Person, address: str, user: User) -> PersonEmail:
    """Add an address that the person typed and send it a verification link.

    Raises:
        BusinessRuleError: The person has MAX_EMAILS_PER_PERSON addresses, or add_email() or
            send_verification_link() refuses.
    """
    if person.emails.count() >= MAX_EMAILS_PER_PERSON:
        raise BusinessRuleError("Vous avez atteint le nombre maximal d’adresses : retirez-en une d’abord.")
    email = add_email(person=person, address=address, source=PersonEmail.FROM_SPACE, user=user)
    send_verification_link(email=email)
    return email


@transaction.atomic
def send_verification_link(*, email: PersonEmail) -> None:
    """Send or resend the verification link for an address.

    Raises:
        BusinessRuleError: The address needs no verification, or the daily limit is reached.
    """
    person = lock_record(email.person_id, Person.objects)
    if not email.awaits_verification:
        raise BusinessRuleError("Cette adresse n’a pas à être confirmée.")
    since = timezone.now() - timedelta(days=1)
    sent = Message.objects.filter(kind=VERIFICATION_EMAIL_KIND, recipient_id=person.pk, created_at__gte=since)
    if sent.count() >= MAX_VERIFICATIONS_PER_DAY:
        raise BusinessRuleError("Trop d’e-mails de confirmation ont été envoyés : réessayez demain.")
    check_mailbox_limit(purpose=VERIFICATION_EMAIL_KIND, address=email.address)
    queue_email(
        kind=VERIFICATION_EMAIL_KIND,
        to=email.address,
        template="association/people/emails/verify_email.html",
        context={"person": person, "token": EmailVerificationLink(email).token},
        recipient=person,
    )


class EmailVerificationLink(PersonalLink):
    """The link that verifies an e-mail address. It becomes invalid if staff edit the address."""

    target: PersonEmail
    purpose = EMAIL_VERIFICATION_SALT
    url_name = "espace_email_prove"
    max_age = VERIFICATION_LINK_MAX_AGE

    @classmethod
    def get_queryset(cls) -> QuerySet[PersonEmail]:
        return PersonEmail.objects.all()

    def get_recipient(self) -> str:
        return self.target.address


@transaction.atomic
def verify_person_email(*, person: Person, token: str, user: User) -> PersonEmail:
    """Mark the address of a verification link as verified. It becomes preferred if no other is in use.

    Raises:
        BusinessRuleError: The link is expired, invalid or somebody else's, or the address was edited since.
    """
    person = Person.objects.locked(person)
    link = EmailVerificationLink.load(token)
    if link is None or link.target.person_id != person.pk:
        raise BusinessRuleError("Ce lien n’est plus valable : demandez-en un autre sur cette page.")
    email = link.target
    if email.verified_at is None:
        previous_email = person.preferred_email
        email.verified_at = timezone.now()
        email.preferred = not person.emails.in_use().exists()
        email.save(update_fields=["verified_at", "preferred"])
        notify_former_address(person, previous_email)
        audit.record(
            person,
            VERIFIED_AUDIT_ACTION,
            user=user,
            data={"email": email.pk, "print": _hash_verified_address(user, email.address)},
        )
        copy_to_account(address=email.address, is_proved=True)
    return email


def get_allauth_verified_addresses(user: User | int | None) -> QuerySet:
    """Return the account's verified sign-in addresses, as a flat values_list() of strings."""
    return EmailAddress.objects.filter(user=user, verified=True).values_list("email", flat=True)


def get_all_verified_addresses(user: User) -> set[str]:
    """Return the addresses that the account itself verified, either for sign-in or on its Person."""
    verifications = AuditEntry.objects.filter(action=VERIFIED_AUDIT_ACTION, user=user)
    hashes = {data.get("print") for data in verifications.values_list("data", flat=True)}
    addresses = set(get_allauth_verified_addresses(user))
    if hashes:
        for address in PersonEmail.objects.filter(person__user=user).values_list("address", flat=True):
            if _hash_verified_address(user, address) in hashes:
                addresses.add(address)
    return addresses


def _hash_verified_address(user: User, address: str) -> str:
    """Return the hash that the audit log stores for a verified address, since staff can edit its row."""
    return make_stable_hash(EMAIL_VERIFICATION_SALT, f"{user.pk} {address}")


def get_sign_in_addresses(user: User) -> set[str]:
    """Return the addresses from which the account's password can be reset."""
    return {user.email, *get_allauth_verified_addresses(user)}
