"""Tests of the rules that link an account to a person."""

import pytest
from allauth.account.models import EmailAddress
from allauth.socialaccount.models import SocialAccount

from association.people.models import Person, Profession
from association.people.services import account_linking, emails, own_profile
from association.privacy.services.inactivity import delete_accounts
from cms.core.models import AuditEntry
from tests import factories
from tests.association.people.accounts.fake_psc import build_claims

pytestmark = pytest.mark.django_db

ADDRESS = "anne.martin@chu.invalid"


def account(address=ADDRESS, **fields):
    return factories.UserFactory(email=address, **fields)


def linked(user):
    return account_linking.link_by_verified_address(user=user)


def test_confirmed_email_links_case_insensitively():
    person = factories.create_person(email="Anne.MARTIN@chu.invalid")
    assert linked(account()) == person


def test_a_closed_account_is_linked_to_nobody():
    factories.create_person(email=ADDRESS)
    assert linked(account(is_active=False)) is None


def test_the_name_alone_links_nobody():
    person = factories.create_person(first_name="Anne", last_name="Martin")
    assert linked(account(first_name="Anne", last_name="Martin")) != person


def test_email_claimed_by_intruder_does_not_block_linking_its_owner():
    intruder = factories.create_person(email="intrus@chu.invalid", user=account("intrus@chu.invalid"))
    emails.add_email(person=intruder, address=ADDRESS, source="Mon espace", user=intruder.user)
    colleague = factories.create_person(email=ADDRESS)
    assert linked(account()) == colleague


def test_account_without_name_creates_no_person():
    assert linked(account(first_name="", last_name="")) is None
    assert not Person.objects.exists()


def test_linking_twice_is_logged_once_without_the_address():
    factories.create_person(email=ADDRESS)
    user = account()
    linked(user)
    linked(user)
    assert ADDRESS not in str(AuditEntry.objects.get(action="people.link_account").data)


def test_a_person_who_has_an_account_is_not_taken_over():
    owner = account("autre@chu.invalid")
    person = factories.create_person(email=ADDRESS, user=owner)
    assert linked(account()) is None
    person.refresh_from_db()
    assert person.user == owner


def test_an_unverified_address_links_nobody():
    person = factories.create_person(email=ADDRESS)
    user = account("autre@chu.invalid")
    EmailAddress.objects.create(user=user, email=ADDRESS, verified=False)
    assert linked(user) != person


def test_existing_link_is_not_changed():
    first = factories.create_person(email=ADDRESS)
    user = account()
    linked(user)
    other = factories.create_person(email="nouvelle@exemple.invalid")
    EmailAddress.objects.create(user=user, email="nouvelle@exemple.invalid", verified=True)
    assert linked(user) == first
    other.refresh_from_db()
    assert other.user is None
    assert first.emails.count() == 2


class TestRegisterNumber:
    NUMBER = "99700024450"

    def joined(self, user):
        """Link Anne Martin's Pro Santé Connect identity to the user and return the user."""
        extra_data = {"userinfo": build_claims(self.NUMBER)}
        SocialAccount.objects.create(user=user, provider="psc", uid=self.NUMBER, extra_data=extra_data)
        return user

    def test_rpps_number_finds_the_person(self):
        person = factories.create_person(rpps=self.NUMBER)
        assert linked(self.joined(account())) == person

    def test_rpps_number_is_saved_on_linked_person(self):
        person = factories.create_person(user=account())
        assert linked(self.joined(person.user)).rpps == self.NUMBER

    def test_rpps_number_does_not_replace_existing_one(self):
        person = factories.create_person(user=account(), rpps="10000000006")
        assert linked(self.joined(person.user)).rpps == "10000000006"

    def test_rpps_number_is_not_taken_from_another_person(self):
        factories.create_person(rpps=self.NUMBER)
        person = factories.create_person(user=account())
        assert linked(self.joined(person.user)).rpps is None

    @pytest.mark.parametrize(("name", "known"), [("MARTIN", True), ("Célèbre", False)])
    def test_name_from_psc_needs_no_staff_confirmation(self, name, known):
        user = self.joined(account(first_name="Anne", last_name=name))
        assert linked(user).needs_staff_confirmation is not known

    def test_other_declared_data_needs_staff_confirmation(self):
        user = account(first_name="Anne", last_name="Martin")
        linked(user).professions.add(Profession.objects.first())
        assert linked(self.joined(user)).to_confirm == "work"

    def test_self_declared_rpps_number_is_unverified(self):
        person = factories.create_person(user=account())
        own_profile.edit_own_profile(person=person, user=person.user, rpps=self.NUMBER)
        person.refresh_from_db()
        assert not account_linking.is_rpps_trusted(person)
        entered_by_staff = factories.create_person(rpps="10000000006", user=account("autre@chu.invalid"))
        assert account_linking.is_rpps_trusted(entered_by_staff)

    def test_self_declared_rpps_number_is_cleared_on_account_deletion(self):
        person = factories.create_person(user=account())
        own_profile.edit_own_profile(person=person, user=person.user, rpps=self.NUMBER)
        delete_accounts(type(person.user).objects.filter(pk=person.user_id))
        person.refresh_from_db()
        assert (person.user, person.rpps) == (None, None)
