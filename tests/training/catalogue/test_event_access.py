"""Tests that staff who manage only events reach no training course."""

import pytest

from cms.backoffice.roles import Role
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_registration
from training.catalogue.backoffice.courses import courses
from training.catalogue.backoffice.sessions import sessions
from training.catalogue.event_access import filter_allowed, has_permission
from training.catalogue.models import Course, CourseSession, Trainer
from training.registration.models import Registration

pytestmark = pytest.mark.django_db


@shared_fixture
def event():
    """An event, beside a training course."""
    training_factories.create_course(team=False)
    return training_factories.create_course("Soirée", kind="event")


def make_request(rf, user, method="get"):
    request = getattr(rf, method)("/")
    request.user = user
    return request


def make_view(viewset, name, request, instance=None):
    view_function = getattr(viewset, f"{name}_view")
    view = view_function.view_class(**view_function.view_initkwargs)
    view.request = request
    view.args = ()
    view.kwargs = {}
    view.object = instance
    view.panel = view.get_panel()
    view.locale = None
    return view


def test_officer_reaches_only_events_and_training_manager_everything(event, create_staff_user):
    officer = create_staff_user(Role.COMMUNICATION_OFFICER)
    manager = create_staff_user(Role.TRAINING_MANAGER)
    registrations = {
        course: create_registration(training_factories.create_bare_session(course))
        for course in Course.objects.all()
    }
    for row in (event, registrations[event].session, registrations[event]):
        rows = type(row).objects.all()
        assert list(filter_allowed(rows, officer)) == [row]
        assert filter_allowed(rows, manager).count() == 2


def test_officer_may_change_registrations_but_not_add_them(create_staff_user):
    users = [
        create_staff_user(role)
        for role in (Role.TRAINING_MANAGER, Role.COMMUNICATION_OFFICER, Role.ACCOUNTANT)
    ]
    assert [has_permission(user, Registration, "change") for user in users] == [True, True, False]
    assert [has_permission(user, Registration, "add") for user in users] == [True, False, False]


def test_reading_training_through_another_role_does_not_let_the_officer_change_it(
    event, create_staff_user, rf
):
    user = create_staff_user(Role.COMMUNICATION_OFFICER)
    user.groups.add(*create_staff_user(Role.NEWSLETTER_MANAGER).groups.all())
    session, _ = (
        training_factories.create_bare_session(course) for course in (event, Course.objects.training().get())
    )
    assert set(sessions.get_queryset(make_request(rf, user))) == set(CourseSession.objects.all())
    assert list(sessions.get_queryset(make_request(rf, user, "post"))) == [session]
    assert list(make_view(sessions, "edit", make_request(rf, user)).get_queryset()) == [session]


def test_forms_of_the_officer_create_only_events_and_their_sessions(event, create_staff_user, rf):
    officer, manager = (
        make_request(rf, create_staff_user(role))
        for role in (Role.COMMUNICATION_OFFICER, Role.TRAINING_MANAGER)
    )
    assert list(make_view(sessions, "add", officer).get_form().fields["course"].queryset) == [event]
    form = make_view(courses, "add", officer).get_form()
    assert (form.initial["kind"], form.fields["kind"].disabled) == ("event", True)
    assert not make_view(courses, "add", manager).get_form().fields["kind"].disabled


def test_officer_chooses_among_active_trainers_and_the_team_and_manager_among_all(
    event, create_staff_user, rf
):
    def get_trainers(role):
        form = make_view(courses, "edit", make_request(rf, create_staff_user(role)), event).get_form()
        return set(form.formsets["team"].form().fields["trainer"].queryset)

    member = event.team.get().trainer
    retired = training_factories.create_trainer()
    Trainer.objects.update(in_use=False)
    active = training_factories.create_trainer()
    assert get_trainers(Role.COMMUNICATION_OFFICER) == {member, active}
    assert retired in get_trainers(Role.TRAINING_MANAGER)
