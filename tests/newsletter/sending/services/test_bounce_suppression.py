"""Tests of what a bounce or a complaint does to an address."""

import pytest

from cms.mail.bounce_reports import MAX_SOFT_BOUNCES, BounceKind
from newsletter.audiences.models import Suppression
from newsletter.audiences.services.suppression_list import get_suppression_reason, suppress, unsuppress
from newsletter.sending.services.bounce_suppression import record_delivery_bounce, suppress_reported_address
from tests.effects import record_effects
from tests.newsletter.audiences.factories import create_person
from tests.newsletter.sending.factories import add_bounce, create_campaign, create_delivery

ANNE = "anne@chu.invalid"


def test_dead_address_is_suppressed_once_for_each_report(campaign):
    create_delivery(campaign, "luc@chu.invalid")
    delivery = create_delivery(campaign)
    with record_effects() as effects:
        bounce = record_delivery_bounce(delivery=delivery.pk, kind="gone", status="5.1.1")
    assert (delivery.bounces.get(), get_suppression_reason(ANNE)) == (bounce, "gone")
    assert (effects.actions, effects.emails) == (["audiences.suppress"], [])
    unsuppress(address=ANNE)
    assert record_delivery_bounce(delivery=delivery.pk, kind="gone", status="5.1.1") == bounce
    assert not Suppression.objects.exists()


def test_bounce_of_a_deleted_or_anonymous_delivery_suppresses_nothing(campaign):
    anonymous = create_delivery(campaign, "")
    assert record_delivery_bounce(delivery=anonymous.pk + 1, kind="gone") is None
    assert record_delivery_bounce(delivery=anonymous.pk, kind="gone").delivery == anonymous
    assert not Suppression.objects.exists()


@pytest.mark.parametrize(
    ("earlier", "kind", "reason"),
    [("full", "full", "gone"), ("policy", "full", None), ("full", "policy", None)],
)
def test_mailbox_is_dead_once_it_was_full_for_each_of_its_last_emails(campaign, earlier, kind, reason):
    def deliver(address=ANNE, state="accepted"):
        return create_delivery(create_campaign(campaign.issue, "sent"), address, state)

    deliveries = [deliver() for _ in range(MAX_SOFT_BOUNCES)]
    add_bounce(deliveries[0], earlier)
    for delivery in deliveries[1:]:
        add_bounce(delivery, "full")
    deliver(state="cancelled")
    add_bounce(deliver("luc@chu.invalid"), "full")
    deliver("zoe@chu.invalid")
    record_delivery_bounce(delivery=deliveries[-1].pk, kind=kind, status="4.2.2")
    assert get_suppression_reason(ANNE) == reason


@pytest.mark.parametrize(
    ("name", "kind", "opt_outs"),
    [("nouvelle", "complaint", 1), ("anne", "complaint", 0), ("nouvelle", "gone", 0)],
)
def test_objection_follows_a_person_who_has_changed_address(campaign, name, kind, opt_outs):
    person = create_person(name)
    record_delivery_bounce(delivery=create_delivery(campaign, to=person).pk, kind=kind)
    assert person.subscription_preferences.filter(newsletter=None, is_subscribed=False).count() == opt_outs


def test_report_about_another_email_suppresses_only_a_dead_address_and_needs_the_key(db):
    suppress_reported_address(ANNE, BounceKind.FULL)
    suppress(address="luc@chu.invalid", reason="gone")
    Suppression.objects.update(key_fingerprint="perdue")
    suppress_reported_address(ANNE, BounceKind.HARD_BOUNCE)
    assert Suppression.objects.count() == 1
