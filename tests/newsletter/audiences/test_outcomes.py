"""What the events of a person do to their subscriptions, and to the contacts who are that person."""

import pytest

from association.involvements.events import EventKind
from association.life_events.undoing import cancel_event
from newsletter.audiences.models import Contact
from newsletter.audiences.services.preferences import record_preference
from tests import factories
from tests.association.life_events.helpers import enter_event
from tests.newsletter.audiences.factories import create_contact, create_person
from tests.newsletter.audiences.test_changing_addresses import get_receiving

pytestmark = pytest.mark.django_db


def test_departure_stops_the_newsletters_of_a_list_until_it_is_undone(newsletter):
    event = enter_event(EventKind.DEATH, create_person("old"))
    assert get_receiving(newsletter) == set()
    cancel_event(event=event, user=None)
    assert get_receiving(newsletter) == {"old"}


@pytest.mark.parametrize(("choice", "readers"), [(None, {"old"}), ("end", set())])
def test_granted_subscription_may_end_with_the_post(newsletter, choice, readers):
    newsletter.has_public_form = False
    newsletter.save()
    post = factories.create_affiliation(create_person("old"))
    record_preference(subscriber=post.person, newsletter=newsletter, is_subscribed=True, source="staff")

    event = enter_event(
        EventKind.POST_END,
        post.person,
        organisation=post.organisation,
        user=factories.UserFactory(is_superuser=True),
        choose={"subscription": choice},
    )

    assert event.steps.filter(involvement="subscription").exists()
    assert get_receiving(newsletter) == readers


@pytest.mark.parametrize("is_taken", [False, True])
def test_contact_follows_a_new_employer_and_leaves_the_former_mailbox(newsletter, is_taken):
    post = factories.create_affiliation(create_person("old"))
    contact = create_contact("old")
    contact.organisation = str(post.organisation).upper()
    contact.save()
    if is_taken:
        create_contact("new")
    clinic = factories.OrganisationFactory()
    before = list(Contact.objects.order_by("pk").values_list("address", "search_text"))

    event = enter_event(
        EventKind.EMPLOYER,
        post.person,
        organisation=post.organisation,
        new_organisation=clinic,
        details={"former": "old@chu.invalid", "address": "new@chu.invalid"},
    )

    contact.refresh_from_db()
    assert (get_receiving(newsletter), contact.organisation) == ({"new"}, str(clinic))
    assert cancel_event(event=event, user=None) == []
    assert list(Contact.objects.order_by("pk").values_list("address", "search_text")) == before
    assert "old" in get_receiving(newsletter)
