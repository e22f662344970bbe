"""Tests that a newsletter closed to subscription goes only to recipients chosen by the network."""

import pytest
from django.urls import reverse

from association.involvements.asking import NOW
from association.merging.services.merging import merge
from association.people.models import PersonEmail
from newsletter.audiences.models import Contact, SubscriptionPreference
from newsletter.audiences.services import links
from newsletter.audiences.services.preferences import record_preference
from newsletter.audiences.services.recipients import UNCONFIRMED_IDENTITY_REASON
from tests import factories
from tests.newsletter.footer_tokens import make_recipient_token
from tests.newsletter.saved_lists import build_list, find_recipients, having
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def closed(newsletter):
    newsletter.has_public_form = False
    newsletter.save()
    return newsletter


def naming(criterion, record, **options):
    return build_list(having(criterion, record, **options))


def subscribing_to(newsletter):
    return naming("subscription", newsletter, qualifier="newsletter", period=NOW)


def outcome(newsletter, *saved_lists):
    """Return the exclusion reason of each recipient, or "oui" for those included."""
    return [recipient.exclusion_reason or "oui" for recipient in find_recipients(newsletter, *saved_lists)]


@pytest.mark.parametrize("to_confirm", ["identity", "work"])
def test_self_declared_post_qualifies_only_for_open_newsletter(newsletter, to_confirm):
    person = factories.create_person(email="paul@exemple.invalid", to_confirm=to_confirm)
    saved_list = naming("organisation", factories.create_affiliation(person).organisation)
    everybody_else = naming("group", factories.create_working_group(), is_negated=True)
    assert outcome(newsletter, saved_list) == ["oui"]
    newsletter.has_public_form = False
    assert (
        outcome(newsletter, saved_list)
        == outcome(newsletter, everybody_else)
        == [UNCONFIRMED_IDENTITY_REASON]
    )


def test_pending_confirmation_does_not_remove_group_newsletter(closed):
    group = factories.create_working_group()
    factories.create_group_role(
        group, factories.create_person(email="eva@chu.invalid", to_confirm="work"), "member"
    )
    assert outcome(closed, naming("group", group)) == ["oui"]


def tick_again(subscriber, newsletter):
    """Record what the preferences page does when a newsletter is unchecked, then checked again."""
    for is_subscribed in (False, True):
        record_preference(
            subscriber=subscriber, newsletter=newsletter, is_subscribed=is_subscribed, source="link"
        )


def test_rechecking_lifts_opt_out_without_subscribing(client, site, closed):
    person = factories.create_person(email="eva@chu.invalid")
    saved_list = naming("organisation", factories.create_affiliation(person).organisation)
    link = reverse("newsletter_preferences", args=[make_recipient_token(person, closed)])
    client.post(link)
    client.post(link, {"newsletters": [closed.pk]})
    assert SubscriptionPreference.objects.first().is_subscribed
    assert outcome(closed, saved_list) == ["oui"]
    assert outcome(closed) == outcome(closed, subscribing_to(closed)) == []


def test_person_added_by_staff_can_resubscribe_until_staff_remove_them(closed):
    person = factories.create_person(email="eva@chu.invalid")
    for is_subscribed, expected in ((True, ["oui"]), (False, [])):
        record_preference(
            subscriber=person,
            newsletter=closed,
            is_subscribed=is_subscribed,
            source=SubscriptionPreference.Source.STAFF,
        )
        tick_again(person, closed)
        assert outcome(closed) == outcome(closed, subscribing_to(closed)) == expected


def test_staff_can_remove_person_who_just_unsubscribed(closed):
    person = factories.create_person(email="eva@chu.invalid")
    for is_subscribed, source in ((True, "staff"), (False, "link"), (False, "staff"), (True, "link")):
        record_preference(subscriber=person, newsletter=closed, is_subscribed=is_subscribed, source=source)
    assert outcome(closed) == []


def test_link_sent_to_unverified_address_expires_after_merge(newsletter):
    unverified = factories.create_person()
    verified = factories.create_person(email="eva@chu.invalid")
    PersonEmail.objects.create(
        person=unverified, address="autre@chu.invalid", source=PersonEmail.FROM_TRAINING
    )
    token = make_recipient_token(unverified, newsletter)
    assert links.load_recipient_token(token) == links.RecipientToken(unverified, newsletter)
    merge(model="people.Person", survivor_id=unverified.pk, absorbed_id=verified.pk, user=None)
    assert links.load_recipient_token(token) is None


def test_contact_link_expires_when_address_changes(newsletter):
    contact = Contact.objects.create(address="moi@reseau.invalid", source="Congrès")
    token = make_recipient_token(contact, newsletter)
    assert links.load_recipient_token(token) == links.RecipientToken(contact, newsletter)
    Contact.objects.update(address="jeanne@exemple.invalid")
    assert (
        links.load_recipient_token(token) is None
        and links.load_recipient_token(token, to_unsubscribe=True) is None
    )


def test_global_opt_out_recorded_by_staff_removes_from_closed_newsletter(closed):
    person = factories.create_person(email="eva@chu.invalid")
    record_preference(
        subscriber=person, newsletter=closed, is_subscribed=True, source=SubscriptionPreference.Source.STAFF
    )
    record_preference(
        subscriber=person, newsletter=None, is_subscribed=False, source=SubscriptionPreference.Source.STAFF
    )
    tick_again(person, closed)
    assert outcome(closed) == []
