"""Tests of linking a Pro Santé Connect card to an existing account."""

import pytest
from allauth.socialaccount.models import SocialAccount

from tests import factories
from tests.association.people.accounts.helpers import reauthenticate, sign_in
from tests.association.people.accounts.psc_helpers import sign_in_with_psc

pytestmark = pytest.mark.django_db


def test_second_psc_card_cannot_be_linked(client, site, psc_provider):
    user = factories.UserFactory()
    SocialAccount.objects.create(user=user, provider="psc", uid="10000000006")
    sign_in(client, user)
    reauthenticate(client)
    assert "Une autre carte" in sign_in_with_psc(client, process="connect").text
    assert SocialAccount.objects.count() == 1
