"""Tests of what the erasure of a person, or the deletion of an organisation, does to events."""

from datetime import timedelta

import pytest

from association.involvements.events import EventKind
from association.life_events.models import LifeEvent, Step
from association.life_events.services import Choice, apply_due_events
from association.life_events.undoing import cancel_event
from association.organisations.services.deletion import check_unused, delete_unused_organisation
from association.privacy.services.erasure import erase_person
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.association.life_events.helpers import build_event, enter_event
from tests.clock import advance_clock
from tests.factories import OrganisationFactory, PersonFactory, UserFactory, create_affiliation, create_person

pytestmark = pytest.mark.django_db

MONTH = timedelta(days=30)


def test_erasure_deletes_own_events_and_forgets_the_steps_of_others_that_know_the_person():
    person = create_person(first_name="Irène", last_name="Effacée", email="irene@exemple.invalid")
    enter_event(EventKind.NAME, person, on=today() + MONTH, details={"last_name": "Autre"})
    other = build_event(EventKind.FUNCTION, PersonFactory(), details={"service": "chez Irène Effacée"})
    other.refusal = "Voir irene@exemple.invalid"
    other.save()

    def add_step(journal, **fields):
        return other.steps.create(row_id=1, outcome="end", state=Step.State.DONE, journal=journal, **fields)

    entry = {"model": "people.affiliation", "pk": person.pk}
    add_step([entry | {"before": {"person_id": person.pk}}], result=1)
    add_step([entry | {"before": {"service": "Irène Effacée"}}])
    add_step([], result={"address": "irene@exemple.invalid"}, refusal="Irène Effacée a voté.")
    add_step([], successor=person)
    unrelated = add_step([entry | {"before": {"organisation_id": person.pk}}])
    erase_person(person=person)
    [kept] = LifeEvent.objects.values("pk", "details", "refusal")
    assert kept["pk"] == other.pk
    assert "rene" not in f"{kept} {list(Step.objects.values())}".replace("è", "e")
    assert list(Step.objects.filter(journal__isnull=False)) == [unrelated]
    assert not Step.objects.filter(result__isnull=False).exists()


def test_planned_event_outlives_its_author_and_its_successor_whose_row_gets_the_usual_outcome(simple_event):
    post = create_affiliation()
    successor = create_person(user=UserFactory())
    day = today() + MONTH
    event = enter_event(
        simple_event,
        post.person,
        user=UserFactory(is_superuser=True),
        on=day,
        successor=successor,
        choose={"post": Choice("pass")},
    )
    LifeEvent.objects.update(created_by=successor.user)
    erase_person(person=successor)
    advance_clock(MONTH)
    apply_due_events()
    event.refresh_from_db()
    post.refresh_from_db()
    assert (event.state, event.successor, post.end_on) == (LifeEvent.State.DONE, None, day)


def test_planned_change_of_director_goes_on_without_an_erased_predecessor():
    post = create_affiliation()
    newcomer = PersonFactory()
    event = enter_event(
        EventKind.DIRECTOR, post.organisation, on=today() + MONTH, person=post.person, successor=newcomer
    )
    erase_person(person=post.person)
    assert newcomer.affiliations.exists()
    assert cancel_event(event=LifeEvent.objects.get(pk=event.pk), user=None) == []
    assert not newcomer.affiliations.exists()


def test_organisation_created_by_mistake_is_deleted_once_the_move_to_it_is_withdrawn():
    mistake = OrganisationFactory()
    event = enter_event(EventKind.EMPLOYER, PersonFactory(), on=today() + MONTH, new_organisation=mistake)
    with pytest.raises(BusinessRuleError, match="rattachées"):
        check_unused(mistake)
    cancel_event(event=event, user=None)
    delete_unused_organisation(organisation=mistake, user=UserFactory())
    assert not LifeEvent.objects.exists()
