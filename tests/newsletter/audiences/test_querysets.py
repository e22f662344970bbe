"""Tests of who owns a contact, and of which subscriptions are in force."""

import pytest

from association.people.models import Person, PersonEmail
from newsletter.audiences.models import ONLY_ACCEPTS, Contact, SubscriptionPreference
from newsletter.audiences.subscription_preferences import SubscriptionPreferencesMixin
from newsletter.issues.models import Newsletter
from tests import factories
from tests.newsletter.audiences.factories import (
    create_consent,
    create_contact,
    create_other_newsletter,
    create_person,
    create_preference,
)

pytestmark = pytest.mark.django_db
preferences = SubscriptionPreference.objects


def test_contact_belongs_only_to_the_single_reliable_owner_of_its_address():
    owners = {
        "known": create_person("known"),
        "verified": create_person("verified", to_confirm="identity"),
        "claimed": create_person("claimed"),
    }
    owners["verified"].emails.update(verified_at=factories.now())
    claimant = factories.create_person()
    PersonEmail.objects.create(person=claimant, address="claimed@chu.invalid", source=PersonEmail.FROM_SPACE)
    sharer = create_person("shared")
    _ = create_person("shared")
    create_person("unverified", to_confirm="identity")
    create_person("patient", source=Person.GENERAL_PUBLIC)
    create_person("named").emails.update(source=PersonEmail.FROM_TRAINING)
    contacts = {
        name: create_contact(name) for name in (*owners, "shared", "unverified", "patient", "named", "alone")
    }
    assert Contact.objects.get_owner_ids() == {contacts[name].pk: owner.pk for name, owner in owners.items()}
    assert list(Contact.objects.owned_by(owners["known"])) == [contacts["known"]]
    assert not Contact.objects.owned_by(sharer)


def test_preferences_of_a_person_include_those_of_their_contact_only(newsletter):
    anne = create_person("anne")
    expected = {
        create_preference(anne, newsletter, True),
        create_preference(create_contact("anne"), None, False),
    }
    create_preference(create_person("lou"), newsletter, True)
    create_preference(create_contact("lou"), newsletter, True)
    assert set(preferences.for_person(anne)) == expected


@pytest.mark.parametrize("make", [create_person, create_contact])
def test_latest_choice_is_replaced_only_by_the_same_recipient_for_this_newsletter_or_all(newsletter, make):
    kept = make("kept")
    changed = make("changed")
    stopped = make("stopped")
    subscription, *_ = (
        create_preference(subscriber, newsletter, True) for subscriber in (kept, changed, stopped)
    )
    opt_outs = [
        create_preference(kept, create_other_newsletter(), False, at=1),
        create_preference(changed, newsletter, False, at=1),
        create_preference(stopped, None, False, at=1),
    ]
    rows = {row: row.is_active for row in preferences.latest_choices()}
    assert rows == {subscription: True} | dict.fromkeys(opt_outs, False)


def test_subscription_is_inactive_only_after_the_person_refuses_newsletters(newsletter):
    people = {name: create_person(name) for name in ("later", "earlier", "surveys")}
    for subscriber in (create_contact("later"), people["earlier"], people["surveys"]):
        create_preference(subscriber, newsletter, True, at=1)
    create_consent(people["later"], False, at=1)
    create_consent(people["earlier"], False, at=0)
    create_consent(people["surveys"], False, at=2, purpose="surveys")
    rows = {row.owner_id: row.is_active for row in preferences.latest_choices()}
    assert [rows[row.pk] for row in people.values()] == [False, True, True]


def test_subscription_of_a_contact_is_active_until_its_opt_out_from_this_newsletter_or_all(newsletter):
    contacts = {name: create_contact(name) for name in ("other", "earlier", "this", "all")}
    subscriptions = [create_preference(row, newsletter, True, at=1) for row in contacts.values()]
    create_preference(contacts["other"], create_other_newsletter(), False, at=2)
    create_preference(contacts["earlier"], newsletter, False, at=0)
    create_preference(contacts["this"], newsletter, False, at=1)
    create_preference(contacts["all"], None, False, at=2)
    assert set(preferences.active_subscriptions()) == set(subscriptions[:2])


@pytest.mark.parametrize("make", [create_person, create_contact])
def test_granted_subscription_ends_only_with_a_later_opt_out_recorded_by_staff(newsletter, make):
    rows = {name: make(name) for name in ("own", "other", "earlier", "renewed", "this", "all")}
    subscriptions = [create_preference(row, newsletter, True, at=1, source="staff") for row in rows.values()]
    create_preference(rows["own"], newsletter, False, at=2)
    create_preference(rows["other"], create_other_newsletter(), False, at=2, source="staff")
    create_preference(rows["earlier"], newsletter, False, at=0, source="staff")
    renewal = create_preference(rows["renewed"], newsletter, True, at=2, source="staff")
    create_preference(rows["this"], newsletter, False, at=2, source="staff")
    create_preference(rows["all"], None, False, at=2, source="staff")
    create_preference(make("accepts"), newsletter, True, proof={ONLY_ACCEPTS: True})
    assert set(preferences.granted()) == {*subscriptions[:4], renewal}


def test_only_choices_made_through_a_link_confirm_the_address(newsletter):
    reader = create_contact("reader")
    for source in SubscriptionPreference.Source:
        create_preference(reader, newsletter, True, source=source)
    assert {row.source for row in preferences.confirmed_by_email_link()} == {"form", "link", "one_click"}


def test_preferences_page_shows_a_closed_newsletter_only_to_somebody_it_concerns():
    def add(name, **fields):
        return Newsletter.objects.create(name=name, slug=name, **fields)

    public = add("public")
    _ = add("stopped", in_use=False)
    answered, linked, _ = (add(name, has_public_form=False) for name in ("answered", "linked", "secret"))
    page = SubscriptionPreferencesMixin()
    page.subscriber = create_person("anne")
    page.linked_newsletter = linked
    assert {newsletter for newsletter, _ in page.choices({answered.pk: False})} == {public, answered, linked}
