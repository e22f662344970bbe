"""Tests of the conditions that the lists ask about registrations and attendance."""

from datetime import timedelta

import pytest

from association.involvements.asking import NOW, Asking, Period, QuestionError
from association.organisations.models import Organisation
from association.people.models import Person
from association.questions.criteria import Criteria
from association.questions.question import Condition
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests.association.questions.helpers import ask
from tests.factories import OrganisationFactory, create_person
from tests.training import factories
from tests.training.registration.helpers import create_registration
from tests.training.test_involvements import attend


@pytest.fixture
def manager(create_staff_user):
    return create_staff_user(Role.TRAINING_MANAGER)


@pytest.fixture
def course(db):
    return factories.create_course("Annonce")


def get_offered(model, user, code, qualifier_code):
    asking = Asking(model, user)
    [qualifier] = [each for each in Criteria(asking).get(code).qualifiers if each.code == qualifier_code]
    return {label for _, label in qualifier.get_choices(asking)}


@pytest.mark.both_databases
def test_training_is_a_presence_in_force_on_both_lists(course, manager):
    session = factories.create_session(course, days=-5)
    marked = attend(session, OrganisationFactory(), "Barault", False, True)
    attend(session, OrganisationFactory(), "Delmy", True, False)
    closed, _ = (
        create_registration(
            factories.create_session(course, days=-90),
            state,
            person=create_person(),
            organisation=OrganisationFactory(),
        )
        for state in ("attended", "absent")
    )
    for condition, rows in (
        (Condition("training"), [marked, closed]),
        (Condition("training", {"course": [str(course.pk)], "outcome": ["attended"]}), [closed]),
        (Condition("training", period=Period(months=1)), [marked]),
        (Condition("training", period=Period(last_day=today() - timedelta(days=30))), [closed]),
    ):
        assert ask(Person, manager, condition) == {row.person for row in rows}
        assert ask(Organisation, manager, condition) == {row.organisation for row in rows}


def test_each_role_asks_only_of_the_courses_that_it_knows(course, create_staff_user):
    congress = factories.create_course("Congrès", kind="event")
    forum = factories.create_course("Forum des patients", kind="event", audience="everyone")
    factories.create_course("Projet")
    trainee, guest, patient = (
        attend(factories.create_session(each, days=-5), organisation, "Barault", True)
        for each, organisation in ((course, OrganisationFactory()), (congress, None), (forum, None))
    )
    for role, rows, titles in (
        (Role.NEWSLETTER_MANAGER, [trainee, guest], {"Annonce", "Congrès", "Projet"}),
        (Role.COMMUNICATION_OFFICER, [guest, patient], {"Congrès", "Forum des patients"}),
    ):
        user = create_staff_user(role)
        assert ask(Person, user, Condition("training")) == {row.person for row in rows}
        assert get_offered(Person, user, "training", "course") == titles

    counter = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    assert ask(Organisation, counter, Condition("training")) == {trainee.organisation}
    assert get_offered(Organisation, counter, "training", "session") == {str(trainee.session)}
    with pytest.raises(QuestionError, match="Vos rôles"):
        ask(Person, counter, Condition("training"))


def test_who_came_to_one_edition_and_is_not_registered_for_the_next(course, manager):
    last, coming = (factories.create_session(course, days=days) for days in (-300, 60))
    silent, cancelled, waiting = (attend(last, None, name, True).person for name in ("Un", "Deux", "Trois"))
    hospital = OrganisationFactory()
    create_registration(coming, "cancelled", person=cancelled, organisation=OrganisationFactory())
    create_registration(coming, "waiting", person=waiting, organisation=hospital)
    came = Condition("training", {"session": [str(last.pk)]})
    is_missing = Condition("registration", {"session": [str(coming.pk)]}, is_negated=True)
    assert ask(Person, manager, came, is_missing) == {silent, cancelled}
    assert ask(Person, manager, Condition("registration", {"state": ["cancelled"]})) == {cancelled}
    assert ask(Organisation, manager, Condition("registration", period=NOW)) == {hospital}
