"""Tests of the rules that link an account to a person."""

import pytest
from allauth.account.models import EmailAddress

from association.people.services import account_linking, own_profile
from association.privacy.services.inactivity import delete_accounts
from tests import factories

pytestmark = pytest.mark.django_db

ADDRESS = "anne.martin@chu.invalid"


def account(address=ADDRESS, **fields):
    return factories.UserFactory(email=address, **fields)


def linked(user):
    return account_linking.link_by_verified_address(user=user)


def test_confirmed_email_links_case_insensitively():
    person = factories.create_person(email="Anne.MARTIN@chu.invalid")
    assert linked(account()) == person


def test_an_unverified_address_links_nobody():
    person = factories.create_person(email=ADDRESS)
    user = account("autre@chu.invalid")
    EmailAddress.objects.create(user=user, email=ADDRESS, verified=False)
    assert linked(user) != person


class TestRegisterNumber:
    NUMBER = "99700024450"

    def test_self_declared_rpps_number_is_cleared_on_account_deletion(self):
        person = factories.create_person(user=account())
        own_profile.edit_own_profile(person=person, user=person.user, rpps=self.NUMBER)
        delete_accounts(type(person.user).objects.filter(pk=person.user_id))
        person.refresh_from_db()
        assert (person.user, person.rpps) == (None, None)
