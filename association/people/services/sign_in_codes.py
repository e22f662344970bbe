"""The choice of the account that a code sent by e-mail signs in to."""

from allauth.account.utils import has_verified_email
from django.contrib.auth.hashers import make_password

from association.people.accounts.password_attempts import find_account_by_email
from association.people.models import Person, PersonEmail, User


def get_or_create_account(*, email: str) -> User | None:
    """Return the account to which a code sent to this address gives access, or None if no code may be sent.

    Staff must use their password. An address that an account added but never verified does not count, or its
    owner would be signed in to a stranger's account. A known person who has no account gets one, which is
    linked to their record only once the code is entered.
    """
    user = find_account_by_email(email)
    is_verified = user is not None and has_verified_email(user, email)
    if user is None or not (is_verified or user.email == email):
        return _create_account(email)
    can_use_code = user.is_active and not user.works_in_back_office
    # allauth discards credentials that a stranger may have set only if the account was never used.
    return user if can_use_code and (is_verified or user.last_login is None) else None


def _create_account(email: str) -> User | None:
    emails = PersonEmail.objects.trusted().filter(address=email)
    owners = list(Person.objects.filter(emails__in=emails)[:2])
    if len(owners) != 1 or owners[0].user_id or owners[0].has_departed():
        return None
    if not emails.reliable().exists():
        return None  # A third party may have mistyped the address, so its reader must give their own name.
    defaults = {
        "first_name": owners[0].first_name,
        "last_name": owners[0].last_name,
        "is_name_unverified": True,
        "password": make_password(None),
    }
    return User.objects.get_or_create(email=email, defaults=defaults)[0]
