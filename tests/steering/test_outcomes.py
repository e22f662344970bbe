"""What the events of life do to agreements, projects and texts to read."""

import pytest

from association.involvements.events import EventKind
from association.life_events.services import Choice, decide
from association.life_events.undoing import cancel_event
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.requests.kinds import get_kind
from steering.acknowledgements.models import Acknowledgement
from steering.acknowledgements.services import open_acknowledgement_round
from steering.models import Agreement, Project, Step
from tests import factories
from tests.association.life_events.helpers import enter_event
from tests.effects import record_effects
from tests.steering.factories import create_agreement, create_project, days_from_today


@pytest.fixture
def user(create_staff_user):
    return create_staff_user(Role.NETWORK_ADMINISTRATOR)


def test_project_and_step_are_tasks_until_somebody_takes_them_over(user):
    lead = factories.create_person()
    successor = factories.create_person(email="suite@chu.invalid")
    create_project(lead=lead).steps.create(title="Relire", responsible=lead)
    event = enter_event(EventKind.DEATH, lead, user=user)
    tasks = list(event.steps.filter(state="to_decide"))
    assert {task.involvement for task in tasks} == {"project", "project_step"}

    with pytest.raises(BusinessRuleError, match="se succéder"):
        decide(event=event, choices={tasks[0].key: Choice("pass", lead)}, user=user)
    with record_effects() as effects:
        decide(event=event, choices={task.key: Choice("pass", successor) for task in tasks}, user=user)

    assert (Project.objects.get().lead, Step.objects.get().responsible) == (successor, successor)
    assert effects.emails == [("steering.step", "suite@chu.invalid")]


def test_death_ends_an_appointment_a_contact_and_a_request_to_read(db):
    role = factories.create_group_role()
    person = role.person
    text = factories.FoundingTextFactory()
    reading = open_acknowledgement_round(
        text=text, audience="groupe", group=role.group, due_on=days_from_today(5)
    )
    create_agreement(person=person)
    create_agreement(kind="nomination", person=person)
    agreements = Agreement.objects.order_by("pk").values_list("person", "last_on")

    event = enter_event(EventKind.DEATH, person)

    assert list(agreements.all()) == [(None, None), (person.pk, days_from_today(-1))]
    assert not get_kind(Acknowledgement).get_awaited(reading)
    assert cancel_event(event=event, user=None) == []
    assert list(agreements.all()) == [(person.pk, None), (person.pk, None)]
    assert get_kind(Acknowledgement).get_awaited(reading).get().person == person


def test_successor_becomes_the_contact_only_for_the_employer_that_is_left(user):
    post = factories.create_affiliation()
    successor = factories.create_person()
    for organisation in (post.organisation, factories.OrganisationFactory()):
        create_agreement(person=post.person, organisation=organisation)
    enter_event(
        EventKind.POST_END, post.person, user=user, organisation=post.organisation, successor=successor
    )
    assert [row.person for row in Agreement.objects.order_by("pk")] == [successor, post.person]


def test_absorber_takes_over_the_running_agreements_and_partnerships(user):
    absorbed, absorber = factories.OrganisationFactory.create_batch(2)
    for organisation in (absorbed, absorber):
        factories.create_member(organisation)
    create_agreement(organisation=absorbed)
    create_agreement(organisation=absorbed, last_on=days_from_today(-5))
    project = create_project()
    project.partners.create(organisation=absorbed)
    enter_event(EventKind.ABSORPTION, absorbed, user=user, new_organisation=absorber)
    assert [row.organisation for row in Agreement.objects.order_by("pk")] == [absorber, absorbed]
    assert project.partners.get().organisation == absorber
