"""Browser tests of sign-up, staff invitation and two-factor sign-in."""

import re

import pytest
from playwright.sync_api import expect

from association.people.models import Person, User
from association.people.services import staff as team
from cms.backoffice.roles import Role
from tests import factories
from tests.association.people.accounts.helpers import get_totp_code
from tests.browser.conftest import NARROW, PASSWORD, submit_login_form
from tests.public_site import make_site

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]

CHOSEN = "une girafe lit le journal"
ADDRESS = "anne.martin@chu.invalid"


@pytest.fixture(autouse=True)
def _installed(settings, live_server):
    make_site()
    settings.SITE_URL = live_server.url
    settings.MFA_WEBAUTHN_ALLOW_INSECURE_ORIGIN = True


def follow_email_link(page, subject):
    """Open the latest message of that subject in the local mailbox, and follow its link."""
    page.goto("/boite-locale/")
    page.get_by_role("link", name=subject).first.click()
    email_link = page.frame_locator("iframe").get_by_role("link").first
    page.goto(email_link.get_attribute("href"))


def set_up_totp(page):
    """Activate TOTP with the secret shown on the page."""
    secret = page.locator("#authenticator_secret").inner_text()
    page.get_by_label(re.compile(r"^\s*Code")).fill(get_totp_code(secret))
    page.get_by_role("button", name="Activer").click()


def test_professional_signs_up_and_is_linked_to_record(page):
    person = factories.create_person(first_name="Anne", last_name="Martin-Roques", email=ADDRESS)
    page.goto("/compte/login/")
    page.get_by_role("link", name="Créez-le").click()
    page.get_by_label("Prénom").fill("Anne")
    page.get_by_label("Nom", exact=True).fill("Martin")
    page.get_by_label("E-mail").fill(ADDRESS)
    page.get_by_role("button", name="Créer mon compte").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Confirmez votre adresse")
    person.refresh_from_db()
    assert person.user is None, "nothing is linked before the address is confirmed"

    follow_email_link(page, "Confirmez votre adresse e-mail")
    page.get_by_role("button", name="Confirmer mon adresse").click()
    expect(page).to_have_url(re.compile("/espace/$"))
    expect(page.locator("main")).to_contain_text("Martin-Roques")
    person.refresh_from_db()
    assert person.user.email == ADDRESS
    assert Person.objects.count() == 1


def test_a_colleague_is_invited_and_sets_a_second_factor(page, open_page, create_staff_user, settings):
    florence = create_staff_user(Role.NETWORK_ADMINISTRATOR, first_name="Florence", last_name="Delmas")
    submit_login_form(page, florence.email)
    page.goto("/admin/equipe/")
    page.get_by_role("link", name="Inviter un collègue").click()
    page.get_by_label("Mot de passe", exact=True).fill(PASSWORD)
    page.keyboard.press("Enter")
    page.locator("#id_first_name").fill("Léa")
    page.locator("#id_last_name").fill("Fabre")
    page.locator("#id_email").fill("lea.fabre@reseau.invalid")
    page.get_by_label("Gestion des formations").check()
    page.locator("main form button[type=submit]").last.click()
    expect(page.locator(".messages")).to_contain_text("L’invitation est envoyée.")

    settings.SECOND_FACTOR_REQUIRED = True
    lea = open_page()
    follow_email_link(lea, "Rejoignez l’équipe du réseau")
    expect(lea.locator("main")).to_contain_text("Léa Fabre, votre compte sera créé")
    lea.get_by_label("Mot de passe", exact=True).fill(CHOSEN)
    lea.get_by_label("Confirmation du mot de passe").fill(CHOSEN)
    lea.get_by_role("button", name="Créer mon compte").click()
    expect(lea.get_by_role("heading", level=1)).to_have_text("Protégez votre compte")
    lea.goto("/admin/pages/")
    expect(lea.get_by_role("heading", level=1)).to_have_text("Protégez votre compte")

    lea.get_by_role("link", name="Utiliser une application d’authentification").click()
    set_up_totp(lea)
    expect(lea.get_by_role("heading", level=1)).to_have_text("Codes de secours")
    expect(lea.locator(".codes li")).to_have_count(10)
    lea.goto("/admin/")
    expect(lea.locator("main")).to_contain_text("Bonjour Léa")
    assert team.get_roles(User.objects.get(email="lea.fabre@reseau.invalid")) == {Role.TRAINING_MANAGER}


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
