"""Detaching a person from somebody else's account, after a wrong merge or because of a shared mailbox."""

from __future__ import annotations

from collections.abc import Iterable
from typing import cast

from django.db import transaction
from django.db.models import Count, Q, QuerySet
from django.utils import timezone

from association.people.models import Person, PersonEmail, PublicProfile, User
from association.people.services import account_names, staff
from association.people.services.email_verification import get_all_verified_addresses, get_sign_in_addresses
from association.people.services.emails import remove_email, send_account_notice
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.security import security_log
from cms.security.models import SecurityEvent


def check_detachable(person: Person) -> User:
    """Return the person's account, or raise BusinessRuleError if it cannot be detached from them."""
    account = person.user
    if account is None:
        raise BusinessRuleError("Cette fiche n’a plus de compte.")
    person.check_not_departed()
    staff.check_not_staff(account)
    return account


@transaction.atomic
def detach_account(*, person: Person, user: User, keep: Iterable[PersonEmail] | None = None) -> Person:
    """Unlink a person from their account, which stays active but is signed out.

    Everything that would link the two again is removed. The person loses their RPPS number, which may be a
    namesake's, and the addresses not in `keep`. The account loses its Pro Santé Connect identity, which may
    be the person's, and its name, which came from the person. Both are notified by e-mail.

    Args:
        user: The staff member who performs the action.
        keep: The addresses to keep, by default get_likely_own_emails(). Those that the account verified are
            always removed.

    Raises:
        BusinessRuleError: There is no account, it is a staff account, or the person has died or left and so
            could not be notified.
    """
    person = Person.objects.locked(person)
    account = check_detachable(person)
    if staff.get_rank_if_active(account):
        raise BusinessRuleError("Ce compte fermé a encore un rôle dans l’équipe : mettez-y fin d’abord.")
    if keep is None:
        keep = get_likely_own_emails(person)
    retained_ids = [email.pk for email in keep]
    emails_to_remove = get_emails_verified_by_account(person) | person.emails.exclude(pk__in=retained_ids)
    removed_addresses = list(emails_to_remove.values_list("address", flat=True))
    changes: dict[str, list] = {"user": [account.email, None], "emails": [removed_addresses, None]}
    if person.rpps:
        changes["rpps"] = [person.rpps, None]
        person.rpps = None
    emails_to_remove.delete()
    person.user = None
    person.save()
    staff.revoke_access(user=account)
    account_names.clear_account_name(user=account)
    security_log.record(SecurityEvent.Kind.ACCOUNT_DETACHED, user=account, person=person.pk)
    audit.record(person, "people.detach_account", user=user, data={"user": account.pk}, changes=changes)
    for address in {account.email, *removed_addresses}:
        send_account_notice(person, address, "association/people/emails/account_detached.html")
    secure_reclaimed_person(person)
    return person


@transaction.atomic
def remove_compromised_email(*, email: PersonEmail, user: User) -> Person:
    """Remove an address that somebody else reads, and invalidate the personal links sent so far.

    Raises:
        BusinessRuleError: remove_email() refuses, or it is a sign-in address of the person's account, even an
            inactive one.
    """
    person = remove_email(email=email, user=user)
    if person.user and email.address in get_sign_in_addresses(person.user):
        raise BusinessRuleError(  # The account is inactive, but it could be reactivated.
            "Cette adresse est celle de son compte : passez par « Détacher ce compte »."
        )
    secure_reclaimed_person(person)
    return person


@transaction.atomic
def release_mailbox(*, person: Person, address: str, user: User | None = None) -> None:
    """Take from a person an address whose mailbox passes to their successor, such as « direction@… ».

    Whoever reads that mailbox can no longer act as the person: their personal links are invalidated and their
    account loses the address. An account that has no other one is closed and detached, so that they can open
    another. Nothing is sent to the address.

    Raises:
        BusinessRuleError: It is a sign-in address of a staff account.
    """
    person = Person.objects.locked(person)
    account = person.user
    if account and (account.email == address or account.emailaddress_set.filter(email=address).exists()):
        _release_sign_in_address(person, account, address, user)
    person.emails.filter(address=address).delete()
    replacement = person.emails.trusted().order_by("-preferred", "pk").first()
    if replacement:
        person.emails.update(preferred=False)  # An address that a third party gave may have the flag.
        replacement.preferred = True
        replacement.save(update_fields=["preferred"])
    Person.objects.filter(pk=person.pk).update(links_revoked_at=timezone.now())
    audit.record(person, "people.remove_email", user=user, changes={"emails": [address, None]})


def _release_sign_in_address(person: Person, account: User, address: str, user: User | None) -> None:
    staff.check_not_staff(account)
    other_addresses = get_sign_in_addresses(account) - {address}
    account.emailaddress_set.filter(email=address).delete()
    # The browser of the office may be passed on too, with its session and its saved password.
    account.set_unusable_password()
    if account.email == address:
        account.email = min(other_addresses, default=f"compte-{account.pk}@ferme.invalid")
    account.save(update_fields=["email", "password"])
    account.emailaddress_set.filter(email=account.email).update(primary=True)
    security_log.record(SecurityEvent.Kind.EMAIL_CHANGED, user=account)
    if other_addresses:
        staff.end_sessions(user=account)
        return
    staff.revoke_access(user=account)
    staff.deactivate_account(account, user)
    account_names.clear_account_name(user=account)
    person.user = None
    person.save(update_fields=["user"])
    security_log.record(SecurityEvent.Kind.ACCOUNT_DETACHED, user=account, person=person.pk)
    changes = {"user": [address, None]}
    audit.record(person, "people.detach_account", user=user, data={"user": account.pk}, changes=changes)


def get_emails_verified_by_account(person: Person) -> QuerySet[PersonEmail]:
    """Return the person's addresses that the linked account has verified."""
    return person.emails.filter(address__in=get_all_verified_addresses(cast(User, person.user)))


def get_likely_own_emails(person: Person) -> QuerySet[PersonEmail]:
    """Return the person's addresses that cannot have come from the linked account.

    Excluding the account's current addresses is not enough: it may have added one that it no longer uses.
    """
    verified_before_sign_up = Q(verified_at__lt=cast(User, person.user).date_joined)
    from_other_source = Q(verified_at=None) & ~Q(source__in=(PersonEmail.FROM_SPACE, Person.SIGNED_UP))
    return person.emails.filter(verified_before_sign_up | from_other_source).exclude(
        pk__in=get_emails_verified_by_account(person)
    )


def count_audited_actions(person: Person) -> list[tuple[str, int]]:
    """Return (action label, count) for the audit log entries of a person's account and personal links.

    The most frequent action comes first.
    """
    by_account_or_link = Q(user=person.user) | Q(data__link=person.pk)
    entries = AuditEntry.objects.filter(by_account_or_link, action__in=audit.declared_actions)
    counts = entries.values_list("action").annotate(times=Count("pk")).order_by("-times", "action")
    return [(audit.declared_actions[action], times) for action, times in counts]


def unpublish_profile(profile: PublicProfile) -> None:
    """Take off the site a profile that somebody else may have written."""
    profile.published = False
    profile.save(update_fields=["published"])  # Saving also removes it from the search index.


def secure_reclaimed_person(person: Person) -> None:
    """Invalidate a person's personal links, unpublish their public profile and notify them.

    Call this after somebody else's account or mailbox has been removed from the record.
    """
    Person.objects.filter(pk=person.pk).update(links_revoked_at=timezone.now())
    for profile in PublicProfile.objects.filter(person=person, published=True):
        unpublish_profile(profile)
    if address := Person.objects.get(pk=person.pk).preferred_email:
        send_account_notice(person, address, "association/people/emails/record_recovered.html")
