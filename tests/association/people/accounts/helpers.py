"""Helpers shared by the account tests, such as signing in and setting up a second factor."""

import time

from allauth.mfa.models import Authenticator
from allauth.mfa.recovery_codes.internal.auth import RecoveryCodes
from allauth.mfa.totp.internal import auth as totp
from django.test import Client

from tests.cms.mail.helpers import extract_link, get_emails_to

PASSWORD = "un mot de passe de test"
#: The password that users choose at sign-up or reset.
CHOSEN = "une girafe lit le journal"
SECRET = "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP"


def sign_in(client, user, password=PASSWORD, **data):
    return client.post("/compte/login/", {"login": user.email, "password": password} | data)


def sign_up(client, email, password=CHOSEN, **data):
    names = {"first_name": "Anne", "last_name": "Martin"}
    return client.post("/compte/signup/", names | {"email": email, "password1": password} | data)


def confirm_email(client, email):
    """Confirm an e-mail address through the link in the first message sent to it."""
    return client.post(extract_link(get_emails_to(email)[0], "/compte/confirm-email/"), follow=True)


def reauthenticate(client, password=PASSWORD, then="/espace/securite/"):
    return client.post("/compte/reauthenticate/", {"password": password, "next": then})


def get_totp_code(secret=SECRET, ahead=0):
    """Return the TOTP code for `ahead` 30-second periods from now.

    Waits for the next period if the current one is about to end, so that the code is still valid when sent.
    """
    if (seconds_left := 30 - time.time() % 30) < 3:
        time.sleep(seconds_left)
    return totp.format_hotp_value(totp.hotp_value(secret, int(time.time()) // 30 + ahead))


def get_wrong_totp_code(right=None):
    """Return a six-digit code that differs from the current one."""
    return f"{(int(right or get_totp_code()) + 1) % 1_000_000:06d}"


def activate_totp(user, secret=SECRET):
    """Activate TOTP for the user and return the Authenticator."""
    return totp.TOTP.activate(user, secret).instance


def give_recovery_codes(user):
    """Activate recovery codes for the user and return them in plain text."""
    return RecoveryCodes.activate(user).get_unused_codes()


def sign_in_with_totp(user):
    """Return a client signed in with both the password and a TOTP code."""
    client = Client()
    sign_in(client, user)
    response = client.post("/compte/second-facteur/authenticate/", {"code": get_totp_code()})
    assert response.status_code == 302, response.content
    return client


def is_signed_in(client):
    """Return whether Mon espace lets the client in. OPTIONS is checked like GET, but renders no page."""
    return client.options("/espace/").status_code == 200


def get_second_factors(user):
    return set(Authenticator.objects.filter(user=user).values_list("type", flat=True))
