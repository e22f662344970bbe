"""Linking of an account to its Person, by a verified e-mail address or by Pro Santé Connect.

No other evidence links them. A link never changes automatically, and a person who has an account is never
taken over by another account.
"""

from __future__ import annotations

import logging
from typing import cast

from allauth.socialaccount.models import SocialAccount
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from association.people.accounts.psc.claims import parse_psc_identity
from association.people.models import Person, PersonEmail, User
from association.people.rules.duplicates import compare_name_keys, is_same_name
from association.people.rules.names import is_lookalike_name, make_person_name_key
from association.people.rules.rpps import clean_rpps
from association.people.services import account_names
from association.people.services.email_verification import get_allauth_verified_addresses
from association.people.services.emails import notify_former_address, send_account_notice
from cms.core import audit, merged_records
from cms.core.locks import lock_record
from cms.core.models import AuditEntry
from cms.settings.identity import PSC_PROVIDER_ID

logger = logging.getLogger(__name__)


@transaction.atomic
def link_by_verified_address(*, user: User) -> Person | None:
    """Link an account to the only person who has one of its verified addresses, and return that person.

    An RPPS number from Pro Santé Connect takes precedence. If nobody matches, a person is created from the
    name given at sign-up. The account's name is then synchronised with the person's.

    Returns:
        None if nothing was linked, for example because several people share the address, or the person has
        another account or another RPPS number. Staff then see the account in the list of unlinked accounts.
    """
    person = _find_and_link(user)
    account_names.sync_account_name(user=user)
    return person


def _find_and_link(user: User) -> Person | None:
    # With no_key, a Mon espace form that has locked the person can still insert a row that references the
    # account.
    user = lock_record(user)
    addresses = [address.lower() for address in get_allauth_verified_addresses(user)]
    if not user.is_active:
        return None
    number = get_psc_rpps(user)
    linked_person = _lock_linked_person(user)
    rpps_owner = _claim_person_by_rpps(number, user)
    if person := linked_person or rpps_owner:
        return _link(person, user, addresses, number, how="psc") if _can_link(person, user) else None
    if not addresses:
        return None
    matches = list(_find_people_by_email(addresses, user)[:2])
    if len(matches) > 1 or (matches and _has_other_rpps(matches[0], number)):
        logger.warning(
            "Account without a person", extra={"fields": {"user": user.pk, "people": len(matches)}}
        )
        return None
    if matches and not _can_link(matches[0], user):
        return None
    person = matches[0] if matches else _create_person(user)
    return _link(person, user, addresses, number, how="address") if person else None


def notify_account_linked(person: Person) -> None:
    """Notify the person's other reliable addresses that an account now acts in their name.

    Staff may link the wrong account, by mistake or on purpose, and only the person can notice it.
    """
    account = cast(User, person.user)
    for email in person.emails.reliable().exclude(address__in=get_allauth_verified_addresses(account)):
        send_account_notice(
            person, email.address, "association/people/emails/account_linked.html", account=account.email
        )


def get_psc_rpps(user: User | int) -> str | None:
    """Return the RPPS number of the account's Pro Santé Connect identity, or None."""
    identities = SocialAccount.objects.filter(user=user, provider=PSC_PROVIDER_ID)
    for identifier in identities.values_list("uid", flat=True):
        try:
            return clean_rpps(identifier)
        except ValueError:
            continue
    return None


def _get_psc_name_key(user: User) -> str:
    """Return the key of the name from Pro Santé Connect. The name typed at sign-up may differ."""
    social_account = SocialAccount.objects.filter(user=user, provider=PSC_PROVIDER_ID).earliest("pk")
    identity = parse_psc_identity(social_account.extra_data["userinfo"])
    return make_person_name_key(identity.last_name, identity.first_name)


def _get_audit_entries(person: Person, action: str) -> QuerySet[AuditEntry]:
    """Return the audit log entries of an action on a person or on the records merged into theirs."""
    person_ids = [person.pk, *merged_records.get_merged_pks(person)]
    return AuditEntry.objects.get_for_model(Person).filter(action=action, object_id__in=map(str, person_ids))


def is_rpps_trusted(person: Person) -> bool:
    """Return whether the person's RPPS number comes from a source other than the account holder.

    A number typed in Mon espace is not trusted unless Pro Santé Connect confirms it: anybody can type any
    number.
    """
    if person.user_id is None:
        return True
    own_edits = _get_audit_entries(person, "people.edit_own_profile")
    if any("rpps" in entry.data.get("fields", []) for entry in own_edits):
        return get_psc_rpps(person.user_id) == person.rpps
    return True


def _lock_linked_person(user: User) -> Person | None:
    return Person.objects.select_for_update(of=("self",)).filter(user=user).first()


def _claim_person_by_rpps(number: str | None, user: User) -> Person | None:
    """Lock and return the person who has an RPPS number given by Pro Santé Connect.

    If another account holder merely typed that number, remove it from their record and return None.
    """
    person = Person.objects.select_for_update(of=("self",)).filter(rpps=number).first() if number else None
    if not person or person.user_id == user.pk or is_rpps_trusted(person):
        return person
    person.rpps = None
    person.save(update_fields=["rpps", "search_text"])
    audit.record(person, "people.note_rpps", user=user, changes={"rpps": [number, None]})
    return None


def _find_people_by_email(addresses: list[str], user: User) -> QuerySet[Person] | list[Person]:
    """Lock and return the people who have one of these addresses.

    An unverified address that somebody typed for themselves, or that a member gave for somebody else, must
    not keep its real owner from being linked.
    """
    trusted_emails = PersonEmail.objects.trusted().filter(address__in=addresses)
    reliable_emails = trusted_emails.reliable()
    if reliable_emails.exists():
        # Colleagues who share a mailbox may each have registered for a course with it.
        name_key = make_person_name_key(user.last_name, user.first_name)
        guests = _lock_email_owners(
            PersonEmail.objects.filter(
                address__in=addresses,
                source=PersonEmail.FROM_TRAINING,
                person__source__in=Person.ORDER_SOURCES,
            )
        )
        owners = _lock_email_owners(reliable_emails)
        if any(is_same_name(name_key, owner.name_key) for owner in owners):
            return owners
        namesakes = [guest for guest in guests if is_same_name(name_key, guest.name_key)]
        return _without_ordered_doubles(namesakes) or owners
    # Only third-party addresses are left. They identify nobody if the record was merged since, or if several
    # records have the address.
    candidates = [
        person for person in _lock_email_owners(trusted_emails) if not merged_records.get_merged_pks(person)
    ]
    if len(candidates) > 1:  # The name given at sign-up may single one out.
        candidates = [person for person in candidates if is_lookalike_name(person, user)]
        # Prefer applications, which staff review: any representative can enrol a colleague in a course.
        reviewed = [person for person in candidates if person.source != PersonEmail.FROM_TRAINING]
        candidates = _without_ordered_doubles(reviewed or candidates)
    return candidates if len(candidates) == 1 and _has_compatible_name(user, candidates[0]) else []


def _without_ordered_doubles(people: list[Person]) -> list[Person]:
    """Keep the oldest of several records that orders created under one name and one address.

    Its account also opens the registrations of the others: see `PersonQuerySet.ordered_doubles_of()`.
    """
    names = {person.name_key for person in people}
    are_from_orders = all(person.source in Person.ORDER_SOURCES for person in people)
    return people[:1] if len(names) == 1 and are_from_orders else people


def _has_compatible_name(user: User, person: Person) -> bool:
    """Return whether the sign-up name is empty or matches the person's, allowing typos and partial names."""
    sign_up_name_key = make_person_name_key(user.last_name, user.first_name)
    if not sign_up_name_key:
        return True
    if person.source in Person.ORDER_SOURCES:  # Whoever ordered may be a relative who gave their own address.
        return is_same_name(sign_up_name_key, person.name_key)
    return compare_name_keys(sign_up_name_key, person.name_key) is not None


def _lock_email_owners(emails: QuerySet[PersonEmail]) -> QuerySet[Person]:
    """Return the owners of these addresses, locked in primary key order."""
    people = Person.objects.select_for_update(of=("self",)).order_by("pk")
    return people.filter(pk__in=emails.values("person"))


def _can_link(person: Person, user: User) -> bool:
    """Return whether the person already has this account, or has none and is neither departed nor erased."""
    is_available = person.user_id is None and not (person.has_departed() or person.is_erased)
    if person.user_id == user.pk or is_available:
        return True
    logger.warning("Account of somebody who has another, or is gone", extra={"fields": {"user": user.pk}})
    return False


def _has_other_rpps(person: Person, number: str | None) -> bool:
    return bool(number and person.rpps and person.rpps != number)


def _create_person(user: User) -> Person | None:
    if not user.last_name:
        return None
    return Person.objects.create(
        first_name=user.first_name,
        last_name=user.last_name,
        source=Person.SIGNED_UP,
        to_confirm=Person.ToConfirm.IDENTITY,
    )


def _link(person: Person, user: User, addresses: list[str], number: str | None, *, how: str) -> Person:
    if person.user_id is None:
        person.user = user
        person.save(update_fields=["user"])
        audit.record(person, "people.link_account", user=user, data={"user": user.pk, "how": how})
        notify_account_linked(person)
    if number and not person.rpps and not Person.objects.filter(rpps=number).exists():
        person.rpps = number
        if not person.title and _get_psc_name_key(user) == person.name_key:
            # Pro Santé Connect confirms the name, but not the profession or the employer.
            work_details = (person.professions, person.specialties, person.affiliations)
            has_work_details = any(rows.exists() for rows in work_details)
            if person.needs_staff_confirmation:
                person.to_confirm = Person.ToConfirm.WORK if has_work_details else ""
        person.save(update_fields=["rpps", "search_text", "to_confirm"])
        audit.record(person, "people.note_rpps", user=user, changes={"rpps": [None, number]})
    _record_verified_addresses(person, addresses)
    return person


def _record_verified_addresses(person: Person, addresses: list[str]) -> None:
    """Record the account's verified addresses as verified addresses of the person."""
    previous_email = person.preferred_email
    for address in addresses:
        email, created = PersonEmail.objects.get_or_create(
            person=person,
            address=address,
            defaults={
                "source": Person.SIGNED_UP,
                "preferred": not person.emails.in_use().exists(),
                "verified_at": timezone.now(),
            },
        )
        if not created and email.verified_at is None:
            email.verified_at = timezone.now()
            email.save(update_fields=["verified_at"])
    notify_former_address(person, previous_email)
