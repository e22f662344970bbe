"""What the events of life do to sentinels, lessons and collections."""

import pytest

from association.involvements.events import EventKind
from association.life_events.services import Choice
from association.life_events.undoing import cancel_event
from cms.backoffice.roles import Role
from observatory.models import Collection, Lesson, Sentinel, Submission
from tests import factories
from tests.association.life_events.helpers import enter_event
from tests.care import factories as care
from tests.effects import record_effects
from tests.observatory.factories import create_sentinel


@pytest.fixture
def user(create_staff_user):
    return create_staff_user(Role.NETWORK_ADMINISTRATOR)


def test_sentinel_ends_with_the_post_whoever_enters_it(db):
    sentinel = create_sentinel()
    factories.create_affiliation(sentinel.person, sentinel.organisation)
    on = care.days_from_today(-3)
    event = enter_event(EventKind.POST_END, sentinel.person, on=on, organisation=sentinel.organisation)
    assert Sentinel.objects.get().end_on == on
    assert cancel_event(event=event, user=None) == []
    assert Sentinel.objects.in_office().get() == sentinel


def test_sentinel_passes_and_a_lesson_without_a_successor_is_a_task(user):
    person = create_sentinel().person
    successor = factories.create_person(email="suite@chu.invalid")
    Lesson.objects.create(title="Délais", action="Écrire", responsible=person, due_on=care.days_from_today(9))

    with record_effects() as effects:
        event = enter_event(
            EventKind.DEATH, person, user=user, choose={"sentinel": Choice("pass", successor)}
        )

    assert Sentinel.objects.in_office().get().person == successor
    assert effects.emails == [("observatory.welcome", "suite@chu.invalid")]
    assert event.steps.get(state="to_decide").involvement == "lesson"
    assert cancel_event(event=event, user=user) == []
    assert Sentinel.objects.get().person == person


@pytest.mark.parametrize(("outcome", "addresses"), [("transfer", ["maryse@3c.invalid"]), ("end", [])])
def test_awaited_figures_are_asked_of_the_absorber_or_of_nobody(user, outcome, addresses):
    absorbed, absorber = factories.OrganisationFactory.create_batch(2)
    for organisation in (absorbed, absorber):
        factories.create_member(organisation)
    care.create_secretary(absorber)
    create_sentinel(absorbed)
    collection = Collection.objects.create(title="Données", year=2026, due_on=care.days_from_today(30))
    collection.submissions.create(organisation=absorbed)
    asked = Submission.objects.filter(organisation=absorbed, withdrawn_on=None).values_list(
        "address", flat=True
    )

    choose = {"submission": outcome}
    event = enter_event(EventKind.ABSORPTION, absorbed, user=user, new_organisation=absorber, choose=choose)

    assert list(asked.all()) == addresses
    assert Sentinel.objects.in_office().get().organisation == absorber
    assert cancel_event(event=event, user=user) == []
    assert list(asked.all()) == [""]
