"""Tests against open redirects (ASVS 3.7.2), with many spellings of an external URL."""

from urllib.parse import urlencode, urlsplit

import pytest
from wagtail.contrib.redirects.models import Redirect

from tests.association.people.accounts.helpers import (
    PASSWORD,
    activate_totp,
    get_totp_code,
    reauthenticate,
    sign_in,
    sign_up,
)
from tests.factories import UserFactory

pytestmark = pytest.mark.django_db

ELSEWHERE = [
    "https://evil.example/",
    "http://evil.example",
    "HTTPS://EVIL.EXAMPLE/",
    "//evil.example/",
    "///evil.example/",
    "////evil.example",
    "/\\evil.example",
    "\\\\evil.example",
    "\\/evil.example",
    "/\t/evil.example",
    "/\n/evil.example",
    "\t//evil.example",
    " //evil.example",
    "https:evil.example",
    "https:/evil.example",
    "https:///evil.example",
    "http:\\\\evil.example",
    "https://testserver@evil.example/",
    "https://testserver:80@evil.example/",
    "https://evil.example\\@testserver/",
    "https://evil.example#@testserver/",
    "https://testserver.evil.example/",
    "https://evil.example/testserver",
    "//testserver@evil.example",
    "javascript:alert(1)",
    "JaVaScRiPt:alert(1)",
    "java\tscript:alert(1)",
    "data:text/html,<script>alert(1)</script>",
    "vbscript:msgbox(1)",
    "ftp://evil.example/",
    "file:///etc/passwd",
    "//[::1]/",
    "https://١٢٧.0.0.1/",
    "//evil。example",
    "//%65vil.example",
    "\x00//evil.example",
]


def is_same_site_response(response):
    """Return whether the browser stays on this site, parsing the URL as browsers do."""
    if response.status_code not in (301, 302, 303, 307, 308):
        return True
    # Browsers drop tabs and newlines, read \ as /, and add the slashes that are missing after a scheme.
    target = response.headers["Location"].translate({9: None, 10: None, 13: None}).replace("\\", "/").strip()
    parts = urlsplit(target)
    return parts.scheme in ("", "http", "https") and (
        parts.netloc == "testserver" or (not parts.scheme and not parts.netloc and target.startswith("/"))
    )


@pytest.fixture(params=["https://evil.example/", "/\\evil.example"])
def elsewhere(request, settings):
    """Return one of two external URLs; only the sign-in test runs the shared check on all of ELSEWHERE."""
    settings.ACCOUNT_RATE_LIMITS = False
    return request.param


def test_sign_in_has_no_open_redirect(client, site, settings):
    settings.ACCOUNT_RATE_LIMITS = False
    user = UserFactory()
    for url in ELSEWHERE:
        client.logout()
        assert is_same_site_response(sign_in(client, user, next=url)), url
        assert "_auth_user_id" in client.session, url
        for page in ("/compte/login/", "/admin/login/"):
            assert is_same_site_response(client.get(page, {"next": url})), url


def test_sign_in_query_string_has_no_open_redirect(client, site, elsewhere):
    user = UserFactory()
    page = f"/compte/login/?{urlencode({'next': elsewhere})}"
    assert is_same_site_response(client.post(page, {"login": user.email, "password": PASSWORD}))


def test_sign_up_has_no_open_redirect(client, site, elsewhere):
    assert is_same_site_response(sign_up(client, "anne@chu.invalid", next=elsewhere))


def test_sign_out_has_no_open_redirect(client, site, elsewhere):
    client.force_login(UserFactory())
    assert is_same_site_response(client.post("/compte/logout/", {"next": elsewhere}))


def test_password_reauthentication_has_no_open_redirect(client, site, elsewhere):
    sign_in(client, UserFactory())
    assert is_same_site_response(reauthenticate(client, then=elsewhere))


def test_code_reauthentication_has_no_open_redirect(client, site, elsewhere):
    user = UserFactory()
    client.force_login(user)
    activate_totp(user)
    response = client.post(
        "/compte/second-facteur/reauthenticate/", {"code": get_totp_code(), "next": elsewhere}
    )
    assert response.status_code == 302
    assert is_same_site_response(response)


def test_sign_in_by_code_has_no_open_redirect(client, site, elsewhere):
    user = UserFactory()
    activate_totp(user)
    sign_in(client, user, next=elsewhere)
    response = client.post("/compte/second-facteur/authenticate/", {"code": get_totp_code()})
    assert response.status_code == 302
    assert is_same_site_response(response)


def test_account_management_has_no_open_redirect(client, site, elsewhere):
    client.force_login(UserFactory())
    for page in ("password/change/", "email/", "sessions/", "tiers/", "second-facteur/"):
        path = f"/compte/{page}"
        assert is_same_site_response(client.get(path, {"next": elsewhere})), path
        assert is_same_site_response(client.post(path, {"next": elsewhere, "action_add": ""})), path


def test_account_without_role_is_redirected_from_back_office(client, site):
    client.force_login(UserFactory())
    assert client.get("/admin/", follow=True).redirect_chain[-1][0] == "/espace/"


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("typed", "led_to"), [("/compte/login", "/compte/login/"), ("/ancienne", "/nouvelle/")]
)
def test_editor_cannot_redirect_application_urls(client, typed, led_to):
    Redirect.objects.create(old_path=typed, redirect_link="/nouvelle/")
    assert client.get(typed).url == led_to
