"""Tests of the registrations that each person sees, and of what their page and their links give access to."""

from datetime import timedelta

import pytest
from django.contrib.auth.models import AnonymousUser
from django.http import Http404
from django.test import RequestFactory
from django.views.generic.base import ContextMixin

from association.people.models import Person
from cms.core.dated import today
from tests import factories
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.factories import create_bare_session
from tests.training.registration.congress import make_congress
from tests.training.registration.helpers import create_registration
from training.catalogue.models import Course, CourseSession
from training.registration.espace_menu import get_upcoming_registrations
from training.registration.models import Certificate, Registration, SignUpRequest
from training.registration.own_registration import RegistrationActionsMixin
from training.registration.public.sign_up import get_public_session_or_404
from training.registration.rules.lifecycle import State
from training.registration.services import attendance_sheet_link
from training.registration.services.links import get_current_registration
from training.registration.services.orders import get_own_orders

pytestmark = pytest.mark.usefixtures("now")
SECOND = timedelta(seconds=1)


@shared_fixture
def person():
    return factories.create_person(user=factories.UserFactory())


def get_page_context(registration, **submitted):
    class Page(RegistrationActionsMixin, ContextMixin):
        pass

    page = Page()
    page.registration = registration
    page.request = RequestFactory().post("/", submitted)
    return page.get_context_data()


def test_home_of_mon_espace_announces_own_seats_and_offers_before_the_session(course, person, rf, now):
    def own(state, days, **fields):
        return create_registration(create_bare_session(course, days=days), state, person=person, **fields)

    expected = [own("waiting", 1, offered_to_all_at=now), own("offered", 2), own("confirmed", 3)]
    own("waiting", 4)
    own("confirmed", 0)
    create_registration(create_bare_session(course))
    request = rf.get("/")
    request.user = person.user
    assert get_upcoming_registrations(request) == expected


def test_page_gives_the_video_link_replay_and_other_names_only_with_a_seat(course):
    session = training_factories.create_session(
        course, modality="remote", remote_link="https://visio.invalid/"
    )
    session.replay_url = "https://video.invalid/"
    create_registration(session, shares_name=True)
    contexts = {state: get_page_context(create_registration(session, state)) for state in State}

    def get_states_with(key):
        return {state for state, context in contexts.items() if context[key]}

    assert get_states_with("connections") == {"confirmed"}
    assert get_states_with("replay_url") == {"confirmed", "attended", "absent"}
    assert get_states_with("others") == {"confirmed", "offered", "attended", "absent"}
    assert get_states_with("may_cancel") == {"pending", "confirmed", "waiting", "offered"}
    assert (get_states_with("rank"), contexts["waiting"]["rank"]) == ({"waiting"}, 1)


def test_page_names_only_the_other_seated_participants_who_agreed(course):
    session = create_bare_session(course)
    own = create_registration(session, shares_name=True)
    visible = create_registration(session, shares_name=True)
    create_registration(session)
    create_registration(session, "waiting", shares_name=True)
    create_registration(session, shares_name=True, person=None)
    create_registration(create_bare_session(course), shares_name=True)
    assert get_page_context(own)["others"] == [visible.person.formal_name]
    Person.objects.update(to_confirm="identity")
    assert get_page_context(own)["others"] == [visible.person.formal_name]


def test_page_offers_its_forms_until_cancellation_and_shows_a_submitted_one_again(course):
    session = make_congress(course).session
    post = factories.create_affiliation()
    for state in ("cancelled", "confirmed"):
        registration = create_registration(session, state, person=post.person, organisation=post.organisation)
        forms = get_page_context(registration)["forms"]
        assert [forms[name] is not None for name in ("say", "choose", "replace")] == [
            state == "confirmed"
        ] * 3
    for operation in ("cancel", "say", "choose", "replace"):
        forms = get_page_context(registration, operation=operation)["forms"]
        assert [name for name, form in forms.items() if form.is_bound] == [operation]


def test_page_hides_a_revoked_certificate(course, now):
    registration = create_registration(create_bare_session(course, days=-1), "attended")
    valid = Certificate.objects.create(registration=registration, code="A", content={})
    Certificate.objects.create(registration=registration, code="B", content={}, revoked_at=now)
    assert get_page_context(registration)["certificate"] == valid


def test_link_of_a_cancelled_registration_leads_only_to_the_same_person_and_session(course, person):
    def follow(registration):
        return get_current_registration(Registration.objects.all(), registration.pk)

    session = create_bare_session(course)
    cancelled = create_registration(session, "cancelled", person=person)
    refused = create_registration(session, "refused", person=person)
    create_registration(session)
    create_registration(create_bare_session(course), person=person)
    assert follow(cancelled) == cancelled
    active = create_registration(session, person=person)
    assert (follow(cancelled), follow(refused)) == (active, refused)
    assert follow(create_registration(session, person=None)) is None


def test_sign_up_page_exists_only_for_a_dated_public_session_of_the_network(site, course, rf):
    request = rf.get("/")
    request.user = AnonymousUser()
    session = create_bare_session(course)
    assert get_public_session_or_404(request, session.pk) == session
    for hidden in (
        create_bare_session(course, days=None),
        create_bare_session(training_factories.create_course("Non signée", team=False)),
    ):
        with pytest.raises(Http404, match="CourseSession"):
            get_public_session_or_404(request, hidden.pk)
    Course.objects.update(provider=training_factories.create_provider(name="Partenaire"))
    with pytest.raises(Http404, match="CourseSession"):
        get_public_session_or_404(request, create_bare_session(course).pk)


def test_sign_up_page_is_closed_with_the_catalogue(site, course, rf):
    site.catalogue.unpublish()
    with pytest.raises(Http404, match=r"^$"):
        get_public_session_or_404(rf.get("/"), create_bare_session(course).pk)


def test_attendance_sheet_is_open_for_a_week_after_a_session_that_took_place(now):
    limit = now - timedelta(days=7)
    sessions = (
        CourseSession(ends_at=limit + SECOND),
        CourseSession(ends_at=limit),
        CourseSession(ends_at=now, cancelled_on=today()),
        CourseSession(),
    )
    assert [attendance_sheet_link.is_attendance_sheet_open(row) for row in sessions] == [True, *[False] * 3]


def test_attendance_sheet_is_closed_to_a_trainer_who_has_left(course):
    session = create_bare_session(course)
    trainer = course.team.get().trainer.person
    link = attendance_sheet_link.AttendanceSheetLink(session, trainer)
    assert link.get_allowed_recipients() == [trainer]
    Person.objects.filter(pk=trainer.pk).update(departed_on=today(), departure_reason="left")
    link.target = CourseSession.objects.get()
    assert link.get_allowed_recipients() == []


@pytest.mark.parametrize("is_verified", [True, False])
def test_only_a_verified_address_of_the_account_owns_its_orders(course, is_verified):
    user = factories.UserFactory()
    user.emailaddress_set.create(email="formation@chu.invalid", verified=is_verified)
    order = SignUpRequest.objects.create(
        session=create_bare_session(course), email="formation@chu.invalid", ordered_by="Anne Martin"
    )
    assert get_own_orders(user).contains(order) == is_verified
    assert not get_own_orders(factories.UserFactory()).exists()
