"""Tests of the expiry of contacts, and of what an erasure keeps of a refusal."""

from datetime import timedelta

import pytest

from cms.privacy.subjects import Subject
from newsletter.audiences import personal_data
from newsletter.audiences.models import Contact, SubscriptionPreference, address_hash
from newsletter.audiences.services.suppression_list import get_suppression_reason
from tests.newsletter.audiences.factories import (
    create_consent,
    create_contact,
    create_person,
    create_preference,
    get_past_time,
)
from tests.newsletter.sending.factories import create_campaign, create_delivery, create_issue

ANNE = "anne@chu.invalid"


def test_contact_is_inactive_unless_something_used_it_since_the_cutoff(newsletter):
    cutoff = get_past_time(100)
    inactive = ("idle", "left", "old_email", "refused_email")
    active = ("known", "edited", "kept", "person", "emailed", "queued", "chose", "subscribed")
    contacts = {name: create_contact(name) for name in (*inactive, *active)}
    Contact.objects.update(known_since=cutoff.date() - timedelta(days=1), updated_at=get_past_time(0))
    for name, fields in [
        ("known", {"known_since": cutoff.date()}),
        ("edited", {"updated_at": get_past_time(101)}),
        ("kept", {"last_used_at": get_past_time(101)}),
    ]:
        Contact.objects.filter(pk=contacts[name].pk).update(**fields)
    create_person("person")
    campaign = create_campaign(create_issue(newsletter))
    for name, fields in [
        ("emailed", {}),
        ("queued", {"state": "queued"}),
        ("old_email", {"settled_at": get_past_time(99)}),
        ("refused_email", {"state": "rejected"}),
    ]:
        create_delivery(campaign, contacts[name].address, to=contacts[name], **fields)
    create_preference(contacts["left"], newsletter, False, at=99)
    create_preference(contacts["chose"], newsletter, False, at=101)
    create_preference(contacts["subscribed"], newsletter, True)
    assert set(personal_data.get_inactive_contacts(cutoff)) == {contacts[name] for name in inactive}


def test_erased_contact_is_suppressed_only_if_it_had_opted_out_and_its_mailbox_keeps_that(newsletter):
    anne, luc, zoe = (create_contact(name) for name in ("anne", "luc", "zoe"))
    for contact, is_subscribed in ((anne, False), (luc, True), (zoe, False)):
        create_preference(contact, newsletter, is_subscribed, address_hash=address_hash(contact.address))
    create_preference(anne, None, False)  # It names no mailbox.
    personal_data.erase_contacts(Contact.objects.exclude(pk=zoe.pk))
    assert [get_suppression_reason(row.address) for row in (anne, luc, zoe)] == ["objection", None, None]
    assert set(SubscriptionPreference.objects.values_list("contact", "address_hash")) == {
        (None, address_hash(ANNE)),
        (zoe.pk, address_hash(zoe.address)),
    }


@pytest.mark.parametrize(
    ("is_subscribed", "consents", "reason"),
    [(True, True, None), (True, False, "objection"), (False, True, "objection")],
)
def test_erased_person_is_suppressed_only_if_they_had_refused(newsletter, is_subscribed, consents, reason):
    anne = create_person("anne")
    create_preference(anne, newsletter, is_subscribed, address_hash=address_hash(ANNE))
    create_consent(anne, consents)
    create_consent(anne, not consents, at=1, purpose="surveys")
    create_consent(create_person("luc"), not consents, at=1)
    subject = Subject(person_id=anne.pk, emails=(ANNE,))
    personal_data.erase_subscription_preferences(anne.subscription_preferences.all(), subject)
    assert get_suppression_reason(ANNE) == reason
    assert [row.person for row in SubscriptionPreference.objects.all()] == ([] if is_subscribed else [None])
