"""Tests of the headers and cookies of every HTTP response, and of the logging of denied requests."""

import logging

import pytest
from django.conf import settings as project_settings
from django.test import Client

from cms.backoffice.roles import Role
from tests.association.people.accounts.helpers import sign_in
from tests.factories import UserFactory

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    "path", ["/", "/robots.txt", "/static/cms/site/tokens.css", "/nulle-part/", "/admin/"]
)
def test_every_response_has_security_policy_even_https_redirect(settings, path):
    for settings.SECURE_SSL_REDIRECT in (False, True):
        policy = Client().get(path)["Content-Security-Policy"]
        for directive in ("object-src 'none'", "base-uri 'none'", "frame-ancestors 'self'"):
            assert directive in policy


def test_cookies_are_host_only(settings, client):
    settings.SESSION_COOKIE_SECURE = settings.CSRF_COOKIE_SECURE = True
    settings.SESSION_COOKIE_NAME = "__Host-sessionid"
    settings.CSRF_COOKIE_NAME = "__Host-csrftoken"
    sign_in(client, UserFactory())
    client.post("/compte/logout/")  # This leaves a message for the next page.
    client.get("/compte/login/")
    assert set(client.cookies) == {
        "__Host-csrftoken",
        "__Host-messages",
        "__Host-sessionid",
        "__Secure-known_browser",
    }
    assert not any(cookie["domain"] for cookie in client.cookies.values())


def get_denial_logs(caplog):
    return [record.fields for record in caplog.records if record.name == "maillage.security"]


@pytest.mark.parametrize("role", [Role.COMMUNICATION_OFFICER, None])
def test_denied_request_is_logged_with_account(role, client, create_staff_user, caplog):
    user = create_staff_user(role) if role else UserFactory()
    client.force_login(user)
    with caplog.at_level(logging.INFO):
        client.get("/admin/organisation/")
    request_fields = {"ip": "127.0.0.1", "method": "GET", "path": "/admin/organisation/"}
    assert get_denial_logs(caplog) == [{"event": "denied", "account": user.pk} | request_fields]


def test_login_redirect_is_not_logged_as_denied(client, caplog):
    client.get("/admin/organisation/")
    assert get_denial_logs(caplog) == []
    assert project_settings.LOGIN_URL in client.get("/admin/organisation/").headers["Location"]
