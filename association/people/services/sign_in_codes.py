"""The choice of the account that a code sent by e-mail signs in to."""

from collections.abc import Callable

from allauth.account.utils import has_verified_email
from django.contrib.auth.hashers import make_password

from association.people.accounts.password_attempts import find_account_by_email
from association.people.addresses.sign_in import copy_to_account
from association.people.models import Person, PersonEmail, User
from association.people.rules.names import FullName, split_typed_name

MAX_NAME_LENGTH = 80
#: Functions of other apps that return the full name under which an address was confirmed, or "".
NAME_FINDERS: list[Callable[[str], str]] = []


def get_or_create_account(*, email: str) -> User | None:
    """Return the account to which a code sent to this address gives access, or None if no code may be sent.

    Staff must use their password. An address that an account added but never verified does not count, or its
    owner would be signed in to a stranger's account. A known person who has no account gets one, which is
    linked to their record only once the code is entered.
    """
    copy_to_account(address=email)
    user = find_account_by_email(email)
    is_verified = user is not None and has_verified_email(user, email)
    if user is None or not (is_verified or user.email == email):
        return _create_account(email)
    can_use_code = user.is_active and not user.works_in_back_office
    # allauth discards credentials that a stranger may have set only if the account was never used.
    return user if can_use_code and (is_verified or user.last_login is None) else None


def _create_account(email: str) -> User | None:
    name = _find_reader_name(email)
    if name is None:
        return None
    defaults = {
        "first_name": name.first_name[:MAX_NAME_LENGTH],
        "last_name": name.last_name[:MAX_NAME_LENGTH],
        "is_name_unverified": True,
        "password": make_password(None),
    }
    return User.objects.get_or_create(email=email, defaults=defaults)[0]


def _find_reader_name(email: str) -> FullName | None:
    """Return the name of whoever reads a mailbox, or None if they must give it by creating an account.

    The person known to have the address comes first, then whoever has confirmed it under a name, then the
    only person whom others have registered with it. So nobody takes the code away from a person by ordering
    a seat at their address, and whoever orders is not taken for one of their participants.
    """
    emails = PersonEmail.objects.trusted().filter(address=email)
    owners = list(Person.objects.filter(emails__in=emails.reliable())[:2])
    if len(owners) == 1:
        return _get_name_if_free(owners[0])
    for find_name in NAME_FINDERS:
        if full_name := find_name(email):
            return split_typed_name(full_name)
    if owners or emails.exclude(source=PersonEmail.FROM_TRAINING).exists():
        return None
    participants = list(Person.objects.filter(emails__in=emails).order_by("pk"))
    names = {person.name_key for person in participants}
    return _get_name_if_free(participants[0]) if len(names) == 1 else None


def _get_name_if_free(person: Person) -> FullName | None:
    """Return the name of a person who can be given an account, or else None."""
    if person.user_id or person.has_departed():
        return None
    return FullName(title="", last_name=person.last_name, first_name=person.first_name)
