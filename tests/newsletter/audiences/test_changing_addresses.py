"""Tests that an opt-out holds for the person and for the mailbox, whatever becomes of either."""

from importlib import import_module

import pytest
from django.apps import apps
from django.urls import reverse

from association.merging.services.merging import merge
from association.merging.services.undoing import undo
from association.people.models import Person, PersonEmail
from association.people.services.consents import record_consent
from association.people.services.emails import add_email, remove_email, set_preferred_email
from association.privacy.services.erasure import erase_person
from cms.backoffice.roles import Role
from cms.mail.bounce_reports import BounceKind
from newsletter.audiences.models import Contact, SubscriptionPreference
from newsletter.audiences.objections import get_opted_out_addresses
from newsletter.audiences.services.imported_subscriptions import import_subscriptions
from newsletter.audiences.services.links import sign_recipient_token
from newsletter.audiences.services.preferences import get_subscriber_preferences, record_preference
from newsletter.audiences.services.recipients import get_recipients
from newsletter.audiences.services.subscribing import confirm_subscription
from newsletter.audiences.services.suppression_list import suppress
from newsletter.sending.models import Campaign
from newsletter.sending.services.bounce_suppression import record_delivery_bounce
from tests import factories
from tests.association.life_events.helpers import record_departure
from tests.cms.backoffice.helpers import get_edit_data
from tests.newsletter.audiences.factories import (
    create_contact,
    create_person,
    create_preference,
    get_past_time,
)
from tests.newsletter.saved_lists import build_list, find_recipients

pytestmark = pytest.mark.django_db
#: Every person, and the press.
EVERYBODY = build_list(contacts=["press"])


def get_receiving(newsletter):
    rows = find_recipients(newsletter, EVERYBODY, lists=["subscribers"])
    return {row.address.partition("@")[0] for row in rows if not row.exclusion_reason}


def opt_out(subscriber, newsletter):
    record_preference(subscriber=subscriber, newsletter=newsletter, is_subscribed=False, source="link")


def replace(person, name="new"):
    email = PersonEmail.objects.get(person=person)
    email.address = f"{name}@chu.invalid"
    email.save()


def prefer_another(person):
    set_preferred_email(email=add_email(person=person, address="new@chu.invalid"))


def remove(person):
    add_email(person=person, address="new@chu.invalid")
    remove_email(email=PersonEmail.objects.get(person=person, address="old@chu.invalid"))


@pytest.mark.parametrize("change", [replace, prefer_another, remove])
@pytest.mark.parametrize("origin", ["person", "contact", "consent", "suppression"])
def test_opt_out_holds_at_both_addresses(newsletter, change, origin):
    contact = create_contact("old")
    if origin == "contact":
        opt_out(contact, newsletter)
    person = create_person("old")
    if origin == "person":
        opt_out(person, newsletter)
    if origin == "consent":
        record_consent(person=person, purpose="newsletters", given=False, source="space")
    if origin == "suppression":
        suppress(address=contact.address, reason="objection")
    change(person)
    assert get_receiving(newsletter) == set()


def test_opt_out_of_a_contact_follows_the_address_edited_in_the_back_office(staff_client, newsletter):
    opt_out(create_contact("old"), newsletter)
    person = create_person("old")
    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    url = reverse("person:edit", args=[person.pk])
    row = {
        "emails-TOTAL_FORMS": 1,
        "emails-0-id": person.emails.get().pk,
        "emails-0-address": "new@chu.invalid",
    }
    client.post(url, get_edit_data(client, url, **row))
    assert PersonEmail.objects.get(person=person).address == "new@chu.invalid"
    assert get_receiving(newsletter) == set()
    assert client.get(reverse("subscriptionpreference:index")).status_code == 200


def test_every_former_mailbox_keeps_the_opt_out_after_an_erasure_and_an_import(newsletter):
    person = create_person("first")
    opt_out(person, None)
    replace(person, "second")
    replace(person, "third")
    erase_person(person=person)
    contacts = [create_contact(name) for name in ("first", "second", "third", "other")]
    import_subscriptions([(contact, [newsletter.pk]) for contact in contacts], None)
    assert get_receiving(newsletter) == {"other"}
    assert SubscriptionPreference.objects.get(is_subscribed=True).contact == contacts[-1]
    returned = create_person("first")
    assert get_opted_out_addresses({"first@chu.invalid": returned}) == {"first@chu.invalid"}
    replace(returned)
    assert get_receiving(newsletter) == {"other"}


def test_mailbox_keeps_an_opt_out_made_during_a_merge_that_is_undone(newsletter):
    user = factories.UserFactory(is_superuser=True)
    survivor = factories.create_person()
    absorbed = create_person("absorbed")
    merged = merge(model=Person, survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=user)
    opt_out(survivor, newsletter)
    absorbed = undo(merge=merged, user=user)
    assert get_receiving(newsletter) == set()
    assert get_subscriber_preferences(absorbed)[newsletter.pk] is False


def test_objection_of_a_mailbox_follows_its_person_through_a_merge_until_it_is_undone(newsletter):
    user = factories.UserFactory(is_superuser=True)
    survivor = create_person("survivor")
    absorbed = create_person("absorbed")
    suppress(address="absorbed@chu.invalid", reason="objection")
    merged = merge(model=Person, survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=user)
    assert get_receiving(newsletter) == set()
    undo(merge=merged, user=user)
    assert get_receiving(newsletter) == {"survivor"}


def test_subscription_follows_the_person(newsletter):
    confirm_subscription(newsletter=newsletter, address="old@chu.invalid")
    replace(create_person("old"))
    assert [row.address for row in get_recipients(newsletter)] == ["new@chu.invalid"]


def test_new_subscription_lifts_the_opt_out_of_its_own_mailbox_only(newsletter):
    contact = create_contact("old")
    person = create_person("old")
    opt_out(person, newsletter)
    replace(person)
    confirm_subscription(newsletter=newsletter, address="new@chu.invalid")
    assert get_receiving(newsletter) == {"new"}
    confirm_subscription(newsletter=newsletter, address=contact.address)
    assert get_receiving(newsletter) == {"new", "old"}


def test_later_consent_lifts_an_opt_out_from_all_newsletters(newsletter):
    person = create_person("old")
    opt_out(person, None)
    record_consent(person=person, purpose="newsletters", given=True, source="space")
    assert get_receiving(newsletter) == {"old"}


def test_colleague_who_leaves_a_shared_mailbox_does_not_take_its_opt_out(newsletter):
    colleague = create_person("service")
    opt_out(create_person("service"), newsletter)
    replace(colleague)
    assert get_receiving(newsletter) == {"new"}


def test_departure_leaves_no_opt_out_to_the_successor(newsletter):
    departed = create_person("old")
    record_departure(person=departed, reason="left", on=get_past_time(0).date())
    replace(departed)
    create_person("old")
    assert get_receiving(newsletter) == {"old"}


def add_delivery(issue, person, address):
    campaign = Campaign.objects.create(issue=issue, state="sent")
    return campaign.deliveries.create(
        person=person, address=address, state="accepted", settled_at=get_past_time(0)
    )


def test_link_of_an_earlier_issue_also_stops_the_mailbox_that_received_it(client, issue):
    person = create_person("new")
    contact = create_contact("old")
    add_delivery(issue, person, contact.address)
    token = sign_recipient_token("p", person.pk, issue.newsletter_id, contact.address)
    client.post(reverse("newsletter_unsubscribe", args=[token]))
    assert get_receiving(issue.newsletter) == set()


@pytest.mark.parametrize(("kind", "receiving"), [("unsub", set()), ("complaint", set()), ("gone", {"new"})])
def test_objection_that_a_relay_reports_late_follows_the_person(issue, kind, receiving):
    delivery = add_delivery(issue, create_person("new"), "old@chu.invalid")
    record_delivery_bounce(delivery=delivery.pk, kind=BounceKind(kind))
    assert get_receiving(issue.newsletter) == receiving


def test_upgrade_finds_the_mailbox_and_the_person_of_each_opt_out(issue):
    migration = import_module("newsletter.audiences.migrations.0005_mailbox_opt_outs")
    moved = create_person("moved")
    add_delivery(issue, moved, create_contact("left").address)
    create_preference(moved, issue.newsletter, False, at=1)
    contact = create_contact("contact")
    create_preference(contact, issue.newsletter, False)
    add_delivery(issue, create_person("was-contact"), contact.address)
    create_preference(create_person("staying"), issue.newsletter, False, source="space")
    create_preference(create_person("direction"), None, False, source="staff")
    migration.record_mailboxes(apps, None)
    migration.return_opt_outs_to_people(apps, None)
    PersonEmail.objects.filter(address__in=["staying@chu.invalid", "direction@chu.invalid"]).delete()
    Contact.objects.filter(pk=contact.pk).update(address="edited@chu.invalid")
    for name in ("staying", "direction", "contact"):
        create_contact(name)
    assert get_receiving(issue.newsletter) == {"direction"}
