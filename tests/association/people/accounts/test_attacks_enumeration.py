"""Tests against account enumeration through status, length, headers or work done."""

import re

import pytest
from django.test import Client

from association.people.services import invitations
from cms.backoffice.roles import Role
from cms.mail.models import Message
from tests.association.people.accounts.hashers import CountingHasher
from tests.association.people.accounts.helpers import PASSWORD, sign_up
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.factories import UserFactory

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

# Both addresses have the same length, so any difference comes from the account's existence.
KNOWN = "anne.martin@chu.invalid"
UNKNOWN = "jean.dupond@chu.invalid"
VARYING_HEADERS = ("X-Request-Reference", "Content-Security-Policy", "Set-Cookie", "Expires")


def sign_in(client, email):
    return client.post("/compte/login/", {"login": email, "password": "un mauvais mot de passe"})


def reset(client, email):
    return client.post("/compte/password/reset/", {"email": email})


ENTRY_POINTS = {"sign-in": sign_in, "sign-up": sign_up, "reset": reset}


@pytest.fixture(params=ENTRY_POINTS)
def entry_point(request, site, settings):
    settings.PASSWORD_HASHERS = ["tests.association.people.accounts.hashers.CountingHasher"]
    settings.ACCOUNT_RATE_LIMITS = False
    UserFactory(email=KNOWN)
    return ENTRY_POINTS[request.param]


def get_observable_responses(entry_point, email):
    """Return the status, length and headers of each response in the redirect chain, then the cookie names."""
    client = Client()
    client.get("/compte/login/")
    response = entry_point(client, email)
    pages = [response]
    while response.status_code == 302:
        response = client.get(response.headers["Location"])
        pages.append(response)
    return [
        (
            page.status_code,
            page.headers.get("Location"),
            len(strip_random_tokens(page.text, email)),
            {name: value for name, value in page.headers.items() if name not in VARYING_HEADERS},
        )
        for page in pages
    ] + [sorted(client.cookies)]


def strip_random_tokens(text, email):
    """Remove the CSRF token, CSP nonce and e-mail address from a page."""
    text = re.sub(r'name="csrfmiddlewaretoken" value="\w+"', "", text)
    return re.sub(r"nonce-[\w+/=-]+", "", text).replace(email, "")


def test_responses_are_identical_for_known_and_unknown_emails(entry_point):
    assert get_observable_responses(entry_point, KNOWN) == get_observable_responses(entry_point, UNKNOWN)


def test_hash_and_message_counts_match_for_known_and_unknown_emails(entry_point):
    """Hashing dominates sign-in time, so equal hash counts give equal response times."""
    hash_counts = {}
    message_counts = {}
    for email in (KNOWN, UNKNOWN):
        before = CountingHasher.worked
        entry_point(Client(), email)
        hash_counts[email] = CountingHasher.worked - before
        message_counts[email] = Message.objects.filter(address=email).count()
    assert hash_counts[KNOWN] == hash_counts[UNKNOWN]
    assert message_counts[KNOWN] == message_counts[UNKNOWN]


def test_closed_account_is_revealed_only_with_correct_password(client, site):
    user = UserFactory(is_active=False)
    wrong = sign_in(client, user.email)
    assert wrong.status_code == 200
    assert "n’est plus actif" not in wrong.text
    right = client.post("/compte/login/", {"login": user.email, "password": PASSWORD}, follow=True)
    assert "n’est plus actif" in right.text


def test_forged_invitation_key_reveals_nothing(client, site, create_staff_user):
    """Revoked, altered and made-up keys all get the same page."""
    administrator = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    invitation = invitations.invite(
        email=KNOWN, first_name="A", last_name="B", roles=[Role.TRAINING_MANAGER], by=administrator
    )
    link = extract_link(get_emails_to(KNOWN)[0], "/compte/invitation/")
    invitations.revoke_invitation(invitation=invitation, by=administrator)
    pages = [client.get(path) for path in (link, link[:-2] + "x/", "/compte/invitation/abc/")]
    assert len({(page.status_code, len(strip_random_tokens(page.text, KNOWN))) for page in pages}) == 1
