"""Tests of what a person's record tells of newsletters, and to whom."""

from datetime import date

import pytest

from association.involvements.asking import NOW
from association.involvements.story import Story
from association.people.models import Person
from association.people.services.consents import record_consent
from association.questions.question import Condition
from cms.backoffice.roles import Role
from newsletter.audiences.models import Contact
from newsletter.audiences.services.preferences import record_preference
from tests.association.questions.helpers import ask
from tests.factories import create_person
from tests.newsletter.audiences.factories import create_preference
from tests.newsletter.saved_lists import having
from tests.newsletter.sending.factories import add_bounce, create_campaign, create_delivery, create_issue
from tests.records import read_held, read_thread

pytestmark = pytest.mark.django_db

ADDRESS = "lea@chu.invalid"
CODES = {"subscription", "subscription_choice", "newsletter_contact", "newsletter"}


@pytest.fixture
def manager(create_staff_user):
    return create_staff_user(Role.NEWSLETTER_MANAGER)


@pytest.fixture
def contact(newsletter):
    contact = Contact.objects.create(address=ADDRESS, kind="press", source="Export Brevo")
    record_preference(subscriber=contact, newsletter=newsletter, is_subscribed=True, source="link")
    return contact


def test_person_has_what_the_contact_with_their_address_has(contact, newsletter, manager, create_staff_user):
    person = create_person(email=ADDRESS)
    campaign = create_campaign(create_issue(newsletter), subject="Mars")
    add_bounce(create_delivery(campaign, ADDRESS, to=contact), "full")
    create_delivery(campaign, to=create_person())
    (received,) = read_thread(person, manager, "newsletter")
    assert received.startswith("Newsletter « Mars » | Rebond : boîte pleine")
    assert read_held(person, manager, "subscription")[0].startswith(f"Abonnement à « {newsletter} »")
    assert read_held(person, manager, "newsletter_contact")[0].endswith("Export Brevo")
    assert not CODES & Story(person, create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)).involvements.keys()


def test_shared_mailbox_is_on_nobodys_record(contact, manager):
    person, _ = create_person(email=ADDRESS), create_person(email=ADDRESS)
    assert read_held(person, manager, "newsletter_contact") == []
    assert read_thread(person, manager, "subscription_choice") == []


def test_opt_out_ends_the_subscription_and_both_stay_in_the_thread(contact, newsletter, manager):
    person = create_person(email=ADDRESS)
    record_preference(subscriber=person, newsletter=None, is_subscribed=False, source="space")
    assert read_held(person, manager, "subscription") == []
    assert read_thread(person, manager, "subscription_choice") == [
        "Désinscription de toutes les newsletters | Mon espace",
        f"Abonnement à « {newsletter} » | Lien d’une newsletter",
    ]


def test_refused_consent_ends_the_subscription(reader, manager):
    record_consent(person=reader, purpose="newsletters", given=False, source="space")
    assert read_held(reader, manager, "subscription") == []


def test_conditions_find_a_person_through_the_contact_that_they_are(contact, newsletter, manager):
    person = create_person(email=ADDRESS)
    campaign = create_campaign(create_issue(newsletter))
    create_delivery(campaign, ADDRESS, to=contact)
    create_delivery(campaign, "exclu@chu.invalid", "excluded", to=create_person())
    add_bounce(create_delivery(campaign, to=create_person()), "gone")
    for condition in (
        having("subscription", newsletter, qualifier="newsletter", period=NOW),
        having("subscription_choice", "subscribed", qualifier="choice"),
        having("newsletter_contact", "press", qualifier="kind"),
        having("newsletter", newsletter),
    ):
        assert ask(Person, manager, condition) == {person}, condition


def test_subscription_is_known_on_a_past_day(newsletter, manager):
    person = create_person()
    create_preference(person, newsletter, True)
    create_preference(person, newsletter, False, at=48)
    is_subscribed = Condition("subscription", period=NOW)
    assert ask(Person, manager, is_subscribed, on=date(2025, 1, 2)) == {person}
    assert ask(Person, manager, is_subscribed) == set()
    assert ask(Person, manager, Condition("subscription")) == {person}


def test_refusal_of_all_newsletters_ends_a_subscription_but_not_the_last_choice(contact, newsletter, manager):
    owner = create_person(email=ADDRESS)
    opted_out, refusing, accepting_again = people = [create_person() for _ in range(3)]
    for person in people:
        create_preference(person, newsletter, True)
    create_preference(opted_out, None, False, at=48)
    for person, given in (
        (owner, False),
        (refusing, False),
        (accepting_again, False),
        (accepting_again, True),
    ):
        record_consent(person=person, purpose="newsletters", given=given, source="space")
    is_subscribed = Condition("subscription", period=NOW)
    assert ask(Person, manager, is_subscribed) == {accepting_again}
    assert ask(Person, manager, is_subscribed, on=date(2025, 1, 2)) == set(people)
    last_choice = having("subscription_choice", "last_subscribed", qualifier="choice")
    assert ask(Person, manager, last_choice) == {owner, *people}
