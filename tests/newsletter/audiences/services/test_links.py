"""Tests of the tokens of footer links and of subscription requests."""

from datetime import timedelta

import pytest

from association.people.models import Person, PersonEmail
from newsletter.audiences.models import Contact, SubscriptionPreference
from newsletter.audiences.services import links
from newsletter.audiences.services.suppression_list import suppress
from newsletter.issues.models import Newsletter
from tests import factories
from tests.clock import advance_clock
from tests.newsletter.audiences.factories import (
    create_contact,
    create_mailbox_opt_out,
    create_other_newsletter,
    create_person,
    create_preference,
)
from tests.newsletter.footer_tokens import make_recipient_token
from tests.newsletter.sending.factories import create_campaign, create_delivery, create_issue

ANNE = "anne@chu.invalid"


def test_footer_token_of_a_contact_needs_its_signature_its_address_and_its_newsletter(newsletter):
    other = create_other_newsletter()
    contact = create_contact("anne")
    token = make_recipient_token(contact, other)
    loaded = links.load_recipient_token(token)
    assert (loaded.subscriber, loaded.newsletter, loaded.find_address()) == (contact, other, ANNE)
    assert links.load_recipient_token(f"{token}x") is None
    assert links.load_recipient_token(links.sign_recipient_token("c", contact.pk + 1, other.pk, ANNE)) is None
    assert links.load_recipient_token(links.sign_recipient_token("c", contact.pk, other.pk + 1, ANNE)) is None
    Contact.objects.update(address="luc@chu.invalid")
    assert links.load_recipient_token(token, to_unsubscribe=True) is None


def test_footer_token_of_a_former_address_only_unsubscribes_until_links_are_revoked(newsletter):
    person = create_person("anne")
    PersonEmail.objects.create(person=person, address="seconde@chu.invalid")
    campaign = create_campaign(create_issue(newsletter))
    for address in (ANNE, "avant@chu.invalid"):
        create_delivery(campaign, address, to=person)
    former = links.sign_recipient_token("p", person.pk, newsletter.pk, "avant@chu.invalid")
    assert links.load_recipient_token(former) is None
    assert links.load_recipient_token(former, to_unsubscribe=True).find_address() == "avant@chu.invalid"
    Person.objects.update(links_revoked_at=factories.now())
    assert links.load_recipient_token(former, to_unsubscribe=True) is None
    assert links.load_recipient_token(make_recipient_token(person, newsletter)).subscriber == person


def test_footer_links_are_absolute():
    urls = links.get_footer_links("jeton").values()
    assert [url.startswith("http://testserver/") and "jeton" in url for url in urls] == [True, True]


def make_request(newsletter):
    token = links.make_subscription_token(ANNE, newsletter)
    advance_clock(timedelta(minutes=1))
    return token


def test_request_survives_earlier_refusals_and_those_of_others_for_three_days(newsletter):
    contact = create_contact("anne")
    suppress(address=ANNE, reason="objection")
    create_preference(contact, None, False)
    token = make_request(newsletter)
    suppress(address="luc@chu.invalid", reason="objection")
    later = [
        create_preference(create_person("luc"), None, False),
        create_preference(contact, create_other_newsletter(), False),
        create_preference(contact, None, False, source="form"),
        create_preference(contact, newsletter, True),
    ]
    SubscriptionPreference.objects.filter(pk__in=[row.pk for row in later]).update(at=factories.now())
    assert links.load_subscription_token(token) == links.SubscriptionToken(ANNE, newsletter)
    advance_clock(links.CONFIRMATION_TIMEOUT)
    assert links.load_subscription_token(token) is None


@pytest.mark.parametrize(
    "refuse",
    [
        lambda newsletter: create_preference(create_contact("anne"), newsletter, False),
        lambda newsletter: create_preference(create_person("anne"), None, False),
        lambda newsletter: create_mailbox_opt_out(ANNE, newsletter),
        lambda newsletter: suppress(address=ANNE, reason="objection"),
        lambda newsletter: Newsletter.objects.update(in_use=False),
    ],
    ids=["contact", "person", "mailbox", "suppression", "stopped"],
)
def test_request_ends_with_a_later_refusal(newsletter, refuse):
    token = make_request(newsletter)
    refuse(newsletter)
    SubscriptionPreference.objects.update(at=factories.now())
    assert links.load_subscription_token(token) is None
