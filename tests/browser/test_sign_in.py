"""Browser tests of signing in by keyboard, and with a passkey."""

import re

import pytest
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from tests.association.people.accounts.helpers import get_totp_code
from tests.browser.conftest import NARROW, PASSWORD, submit_login_form
from tests.public_site import make_site

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture(autouse=True)
def _installed(settings, live_server):
    make_site()
    settings.SITE_URL = live_server.url
    settings.MFA_WEBAUTHN_ALLOW_INSECURE_ORIGIN = True


def test_two_factor_sign_in_works_by_keyboard(open_page, create_staff_user, settings):
    from tests.association.people.accounts.helpers import activate_totp

    settings.SECOND_FACTOR_REQUIRED = True
    user = create_staff_user(Role.TRAINING_MANAGER)
    activate_totp(user)
    page = open_page(NARROW)
    page.goto("/compte/login/")
    tab_to(page, "#id_login")
    page.keyboard.type(user.email)
    tab_to(page, "#id_password")
    page.keyboard.type(PASSWORD)
    page.keyboard.press("Enter")
    expect(page.get_by_role("heading", level=1)).to_have_text("Double authentification")
    tab_to(page, "#id_code")
    page.keyboard.type(get_totp_code())
    page.keyboard.press("Tab")
    assert page.evaluate("document.activeElement.textContent").strip() == "Se connecter"
    page.keyboard.press("Enter")
    expect(page).to_have_url(re.compile("/admin/$"))


def tab_to(page, selector, steps=60):
    """Press Tab until the element has the focus, checking that focus is visible at each stop."""
    for _ in range(steps):
        page.keyboard.press("Tab")
        is_focus_visible = page.evaluate(
            "(() => { const s = getComputedStyle(document.activeElement);"
            " return s.outlineStyle !== 'none' || s.boxShadow !== 'none' })()"
        )
        assert is_focus_visible, page.evaluate("document.activeElement.outerHTML")
        if page.evaluate("selector => document.activeElement.matches(selector)", selector):
            return
    raise AssertionError(f"{selector} is out of the keyboard’s reach")


def add_virtual_authenticator(page):
    """Add a virtual WebAuthn authenticator that approves every request."""
    chrome = page.context.new_cdp_session(page)
    chrome.send("WebAuthn.enable")
    options = {
        "protocol": "ctap2",
        "transport": "internal",
        "hasResidentKey": True,
        "hasUserVerification": True,
        "isUserVerified": True,
        "automaticPresenceSimulation": True,
    }
    chrome.send("WebAuthn.addVirtualAuthenticator", {"options": options})


def test_passkey_alone_signs_in_to_back_office(page, create_staff_user, settings):
    settings.SECOND_FACTOR_REQUIRED = True
    user = create_staff_user(Role.TRAINING_MANAGER)
    add_virtual_authenticator(page)
    submit_login_form(page, user.email)
    expect(page.get_by_role("heading", level=1)).to_have_text("Protégez votre compte")
    page.get_by_role("link", name="Utiliser une clé d’accès").click()
    page.get_by_role("checkbox").check()
    page.get_by_role("button", name="Ajouter").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Codes de secours")
    page.goto("/admin/")
    expect(page.locator("main")).to_contain_text("Bonjour")

    page.goto("/compte/logout/")
    page.locator("main").get_by_role("button", name="Se déconnecter").click()
    page.goto("/compte/login/")
    page.get_by_role("button", name="Avec une clé d’accès").click()
    expect(page).to_have_url(re.compile("/admin/$"))
    expect(page.locator("main")).to_contain_text("Bonjour")
