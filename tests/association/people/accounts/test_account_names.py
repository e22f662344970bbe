"""Tests that an account cannot act under another person's name."""

import pytest

from association.people.models import User
from association.people.services.public_profiles import confirm_identity
from cms.backoffice.roles import Role
from tests.association.people.accounts.helpers import confirm_email, sign_in, sign_up

pytestmark = pytest.mark.django_db
ADDRESS = "max@chu.invalid"


@pytest.fixture
def signs_up_as_anne(site, client):
    def sign():
        sign_up(client, ADDRESS)
        assert shown() == ADDRESS
        confirm_email(client, ADDRESS)
        return User.objects.get(email=ADDRESS)

    return sign


def shown():
    return str(User.objects.get(email=ADDRESS))


def test_unconfirmed_name_is_not_shown_until_staff_confirm_it(signs_up_as_anne):
    account = signs_up_as_anne()
    assert shown() == ADDRESS
    confirm_identity(person=account.person)
    assert shown() == "Anne Martin"


def test_staff_cannot_change_own_name_in_preferences(client, create_staff_user):
    user = create_staff_user(Role.TRAINING_MANAGER, email=ADDRESS, first_name="Max", last_name="Invité")
    sign_in(client, user)
    theme = {"theme-theme": "dark", "theme-contrast": "system", "theme-density": "default"}
    for name_data in ({}, {"name_email-first_name": "Florence", "name_email-last_name": "Delmas"}):
        assert client.post("/admin/account/", theme | name_data).status_code == 302
        assert shown() == "Max Invité"
