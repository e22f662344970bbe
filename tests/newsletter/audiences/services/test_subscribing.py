"""Tests of the subscription from the public site."""

import pytest

from newsletter.audiences.models import Contact, SubscriptionPreference, Suppression
from newsletter.audiences.services.subscribing import confirm_subscription, request_subscription
from newsletter.audiences.services.suppression_list import suppress
from tests.effects import record_effects
from tests.newsletter.audiences.factories import create_person

ANNE = "anne@chu.invalid"


def test_request_sends_one_link_and_stores_nothing(newsletter):
    with record_effects() as effects:
        for _ in range(2):
            request_subscription(newsletter=newsletter, address=ANNE)
    assert effects.emails == [("letters.ask", ANNE)]
    assert not Contact.objects.exists()


def test_confirmation_subscribes_the_only_person_at_the_address_or_else_a_contact(newsletter):
    create_person("luc")
    anne = create_person("anne", to_confirm="identity")
    assert confirm_subscription(newsletter=newsletter, address=ANNE).person == anne
    create_person("anne")
    assert confirm_subscription(newsletter=newsletter, address=ANNE).contact.kind == "reader"


@pytest.mark.parametrize(("reason", "choices"), [("gone", [True]), ("objection", [True, False])])
def test_confirmation_lifts_a_suppression_but_an_objection_holds_for_other_newsletters(
    newsletter, reason, choices
):
    suppress(address=ANNE, reason=reason)
    confirm_subscription(newsletter=newsletter, address=ANNE)
    assert [row.is_subscribed for row in SubscriptionPreference.objects.all()] == choices
    assert not Suppression.objects.exists()
