"""What tells the demonstration from a real site, even once the DEMO setting is off."""

from typing import Any

from allauth.account.models import EmailAddress
from django.conf import settings
from django.contrib.auth import get_user_model
from django.core.checks import Error, Tags, register
from django.db import DatabaseError

#: All demo accounts share this password. It is printed in the README, so a real site accepts it from nobody.
DEMO_PASSWORD = "Maillage-en-demonstration"  # noqa: S105
#: The domain of the demonstration's accounts, which marks its data. No mail can reach it (RFC 2606).
DEMO_DOMAIN = "demo.invalid"


def is_demonstration_data() -> bool:
    """Return whether the database has an account of the demonstration, even a closed one.

    Anybody can sign up with an address of that domain, but only the demonstration can have verified one.
    """
    return EmailAddress.objects.filter(email__endswith=f"@{DEMO_DOMAIN}", verified=True).exists()


def is_refused_password(password: str) -> bool:
    """Return whether this is the demonstration's password, on a site that is not the demonstration."""
    return password == DEMO_PASSWORD and not settings.DEMO


@register(Tags.security, deploy=True)
def check_real_data(app_configs: object, **kwargs: Any) -> list[Error]:
    """Report a site that serves the demonstration's data as if it were real."""
    try:
        if not is_demonstration_data():
            return []
    except DatabaseError:
        return []  # The command that needs the database reports the error.
    message = "This database has verified accounts at demo.invalid: it comes from the demonstration."
    return [Error(message, hint="Its data is invented: start from an empty site.", id="core.E001")]


@register()
def check_demonstration_data(app_configs: object, **kwargs: Any) -> list[Error]:
    """Stop the commands that take a real site for the demonstration, which is never backed up."""
    try:
        if not settings.DEMO or is_demonstration_data() or not get_user_model().objects.exists():
            return []
    except DatabaseError:
        return []  # A new database has no table yet.
    message = f"The site in {settings.DATA_DIR} has accounts of its own: it is not the demonstration."
    return [Error(message, hint="Add --no-demo, or with make DEMO=0.", id="core.E002")]
