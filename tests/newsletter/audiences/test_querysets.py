"""Tests of who owns a contact, and of which subscriptions are in force."""

import pytest

from association.people.models import Person, PersonEmail
from newsletter.audiences.models import ONLY_ACCEPTS, Contact, SubscriptionPreference
from newsletter.audiences.subscription_preferences import SubscriptionPreferencesMixin
from newsletter.issues.models import Newsletter
from tests import factories
from tests.newsletter.audiences.choosing import choose, consent, contact, other_newsletter, person

pytestmark = pytest.mark.django_db
preferences = SubscriptionPreference.objects


def test_contact_belongs_only_to_the_single_reliable_owner_of_its_address():
    owners = {
        "known": person("known"),
        "verified": person("verified", to_confirm="identity"),
        "claimed": person("claimed"),
    }
    owners["verified"].emails.update(verified_at=factories.now())
    claimant = factories.person()
    PersonEmail.objects.create(person=claimant, address="claimed@chu.invalid", source=PersonEmail.FROM_SPACE)
    sharer = person("shared")
    _ = person("shared")
    person("unverified", to_confirm="identity")
    person("patient", source=Person.GENERAL_PUBLIC)
    person("named").emails.update(source=PersonEmail.FROM_TRAINING)
    contacts = {
        name: contact(name) for name in (*owners, "shared", "unverified", "patient", "named", "alone")
    }
    assert Contact.objects.get_owner_ids() == {contacts[name].pk: owner.pk for name, owner in owners.items()}
    assert list(Contact.objects.owned_by(owners["known"])) == [contacts["known"]]
    assert not Contact.objects.owned_by(sharer)


def test_preferences_of_a_person_include_those_of_their_contact_only(newsletter):
    anne = person("anne")
    expected = {choose(anne, newsletter, True), choose(contact("anne"), None, False)}
    choose(person("lou"), newsletter, True)
    choose(contact("lou"), newsletter, True)
    assert set(preferences.for_person(anne)) == expected


@pytest.mark.parametrize("make", [person, contact])
def test_latest_choice_is_replaced_only_by_the_same_recipient_for_this_newsletter_or_all(newsletter, make):
    kept = make("kept")
    changed = make("changed")
    stopped = make("stopped")
    subscription, *_ = (choose(subscriber, newsletter, True) for subscriber in (kept, changed, stopped))
    opt_outs = [
        choose(kept, other_newsletter(), False, at=1),
        choose(changed, newsletter, False, at=1),
        choose(stopped, None, False, at=1),
    ]
    rows = {row: row.is_active for row in preferences.latest_choices()}
    assert rows == {subscription: True} | dict.fromkeys(opt_outs, False)


def test_subscription_is_inactive_only_after_the_person_refuses_newsletters(newsletter):
    people = {name: person(name) for name in ("later", "earlier", "surveys")}
    for subscriber in (contact("later"), people["earlier"], people["surveys"]):
        choose(subscriber, newsletter, True, at=1)
    consent(people["later"], False, at=1)
    consent(people["earlier"], False, at=0)
    consent(people["surveys"], False, at=2, purpose="surveys")
    rows = {row.owner_id: row.is_active for row in preferences.latest_choices()}
    assert [rows[row.pk] for row in people.values()] == [False, True, True]


def test_subscription_of_a_contact_is_active_until_its_opt_out_from_this_newsletter_or_all(newsletter):
    contacts = {name: contact(name) for name in ("other", "earlier", "this", "all")}
    subscriptions = [choose(row, newsletter, True, at=1) for row in contacts.values()]
    choose(contacts["other"], other_newsletter(), False, at=2)
    choose(contacts["earlier"], newsletter, False, at=0)
    choose(contacts["this"], newsletter, False, at=1)
    choose(contacts["all"], None, False, at=2)
    assert set(preferences.active_subscriptions()) == set(subscriptions[:2])


@pytest.mark.parametrize("make", [person, contact])
def test_granted_subscription_ends_only_with_a_later_opt_out_recorded_by_staff(newsletter, make):
    rows = {name: make(name) for name in ("own", "other", "earlier", "renewed", "this", "all")}
    subscriptions = [choose(row, newsletter, True, at=1, source="staff") for row in rows.values()]
    choose(rows["own"], newsletter, False, at=2)
    choose(rows["other"], other_newsletter(), False, at=2, source="staff")
    choose(rows["earlier"], newsletter, False, at=0, source="staff")
    renewal = choose(rows["renewed"], newsletter, True, at=2, source="staff")
    choose(rows["this"], newsletter, False, at=2, source="staff")
    choose(rows["all"], None, False, at=2, source="staff")
    choose(make("accepts"), newsletter, True, proof={ONLY_ACCEPTS: True})
    assert set(preferences.granted()) == {*subscriptions[:4], renewal}


def test_only_choices_made_through_a_link_confirm_the_address(newsletter):
    reader = contact("reader")
    for source in SubscriptionPreference.Source:
        choose(reader, newsletter, True, source=source)
    assert {row.source for row in preferences.confirmed_by_email_link()} == {"form", "link", "one_click"}


def test_preferences_page_shows_a_closed_newsletter_only_to_somebody_it_concerns():
    def add(name, **fields):
        return Newsletter.objects.create(name=name, slug=name, **fields)

    public = add("public")
    _ = add("stopped", in_use=False)
    answered, linked, _ = (add(name, has_public_form=False) for name in ("answered", "linked", "secret"))
    page = SubscriptionPreferencesMixin()
    page.subscriber = person("anne")
    page.linked_newsletter = linked
    assert {newsletter for newsletter, _ in page.choices({answered.pk: False})} == {public, answered, linked}
