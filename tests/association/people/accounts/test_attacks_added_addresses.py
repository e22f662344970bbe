"""Tests that adding an e-mail address to an account locks nobody out and notifies the owner."""

import pytest
from allauth.account.models import EmailAddress
from django.test import Client

from cms.mail.personal_data import get_messages_to
from cms.privacy.subjects import Subject
from tests.association.people.accounts.helpers import CHOSEN, PASSWORD, confirm_email, reauthenticate, sign_up
from tests.cms.mail.helpers import get_emails_to
from tests.factories import UserFactory

pytestmark = pytest.mark.django_db
OTHER = "autre@chu.invalid"


@pytest.fixture
def account(client, site):
    """Return a signed-in user who has just added OTHER, still unconfirmed, to their account."""
    user = UserFactory()
    client.force_login(user)
    reauthenticate(client)
    client.post("/compte/email/", {"email": OTHER, "action_add": ""})
    return user


def test_email_added_by_stranger_can_still_sign_up(account):
    sign_up(Client(), OTHER)
    assert {message.kind for message in get_emails_to(OTHER)} == {
        "people.confirm_added_address",
        "people.confirm_address",
    }


def test_primary_email_is_notified_of_new_sign_in_email(client, account):
    confirm_email(client, OTHER)
    assert any(
        f"{OTHER} est ajoutée à votre compte" in message.text for message in get_emails_to(account.email)
    )


def test_attacker_cannot_return_through_unconfirmed_email(client, account):
    thief = Client()
    thief.post("/compte/login/", {"login": OTHER, "password": PASSWORD})
    data = {"oldpassword": PASSWORD, "password1": CHOSEN, "password2": CHOSEN}
    assert client.post("/compte/password/change/", data).status_code == 302
    confirm_email(thief, OTHER)
    assert not EmailAddress.objects.filter(email=OTHER).exists()


def test_old_password_cannot_confirm_email(account):
    thief = Client()
    thief.post("/compte/login/", {"login": OTHER, "password": PASSWORD})
    account.set_password(CHOSEN)
    account.save()
    confirm_email(thief, OTHER)
    assert not EmailAddress.objects.get(email=OTHER).verified


def test_email_that_changes_when_parsed_is_refused(client, site):
    assert sign_up(client, "autre@chu\uff08a\uff09.invalid").status_code == 200
    assert not get_emails_to(OTHER)


@pytest.mark.parametrize("by_a_thief", [False, True])
def test_reauthentication_resumes_only_request_from_same_browser(client, site, by_a_thief):
    client.force_login(UserFactory())
    sender = (
        Client(headers={"cookie": f"sessionid={client.cookies['sessionid'].value}"}) if by_a_thief else client
    )
    assert "reauthenticate" in sender.post("/compte/email/", {"email": OTHER, "action_add": ""}).url
    reauthenticate(client, then="/compte/email/")
    assert bool(get_emails_to(OTHER)) is not by_a_thief


def test_password_change_lists_remaining_sign_in_methods(client, account):
    confirm_email(client, OTHER)
    account.socialaccount_set.create(provider="psc", uid="1")
    client.post(
        "/compte/password/change/", {"oldpassword": PASSWORD, "password1": CHOSEN, "password2": CHOSEN}
    )
    expected = f"reste accessible avec l’adresse {OTHER} et une carte Pro Santé Connect"
    assert any(expected in " ".join(message.text.split()) for message in get_emails_to(account.email))


def test_messages_to_removed_email_remain_personal_data_of_account(account):
    account.emailaddress_set.filter(email=OTHER).delete()
    assert get_messages_to(Subject(user_id=account.pk)).filter(address=OTHER).exists()


def test_stranger_cannot_revoke_link_to_email_set_by_superuser(client, site):
    user = UserFactory(verified=False)
    client.post("/compte/login/", {"login": user.email, "password": PASSWORD})
    Client().post("/compte/signup/", {"email": user.email})
    confirm_email(client, user.email)
    assert user.emailaddress_set.get().verified
