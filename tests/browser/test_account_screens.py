"""Accessibility and layout of every account page, on desktop and mobile."""

import pytest
from allauth.mfa.models import Authenticator
from allauth.socialaccount.models import SocialAccount
from django.test import Client
from playwright.sync_api import expect

from association.people.services import invitations
from cms.backoffice.roles import Role
from cms.settings.identity import get_psc_providers
from tests import factories
from tests.association.people.accounts.fake_psc import build_claims
from tests.association.people.accounts.helpers import (
    PASSWORD,
    activate_totp,
    get_totp_code,
    give_recovery_codes,
)
from tests.browser.conftest import submit_login_form
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.public_site import make_site

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]

ADDRESS = "anne.martin@chu.invalid"
#: The sign-in, sign-up and reset forms are checked below with their errors, and empty in test_budgets.py.
OUTSIDE = [
    "/compte/confirm-email/",
    "/compte/confirm-email/abc/",
    "/compte/password/reset/done/",
    "/compte/password/reset/key/1-abc/",
    "/compte/password/reset/key/done/",
    "/compte/inactive/",
    "/compte/invitation/abc/",
    "/compte/tiers/login/cancelled/",
    "/compte/tiers/login/error/",
    "/compte/oidc/psc/login/",
]
INSIDE = [
    "/compte/email/",
    "/compte/password/change/",
    "/compte/logout/",
    "/compte/reauthenticate/",
    "/compte/sessions/",
    "/compte/tiers/",
    "/compte/second-facteur/",
    "/compte/second-facteur/requis/",
    "/espace/securite/",
]
#: Pages that require reauthentication.
CHANGING = [
    "/compte/second-facteur/recovery-codes/",
    "/compte/second-facteur/recovery-codes/generate/",
    "/compte/second-facteur/totp/deactivate/",
    "/compte/second-facteur/webauthn/",
    "/compte/second-facteur/webauthn/add/",
]


@pytest.fixture(autouse=True)
def _installed(settings, live_server):
    make_site()
    settings.MFA_WEBAUTHN_ALLOW_INSECURE_ORIGIN = True
    settings.SOCIALACCOUNT_PROVIDERS = get_psc_providers(
        client_id="essai", secret="essai", sandbox=True, discovery=f"{live_server.url}/.well-known/essai"
    )


@pytest.fixture
def wrongs(page, find_defects_at_both_widths):
    """Return wrongs(path), which lists a page's problems: status, accessibility, width and heading."""

    def visit(path):
        response = page.goto(path)
        return [f"{path}: {response.status}"] * (response.status not in (200, 401, 404)) + look(path)

    def look(name):
        problems = find_defects_at_both_widths(page, fits=True)
        return problems + [f"{name} has not one h1"] * (page.locator("h1").count() != 1)

    visit.look = look
    return visit


def collect_problems(visit, paths):
    return [problem for path in paths for problem in visit(path)]


def test_anonymous_pages_are_accessible(page, wrongs):
    assert collect_problems(wrongs, OUTSIDE) == []


def test_forms_with_errors_are_accessible(page, wrongs):
    problems = []
    for path, button in (
        ("/compte/login/", "Se connecter"),
        ("/compte/signup/", "Créer mon compte"),
        ("/compte/password/reset/", "Recevoir le lien"),
    ):
        page.goto(path)
        page.evaluate("document.querySelectorAll('form').forEach(form => form.noValidate = true)")
        page.get_by_role("button", name=button, exact=True).click()
        expect(page.locator(".field__error").first, path).to_be_visible()
        problems += wrongs.look(f"{path} with errors")
    assert problems == []


def test_pages_linked_from_emails_are_accessible(page, wrongs, settings, live_server):
    settings.SITE_URL = live_server.url
    user = factories.UserFactory()
    Client().post("/compte/password/reset/", {"email": user.email})
    names = {"first_name": "Anne", "last_name": "Martin", "email": ADDRESS}
    Client().post("/compte/signup/", names | {"password1": PASSWORD})
    inviter = factories.UserFactory(is_superuser=True)
    for address in ("lea@reseau.invalid", user.email):
        invitations.invite(
            email=address, first_name="Léa", last_name="Fabre", roles=[Role.TRAINING_MANAGER], by=inviter
        )
    links = [
        extract_link(get_emails_to(user.email)[0], "/compte/password/reset/key/"),
        extract_link(get_emails_to(ADDRESS)[0], "/compte/confirm-email/"),
        extract_link(get_emails_to("lea@reseau.invalid")[0], "/compte/invitation/"),
        extract_link(get_emails_to(user.email)[-1], "/compte/invitation/"),
    ]
    assert collect_problems(wrongs, links) == []
    submit_login_form(page, user.email)
    assert collect_problems(wrongs, links[2:]) == []


def test_signed_in_pages_are_accessible(page, wrongs):
    user = factories.UserFactory(first_name="Anne", last_name="Martin")
    user.emailaddress_set.create(email="une.adresse.plutot.longue.pour.un.telephone@chu-essai.invalid")
    rpps = "10000000006"
    claims = build_claims(rpps, first_name="Anne", last_name="Martin")
    SocialAccount.objects.create(user=user, provider="psc", uid=rpps, extra_data={"userinfo": claims})
    submit_login_form(page, user.email)
    page.wait_for_url("**/espace/")
    assert collect_problems(wrongs, INSIDE) == []


def test_second_factor_setup_pages_are_accessible(page, wrongs):
    user = factories.UserFactory()
    submit_login_form(page, user.email)
    page.goto("/compte/reauthenticate/")
    page.get_by_label("Mot de passe", exact=True).fill(PASSWORD)
    page.get_by_role("button", name="Continuer").click()
    page.goto("/compte/second-facteur/totp/activate/")
    problems = wrongs.look("setting up an application")
    activate_totp(user)
    give_recovery_codes(user)
    problems += collect_problems(wrongs, CHANGING)
    key = Authenticator.objects.create(
        user=user, type="webauthn", data={"name": "Mon téléphone", "credential": {}}
    )
    keys = "/compte/second-facteur/webauthn/"
    problems += collect_problems(wrongs, [keys, f"{keys}keys/{key.pk}/edit/", f"{keys}keys/{key.pk}/remove/"])
    assert problems == []


def test_second_factor_prompt_is_accessible(page, wrongs):
    user = factories.UserFactory()
    activate_totp(user)
    submit_login_form(page, user.email)
    page.get_by_role("heading", name="Double authentification").wait_for()
    page.get_by_label("Code").fill("000000")
    page.get_by_role("button", name="Se connecter").click()
    page.locator(".field__error").wait_for()
    problems = wrongs.look("second factor, wrong")
    page.get_by_label("Code").fill(get_totp_code())
    page.get_by_role("button", name="Se connecter").click()
    page.wait_for_url("**/espace/")
    assert problems + collect_problems(wrongs, ["/compte/second-facteur/reauthenticate/"]) == []


def test_rate_limit_page_is_accessible(page, wrongs, settings):
    settings.ACCOUNT_RATE_LIMITS = {"reset_password": "1/m/ip"}
    for _ in range(2):
        page.goto("/compte/password/reset/")
        page.get_by_label("E-mail").fill(ADDRESS)
        page.get_by_role("button", name="Recevoir le lien").click()
    expect(page.locator("h1")).to_contain_text("Trop de demandes")
    assert wrongs.look("too many tries") == []
