"""Tests that account pages use the site's templates, never allauth's."""

from pathlib import Path

import pytest
from django.conf import settings as project_settings
from django.test import Client
from django.test.signals import template_rendered

from tests import factories
from tests.association.people.accounts.helpers import (
    activate_totp,
    give_recovery_codes,
    reauthenticate,
    sign_in,
)
from tests.project.routes import get_routes

pytestmark = pytest.mark.django_db

CODES = "/compte/second-facteur/recovery-codes/"


@pytest.fixture
def rendered():
    """Collect the file paths of the templates rendered during the test."""
    paths = set()

    def note(sender, template, **kwargs):
        paths.add(template.origin.name)

    template_rendered.connect(note)
    yield paths
    template_rendered.disconnect(note)


def visitors():
    """Return three clients: anonymous, awaiting a TOTP code, and signed in with second factors set up."""
    totp_user = factories.UserFactory()
    activate_totp(totp_user)
    awaiting_code = Client()
    sign_in(awaiting_code, totp_user)
    complete = factories.UserFactory()
    client = Client()
    sign_in(client, complete)
    reauthenticate(client)
    activate_totp(complete)
    give_recovery_codes(complete)
    return [Client(), awaiting_code, client]


@pytest.mark.slow
def test_no_allauth_template_is_rendered(site, rendered, settings):
    settings.ACCOUNT_RATE_LIMITS = False
    paths = [
        route.pattern
        for route in get_routes()
        if route.pattern.startswith("/compte/") and not route.parameters
    ]
    assert len(paths) > 25
    for client in visitors():
        for path in paths:
            client.get(path)
    allauth_templates = [
        name for name in rendered if "/allauth/" in name and str(project_settings.BASE_DIR) not in name
    ]
    site_templates = [
        name for name in rendered if name.startswith(str(project_settings.BASE_DIR / "templates"))
    ]
    assert len(site_templates) > 25
    # The recovery codes download holds one code per line and no text to translate.
    assert {Path(name).name for name in allauth_templates} <= {"download.txt"}


def test_recovery_codes_download_requires_reauthentication(client, site):
    user = factories.UserFactory()
    sign_in(client, user)
    activate_totp(user)
    codes = give_recovery_codes(user)
    for path in ("", "download/", "generate/"):
        assert "reauthenticate" in client.get(f"{CODES}{path}").headers["Location"], path
    reauthenticate(client)
    response = client.get(f"{CODES}download/")
    assert response.headers["Content-Disposition"].startswith("attachment")
    assert response.text.split() == codes


def test_recovery_codes_are_shown_once(client, site):
    """Whoever hijacks the session later must generate new codes, which notifies the owner."""
    sign_in(client, user := factories.UserFactory())
    activate_totp(user)
    codes = give_recovery_codes(user)
    reauthenticate(client)
    assert f'href="data:text/plain,{"%0A".join(codes)}"' in client.get(CODES).text
    second_visit = client.get(CODES).text
    assert "créez-en d’autres" in second_visit and codes[0] not in second_visit
    assert client.get(f"{CODES}download/").status_code == 403
