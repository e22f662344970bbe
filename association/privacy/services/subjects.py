"""Construction of the data subject (`cms.privacy.subjects.Subject`) for a person or an account."""

from collections.abc import Iterable
from dataclasses import replace

from allauth.account.models import EmailAddress
from django.db.models import Q

from association.merging.personal_data import get_former_account_ids
from association.organisations.models import Organisation
from association.people.models import Invitation, Person, PersonEmail, User
from association.people.services.account_linking import is_rpps_trusted
from association.people.services.email_verification import (
    get_all_verified_addresses,
    get_allauth_verified_addresses,
)
from cms.privacy.subjects import Subject


def build_subject(*, person: Person | None = None, user: User | None = None) -> Subject:
    """Build the subject for a person, an account or both. Either one is enough if they are linked.

    Only the name and RPPS number that the network has verified are included. Otherwise somebody who called
    themselves « Centre Hospitalier » would have these words erased from every text. `add_former_identifiers`
    adds the unverified ones.
    """
    if person is None and user is not None:
        person = Person.objects.filter(user=user).first()
    if user is None and person is not None and person.user_id:
        user = User.objects.get(pk=person.user_id)
    addresses = set()
    names = set()
    if person is not None:
        person_emails = PersonEmail.objects.excluding_pending().filter(person=person)
        addresses |= set(person_emails.values_list("address", flat=True))
        if not person.has_unverified_identity:
            names.add((person.first_name, person.last_name))
    if user is not None:
        # An address that was entered for an account but never verified may be anybody's.
        addresses |= set(get_allauth_verified_addresses(user))
        names |= set(Invitation.objects.filter(accepted_by=user).values_list("first_name", "last_name"))
    lowered = {address.lower() for address in addresses}
    own_emails = lowered - _get_shared_emails(lowered, person, user)
    rpps = ""
    if person and person.rpps and is_rpps_trusted(person):
        rpps = person.rpps
    return Subject(
        person_id=person.pk if person else None,
        user_id=user.pk if user else None,
        emails=tuple(sorted(own_emails)),
        names=tuple(sorted(names)),
        rpps=rpps,
    )


def build_self_service_subject(user: User) -> Subject:
    """Build the subject for a user who reads their own data, with verified e-mail addresses and no name.

    A name may be that of a namesake. Staff may also have entered anybody's address on the record, or merged
    it with somebody else's.
    """
    subject = build_subject(user=user)
    verified = get_all_verified_addresses(user)
    emails = tuple(email for email in subject.emails if email in verified)
    return replace(subject, names=(), emails=emails, is_self_service=True, was_staff=user.was_staff)


def get_linked_subjects(subject: Subject) -> list[Subject]:
    """Return the subject, plus one for each closed, unlinked account of the records merged into the person.

    A self-service subject is returned alone.
    """
    if subject.is_self_service:
        return [subject]
    closed = User.objects.filter(
        pk__in=get_former_account_ids(subject.person_id), is_active=False, person=None
    )
    return [subject, *(build_subject(user=account) for account in closed)]


def _get_shared_emails(addresses: set[str], person: Person | None, user: User | None) -> set[str]:
    """Return the addresses that somebody else also has, such as a secretariat's, which identify nobody."""
    others = PersonEmail.objects.excluding_pending().filter(address__in=addresses)
    # An address that a member or an applicant entered for somebody else does not count against its certain
    # owner.
    certain = PersonEmail.objects.reliable()
    own_emails = {
        *get_allauth_verified_addresses(user),
        *certain.filter(person=person).values_list("address", flat=True),
    }
    others = others.filter(~Q(address__in=own_emails) | Q(pk__in=certain.values("pk")))
    accounts = EmailAddress.objects.filter(email__in=addresses, verified=True)
    if user is None:  # The account may be theirs but not yet linked, so only staff accounts are protected.
        accounts = accounts.filter(Q(user__is_superuser=True) | Q(user__groups__isnull=False))
    if person is not None:
        others = others.exclude(person=person)
        accounts = accounts.exclude(user__in=get_former_account_ids(person.pk))
    if user is not None:
        accounts = accounts.exclude(user=user)
    return {
        *others.values_list("address", flat=True),
        *accounts.values_list("email", flat=True),
        *_get_organisation_emails(addresses, person),
    }


def _get_organisation_emails(addresses: set[str], person: Person | None) -> Iterable[str]:
    """Return the addresses of organisations that only a member or an applicant attributed to the person."""
    uncertain = addresses - set(
        PersonEmail.objects.reliable().filter(person=person).values_list("address", flat=True)
    )
    return Organisation.objects.filter(email__in=uncertain if person else ()).values_list("email", flat=True)
