"""Tests of signing in with a code received by e-mail."""

import re

import pytest
from django.test import Client

from association.people.models import User
from cms.backoffice.roles import Role
from tests import factories
from tests.association.people.accounts.helpers import activate_totp, confirm_email, is_signed_in, sign_up
from tests.cms.mail.helpers import get_emails_to

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("site")]
EMAIL = "anne@chu.invalid"


def request_code(client, email=EMAIL, **data):
    return client.post("/compte/login/", {"login": email} | data, follow=True)


def enter_code(client, email=EMAIL, **data):
    message = [message for message in get_emails_to(email) if "code" in message.subject][-1]
    code = re.search(r"[A-Z]{4}-[A-Z]{4}", message.text)[0]
    return client.post("/compte/login/code/confirm/", {"code": code} | data)


def test_code_signs_in_only_the_browser_that_asked_for_it(client):
    factories.UserFactory(email=EMAIL)
    page = request_code(client, password="rempli par le navigateur", by_code="", next="/espace/securite/")
    assert 'value="/espace/securite/"' in page.text
    assert enter_code(Client()).url == "/compte/login/"
    assert enter_code(client, next="/espace/securite/").url == "/espace/securite/"
    assert client.session.get_expire_at_browser_close()


def test_known_person_without_account_is_linked_only_once_the_code_is_entered(client):
    person = factories.create_person(email=EMAIL)
    request_code(client)
    person.refresh_from_db()
    assert person.user is None
    enter_code(client)
    assert User.objects.get(person=person).email == EMAIL
    assert is_signed_in(client)


def test_account_can_be_created_without_password(client):
    sign_up(client, EMAIL, password="")
    confirm_email(client, EMAIL)
    assert is_signed_in(client)
    assert not User.objects.get(email=EMAIL).has_usable_password()


def test_code_discards_password_that_a_stranger_chose_for_the_address(client):
    sign_up(Client(), EMAIL)
    request_code(client)
    enter_code(client)
    assert is_signed_in(client)
    assert not User.objects.get(email=EMAIL).has_usable_password()


def test_staff_and_unknown_addresses_get_the_same_page_but_no_code(client, create_staff_user):
    factories.UserFactory().emailaddress_set.create(email=EMAIL)  # A stranger added it without verifying it.
    cases = {
        create_staff_user(Role.TRAINING_MANAGER).email: "utilisez votre mot de passe",
        EMAIL: "Aucun compte",
    }
    for email, explanation in cases.items():
        assert "Saisissez le code reçu" in request_code(client, email).text
        assert explanation in " ".join(get_emails_to(email)[-1].text.split())
        assert "code" not in client.session["account_login"]["state"]["stages"]["login_by_code"]["data"]
        client.post("/compte/logout/")


def test_code_does_not_skip_second_factor(client):
    activate_totp(factories.UserFactory(email=EMAIL))
    request_code(client)
    assert enter_code(client).url == "/compte/second-facteur/authenticate/"
    assert not is_signed_in(client)


def test_strangers_cannot_spend_the_codes_of_a_known_browser(client, set_rate_limit):
    set_rate_limit("mailbox", "1/d/key")
    factories.UserFactory(email=EMAIL)
    request_code(client)
    enter_code(client)
    client.post("/compte/logout/")
    request_code(Client())
    assert "l’envoi est suspendu" in request_code(Client()).text
    request_code(client)
    enter_code(client)
    assert is_signed_in(client)
