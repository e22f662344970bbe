"""Tests that a contact who is a known person is that person, and of the list of subscribers."""

import pytest
from django.urls import reverse

from association.involvements.asking import NOW
from association.people.models import PersonEmail
from newsletter.audiences.models import Contact
from newsletter.audiences.services.preferences import get_subscriber_preferences, record_preference
from newsletter.audiences.services.suppression_list import suppress
from tests import factories
from tests.cms.backoffice.helpers import get_html
from tests.newsletter.saved_lists import build_list, find_recipients, having

pytestmark = pytest.mark.django_db

ADDRESS = "lea@chu.invalid"


def choose(subscriber, newsletter, is_subscribed=True):
    record_preference(
        subscriber=subscriber, newsletter=newsletter, is_subscribed=is_subscribed, source="link"
    )


def subscribe(newsletter, address=ADDRESS):
    contact = Contact.objects.create(address=address, kind="press", source="Export Brevo")
    choose(contact, newsletter)
    return contact


def get_receiving(newsletter, *saved_lists):
    recipients = find_recipients(newsletter, *saved_lists)
    return [(row.person, row.address) for row in recipients if not row.exclusion_reason]


def test_contact_receives_newsletters_as_the_person_who_has_its_address(newsletter, press):
    subscribe(newsletter)
    person = factories.create_person(email="lea@cabinet.invalid")
    PersonEmail.objects.create(person=person, address=ADDRESS)
    subscribers = build_list(having("subscription", newsletter, qualifier="newsletter", period=NOW))
    expected = [(person.pk, "lea@cabinet.invalid")]
    assert get_receiving(newsletter) == get_receiving(None, press) == expected
    assert get_receiving(None, subscribers) == expected
    assert get_subscriber_preferences(person)[newsletter.pk] is True


@pytest.mark.parametrize("people", [[{}, {}], [{"to_confirm": "identity"}]], ids=["shared", "unverified"])
def test_doubtful_address_stays_a_contact(newsletter, people):
    subscribe(newsletter)
    for fields in people:
        factories.create_person(email=ADDRESS, **fields)
    assert get_receiving(newsletter) == [(None, ADDRESS)]


def test_opt_out_of_the_person_holds_after_their_address_changes(newsletter):
    subscribe(newsletter)
    person = factories.create_person(email=ADDRESS)
    choose(person, newsletter, False)
    person.emails.update(address="lea@cabinet.invalid")
    assert get_receiving(newsletter) == []


def test_contact_page_is_the_page_of_the_person(manager_client, newsletter):
    contact = subscribe(newsletter)
    person = factories.create_person(email=ADDRESS)
    page = manager_client.get(contact.get_backoffice_url(), follow=True)
    assert page.redirect_chain == [(person.get_backoffice_url(), 302)]
    assert not manager_client.get(reverse("contact:index"), {"known": "non"}).context["object_list"]


def test_list_gives_the_latest_choice_of_each_recipient(manager_client, newsletter):
    subscribe(newsletter)
    factories.create_person(first_name="Léa", last_name="Roux", email=ADDRESS)
    choose(subscribe(newsletter, "parti@chu.invalid"), None, False)
    returned = subscribe(newsletter, "revenu@chu.invalid")
    choose(returned, None, False)
    choose(returned, newsletter)
    suppress(address=returned.address, reason="gone", evidence="")

    def export(**filters):
        filters |= {"newsletter": newsletter.pk, "export": "csv"}
        return manager_client.get(reverse("subscriptionpreference:index"), filters).getvalue().decode()

    subscribed = export(status="oui")
    unsubscribed = export(status="non")
    assert "Léa Roux" in subscribed
    assert "Abonné, adresse bloquée" in subscribed
    assert "parti@" not in subscribed
    assert "parti@" in unsubscribed
    assert "revenu@" not in unsubscribed
    assert "Léa Roux" in get_html(manager_client.get(reverse("subscriptionpreference:index"), {"q": "lea@"}))
    choice = returned.subscription_preferences.first()
    assert "revenu@" in get_html(
        manager_client.get(reverse("subscriptionpreference:inspect", args=[choice.pk]))
    )
