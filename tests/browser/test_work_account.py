"""A staff member signs in with a work account, at a real OpenID Connect provider (npm's oidc-provider)."""

import json
import re
import shutil
import subprocess

import pytest
from django.conf import settings as project
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from tests.association.people.accounts.helpers import activate_totp, get_totp_code
from tests.association.people.accounts.test_work_accounts import configure_provider
from tests.browser.conftest import submit_login_form

FOLDER = project.BASE_DIR / ".ci/oidc"
ACCOUNTS = {
    "florence": {"email": "Florence@reseau.invalid", "email_verified": True},
    "paul": {"email": "paul@reseau.invalid", "email_verified": True},
}
pytestmark = [
    pytest.mark.browser,
    pytest.mark.real_clock,  # The provider dates its tokens.
    pytest.mark.skipif(
        not (shutil.which("node") and (FOLDER / "node_modules").exists()),
        reason="needs npm ci --prefix .ci/oidc",
    ),
]


@pytest.fixture
def provider(live_server, settings):
    callback = f"{live_server.url}/compte/oidc/equipe/login/callback/"
    command = ["node", FOLDER / "provider.mjs", callback, json.dumps(ACCOUNTS)]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as process:
        try:
            issuer = next(line.strip() for line in process.stdout if line.startswith("http"))
            configure_provider(settings, issuer, "maillage", "secret of the tests")
            yield process
        finally:
            process.terminate()


@pytest.fixture
def page(chromium, live_server):
    """Return a page that may visit the provider. The site's Content-Security-Policy still applies."""
    context = chromium.new_context(base_url=live_server.url, locale="fr-FR")
    context.route(re.compile("^https:"), lambda route: route.abort())  # The provider's pages ask for a font.
    yield context.new_page()
    context.close()


def sign_in_at_provider(page, subject):
    page.context.clear_cookies()
    page.goto("/compte/login/?next=/espace/securite/")
    page.get_by_role("button", name="compte professionnel").click()
    page.locator("[name=login][placeholder^=Enter]").fill(subject)
    page.locator("[name=password]").fill("anything")
    page.get_by_role("button", name="Sign-in").click()
    page.get_by_role("button", name="Continue", exact=True).click()


def test_staff_member_signs_in_with_work_account_and_second_factor(site, create_staff_user, provider, page):
    florence = create_staff_user(Role.NETWORK_ADMINISTRATOR, email="florence@reseau.invalid")
    activate_totp(florence)

    sign_in_at_provider(page, "paul")
    expect(page.get_by_text("paul@reseau.invalid ne donne accès à aucun compte")).to_be_visible()

    sign_in_at_provider(page, "florence")
    page.locator("[name=code]").fill(get_totp_code())
    page.keyboard.press("Enter")
    expect(page.get_by_text("c’est votre seul moyen de connexion")).to_be_visible()

    page.context.clear_cookies()
    page.goto("/compte/login/")
    submit_login_form(page, florence.email)
    expect(page.get_by_text("Connectez-vous avec le bouton")).to_be_visible()
