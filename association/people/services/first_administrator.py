"""Creation of an installation's first superuser, through a single-use link given to the installer."""

from django.conf import settings
from django.contrib.auth.models import Group
from django.core import signing
from django.db import transaction
from django.urls import reverse
from wagtail.models import Page

from association.people.accounts.passwords import check_staff_password
from association.people.models import User
from cms.core.errors import BusinessRuleError

FIRST_ADMINISTRATOR_SALT = "first administrator"


def has_superuser() -> bool:
    return User.objects.filter(is_superuser=True).exists()


def make_setup_url() -> str:
    """Return the absolute URL that creates the first account. It expires after PASSWORD_RESET_TIMEOUT."""
    return settings.SITE_URL + reverse(
        "first_administrator", args=[signing.dumps("", salt=FIRST_ADMINISTRATOR_SALT)]
    )


def is_setup_key_valid(key: str) -> bool:
    """Return whether the key is correctly signed and unexpired, and no superuser exists yet."""
    try:
        signing.loads(key, salt=FIRST_ADMINISTRATOR_SALT, max_age=settings.PASSWORD_RESET_TIMEOUT)
    except signing.BadSignature:
        return False
    return not has_superuser()


@transaction.atomic
def create_first_administrator(
    *, key: str, first_name: str, last_name: str, email: str, password: str
) -> User:
    """Create the first superuser.

    Raises:
        BusinessRuleError: The key is no longer valid, the address is taken, or the password is too weak.
    """
    # The lock serialises requests, so a second use of the link is refused. An invalid key takes no lock.
    if is_setup_key_valid(key):
        list(Group.objects.select_for_update().order_by("pk"))
    if not is_setup_key_valid(key):
        raise BusinessRuleError("Ce lien n’est plus valable.")
    email = User.objects.normalize_email(email)
    if User.objects.filter(email=email).exists():
        raise BusinessRuleError("Un compte utilise déjà cette adresse.")
    check_staff_password(password, User(email=email, first_name=first_name, last_name=last_name))
    user = User.objects.create_superuser(email, password, first_name=first_name, last_name=last_name)
    # The first administrator owns the initial pages until somebody else takes them over.
    Page.objects.filter(owner=None, depth__gt=1).update(owner=user)
    return user
