"""Tests that an account cannot act under another person's name."""

import pytest

from association.people.models import User
from association.people.services import invitations
from association.people.services.account_detaching import detach_account
from association.people.services.public_profiles import confirm_identity
from association.people.services.staff import end_role, grant_role
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.people.accounts.helpers import confirm_email, sign_in, sign_up
from tests.cms.mail.helpers import extract_link, get_emails_to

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


def test_account_uses_name_of_its_linked_record(signs_up_as_anne):
    deputy = factories.create_person(first_name="Max", last_name="Suppléant", email=ADDRESS)
    signs_up_as_anne()
    assert shown() == "Max Suppléant"
    detach_account(person=deputy, user=None)
    assert shown() == "max@chu.invalid"


def test_unconfirmed_name_is_not_shown_until_staff_confirm_it(signs_up_as_anne):
    account = signs_up_as_anne()
    assert shown() == ADDRESS
    confirm_identity(person=account.person)
    assert shown() == "Anne Martin"


def test_new_staff_user_gets_name_from_invitation(signs_up_as_anne, create_staff_user):
    account = signs_up_as_anne()
    names = {"first_name": "Max", "last_name": "Invité"}
    administrator = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    invitations.invite(email=ADDRESS, roles=[Role.COMMUNICATION_OFFICER], by=administrator, **names)
    key = extract_link(get_emails_to(ADDRESS)[-1], "/compte/invitation/").split("/")[-2]
    invitations.join_with_account(key=key, user=account, password="une longue phrase que nul ne devine")
    assert shown() == "Max Invité"


def test_staff_cannot_change_own_name_in_preferences(client, create_staff_user):
    user = create_staff_user(Role.TRAINING_MANAGER, email=ADDRESS, first_name="Max", last_name="Invité")
    sign_in(client, user)
    theme = {"theme-theme": "dark", "theme-contrast": "system", "theme-density": "default"}
    for name_data in ({}, {"name_email-first_name": "Florence", "name_email-last_name": "Delmas"}):
        assert client.post("/admin/account/", theme | name_data).status_code == 302
        assert shown() == "Max Invité"


def test_former_staff_keep_own_name_rather_than_linked_record_name(client, create_staff_user):
    user = create_staff_user(
        Role.MEMBERSHIP_ADMINISTRATOR, email=ADDRESS, first_name="Max", last_name="Invité"
    )
    factories.create_person(first_name="Odile", last_name="Marty", user=user)
    end_role(assignment=user.role_assignments.get(), by=create_staff_user(Role.NETWORK_ADMINISTRATOR))
    sign_in(client, user)
    assert shown() == "Max Invité"


def test_no_role_is_granted_to_unverified_name(signs_up_as_anne, create_staff_user):
    with pytest.raises(BusinessRuleError, match="confirmez d’abord son identité"):
        grant_role(
            user=signs_up_as_anne(),
            role=Role.TRAINING_MANAGER,
            by=create_staff_user(Role.NETWORK_ADMINISTRATOR),
        )
