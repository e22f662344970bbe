"""A lost mailbox and a mistyped address, from the screens."""

import pytest
from django.urls import reverse
from django.utils import timezone

from association.people.addresses.doors import change_address
from tests.association.people.services.helpers import add_address, create_account_holder
from tests.effects import record_effects

pytestmark = pytest.mark.django_db


def test_code_sent_to_a_second_verified_address_opens_the_account(client):
    person = create_account_holder()
    add_address(person, "anne@cabinet.invalid", verified_at=timezone.now())
    with record_effects():
        page = client.post(reverse("account_login"), {"login": "anne@cabinet.invalid", "by_code": "1"})
    assert page.url == reverse("account_confirm_login_code")
    client.post(page.url, {"code": client.session["emailed_codes"][-1][0]})
    assert client.session["_auth_user_id"] == str(person.user_id)


def test_code_that_the_lost_mailbox_had_asked_for_opens_nothing(client):
    person = create_account_holder()
    former = person.preferred_email
    with record_effects():
        page = client.post(reverse("account_login"), {"login": former, "by_code": "1"})
    change_address(person=person, former=former, address="anne@clinique.invalid", user=None)
    client.post(page.url, {"code": client.session["emailed_codes"][-1][0]})
    assert "_auth_user_id" not in client.session
