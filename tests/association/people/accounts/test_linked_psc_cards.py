"""Tests of linking a Pro Santé Connect card to an existing account."""

import pytest
from allauth.socialaccount.models import SocialAccount

from association.people.models import Person
from cms.core import audit
from tests import factories
from tests.association.people.accounts.fake_psc import NUMBER
from tests.association.people.accounts.helpers import reauthenticate, sign_in
from tests.association.people.accounts.psc_helpers import link_psc_card, sign_in_with_psc

pytestmark = pytest.mark.django_db


def test_card_takes_rpps_number_from_unverified_claimant(psc_provider):
    other = factories.create_person(user=factories.UserFactory(), rpps=NUMBER)
    audit.record(other, "people.edit_own_profile", changes={"rpps": [None, NUMBER]})
    holder = factories.create_person(user=factories.UserFactory())
    link_psc_card(holder.user)
    assert Person.objects.get(rpps=NUMBER) == holder


def test_second_psc_card_cannot_be_linked(client, site, psc_provider):
    user = factories.UserFactory()
    SocialAccount.objects.create(user=user, provider="psc", uid="10000000006")
    sign_in(client, user)
    reauthenticate(client)
    assert "Une autre carte" in sign_in_with_psc(client, process="connect").text
    assert SocialAccount.objects.count() == 1
