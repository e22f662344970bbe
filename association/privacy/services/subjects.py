"""A person or an account, as the registries of privacy know them."""

from dataclasses import replace

from allauth.account.models import EmailAddress
from django.db.models import Q

from association.merging.personal_data import former_accounts
from association.organisations.models import Organisation
from association.people.models import Invitation, Person, PersonEmail, User
from association.people.services.account_linking import rpps_is_trusted
from association.people.services.address_proofs import confirmed_addresses, proved_addresses
from cms.privacy.subjects import Subject


def subject_of(*, person=None, user=None):
    """The Subject of a person, of an account, or of both; one leads to the other where they are linked.

    It has the name and the number that the network made sure of, and no other: whoever called themselves
    « Centre Hospitalier » would have every text with these words erased. other_names.py adds the others.
    """
    if person is None and user is not None:
        person = Person.objects.filter(user=user).first()
    if user is None and person is not None and person.user_id:
        user = User.objects.get(pk=person.user_id)
    addresses, names = set(), set()
    if person is not None:
        theirs = PersonEmail.objects.vouched().filter(person=person)
        addresses |= set(theirs.values_list("address", flat=True))
        if not person.is_unrecognised:
            names.add((person.first_name, person.last_name))
    if user is not None:
        # An address typed for an account and never confirmed from its mailbox may be anybody's.
        addresses |= set(confirmed_addresses(user))
        names |= set(Invitation.objects.filter(accepted_by=user).values_list("first_name", "last_name"))
    lowered = {address.lower() for address in addresses}
    return Subject(
        person_id=person.pk if person else None,
        user_id=user.pk if user else None,
        emails=tuple(sorted(lowered - _shared(lowered, person, user))),
        names=tuple(sorted(names)),
        rpps=person.rpps if person and person.rpps and rpps_is_trusted(person) else "",
    )


def signed_in_subject(user):
    """The Subject that an account reads as its own data: by the addresses it proved, and by no name.

    A name may be that of a namesake, and staff may have typed anybody's address on the record, or merged it
    with somebody else's.
    """
    subject = subject_of(user=user)
    proved = proved_addresses(user)
    emails = tuple(one for one in subject.emails if one in proved)
    return replace(subject, names=(), emails=emails, signed_in=True, was_staff=user.was_staff)


def subjects_of(subject):
    """A subject, and a Subject for each account that their merged records had and nobody has any more."""
    if subject.signed_in:
        return [subject]
    closed = User.objects.filter(pk__in=former_accounts(subject.person_id), is_active=False, person=None)
    return [subject, *(subject_of(user=account) for account in closed)]


def _shared(addresses, person, user):
    """Those of the addresses that somebody else has too (a secretariat): they name nobody."""
    others = PersonEmail.objects.vouched().filter(address__in=addresses)
    # What a member or an applicant typed of somebody else takes no address from whoever surely has it.
    sure = PersonEmail.objects.sure()
    theirs = {*confirmed_addresses(user), *sure.filter(person=person).values_list("address", flat=True)}
    others = others.filter(~Q(address__in=theirs) | Q(pk__in=sure.values("pk")))
    accounts = EmailAddress.objects.filter(email__in=addresses, verified=True)
    if user is None:  # they may well own one not linked yet; but no erasure reaches the staff that way
        accounts = accounts.filter(Q(user__is_superuser=True) | Q(user__groups__isnull=False))
    if person is not None:
        others = others.exclude(person=person)
        accounts = accounts.exclude(user__in=former_accounts(person.pk))
    if user is not None:
        accounts = accounts.exclude(user=user)
    return {
        *others.values_list("address", flat=True),
        *accounts.values_list("email", flat=True),
        *_of_organisations(addresses, person),
    }


def _of_organisations(addresses, person):
    """Those that are an organisation's, and the person's only because a member or an applicant said so."""
    said = addresses - set(PersonEmail.objects.sure().filter(person=person).values_list("address", flat=True))
    return Organisation.objects.filter(email__in=said if person else ()).values_list("email", flat=True)
