"""Tests of the recording and reading of subscriptions and opt-outs."""

from datetime import timedelta

import pytest
from django.utils import timezone

from newsletter.audiences.models import ONLY_ACCEPTS, REFUSED_CONSENT, SubscriptionPreference, address_hash
from newsletter.audiences.services.preferences import (
    MAX_PREFERENCES_PER_DAY,
    NewsletterPreferences,
    get_subscriber_preferences,
    record_preference,
)
from newsletter.issues.models import Newsletter
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.newsletter.audiences.factories import (
    create_consent,
    create_contact,
    create_mailbox_opt_out,
    create_other_newsletter,
    create_person,
    create_preference,
)
from tests.shared_fixtures import shared_fixture


@shared_fixture
def anne(newsletter):
    return create_person("anne")


def record(subscriber, newsletter, is_subscribed, source="link", **options):
    return record_preference(
        subscriber=subscriber, newsletter=newsletter, is_subscribed=is_subscribed, source=source, **options
    )


def test_choice_of_a_contact_goes_to_its_person_with_its_history(anne, newsletter):
    contact = create_contact("anne")
    earlier = create_preference(contact, newsletter, True)
    create_preference(create_contact("luc"), newsletter, True)
    with record_effects() as effects:
        choice = record(contact, newsletter, False)
    assert set(anne.subscription_preferences.all()) == {earlier, choice}
    assert (choice.address_hash, choice.proof, effects.emails) == (address_hash(contact.address), {}, [])
    with pytest.raises(ValueError, match="not to all"):
        record(anne, None, True)


def test_opt_out_is_stored_again_only_for_another_mailbox_or_after_a_subscription(anne, newsletter):
    first = record(anne, newsletter, False)
    record(anne, create_other_newsletter(), False)
    record(create_contact("luc"), newsletter, False)
    assert record(anne, newsletter, False, "staff") == record(anne, newsletter, False, address="") == first
    assert record(anne, newsletter, False, address="ancienne@chu.invalid") != first
    assert record(anne, newsletter, True) != record(anne, newsletter, True)
    assert not record(anne, newsletter, False).is_subscribed


def test_opt_out_from_everything_is_stored_again_for_staff_or_once_it_was_lifted(anne, newsletter):
    own = record(anne, None, False)
    assert record(anne, None, False, "space") == own
    by_staff = record(anne, None, False, "staff")
    assert own != by_staff == record(anne, None, False, "staff")
    record(anne, newsletter, True)
    assert record(anne, None, False, "staff") != by_staff


def test_only_staff_grant_or_end_a_subscription_to_a_closed_newsletter(anne, newsletter):
    assert record(anne, newsletter, True).proof == {}
    newsletter.has_public_form = False
    assert record(anne, newsletter, True, "staff").proof == {}
    assert record(anne, newsletter, True, proof={"text": "a"}).proof == {"text": "a", ONLY_ACCEPTS: True}
    assert record(anne, newsletter, False).proof == {}
    assert record(anne, newsletter, False, "staff").source == "staff"


def test_first_and_last_choices_of_a_day_are_kept(anne, newsletter):
    others = [record(anne, newsletter, True)]
    advance_clock(timedelta(days=2))
    others += [
        record(anne, newsletter, True, "space"),
        record(anne, create_other_newsletter(), True),
        record(create_contact("luc"), newsletter, True),
    ]
    first, _, *last = (record(anne, newsletter, True) for _ in range(MAX_PREFERENCES_PER_DAY + 1))
    assert set(SubscriptionPreference.objects.all()) == {*others, first, *last}


def test_preferences_of_a_contact_are_its_own_and_those_of_its_mailbox(newsletter):
    other = create_other_newsletter()
    contact = create_contact("luc")
    create_preference(contact, newsletter, True)
    create_mailbox_opt_out(contact.address, other)
    create_mailbox_opt_out(contact.address, None, at=1, proof={REFUSED_CONSENT: True})
    create_mailbox_opt_out("zoe@chu.invalid", None, at=1)
    assert get_subscriber_preferences(contact) == {newsletter.pk: True, other.pk: False}


def test_refused_consent_spares_the_crisis_newsletter_but_an_opt_out_from_everything_does_not(
    anne, newsletter
):
    crisis = create_other_newsletter()
    Newsletter.objects.filter(pk=crisis.pk).update(is_for_crises=True)
    create_preference(anne, newsletter, True)
    create_preference(anne, crisis, True)
    create_consent(anne, False, at=1)
    create_consent(anne, True, at=2, purpose="surveys")
    assert get_subscriber_preferences(anne) == {newsletter.pk: False, crisis.pk: True, None: False}
    create_preference(anne, None, False, at=3)
    create_consent(anne, True, at=4)
    assert get_subscriber_preferences(anne) == {newsletter.pk: True, crisis.pk: False, None: True}


@pytest.mark.parametrize(("days_later", "has_opted_out"), [(-1, True), (0, False)])
def test_opt_out_of_a_mailbox_is_lifted_only_by_a_later_consent(days_later, has_opted_out):
    address = "anne@chu.invalid"
    opt_out = SubscriptionPreference(at=timezone.now())
    preferences = NewsletterPreferences(
        people={},
        contacts={},
        consenting={1: opt_out.at + timedelta(days=days_later)},
        mailbox_opt_outs={address_hash(address): [opt_out]},
    )
    assert preferences.has_email_opted_out((1, None), address) is has_opted_out
