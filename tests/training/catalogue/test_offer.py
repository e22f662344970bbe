"""Tests of the courses and sessions that the catalogue, the agenda and the site search show."""

from datetime import timedelta

from django.utils import timezone

from association.people.models import Profession
from cms.core.dated import today
from cms.site.pages.agenda import AgendaQuery
from cms.site.pages.models import Theme
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.factories import create_bare_session
from training.catalogue.agenda_source import get_session_entries
from training.catalogue.models import Course
from training.catalogue.offer import CourseSearch, get_offered_course
from training.catalogue.search import get_course_entries

SECOND = timedelta(seconds=1)
NURSING = "Annoncer une maladie grave"
DRUGS = "Traitements oraux"
WORKSHOP = "Atelier sommeil"


@shared_fixture
def courses(site):
    """Two published courses, a published event for patients and an unsigned course, by title."""
    nursing = training_factories.create_course(NURSING)
    nursing.professions = [Profession.objects.get(code="60")]
    nursing.save()
    drugs = training_factories.create_course(DRUGS, themes=("medicaments",))
    workshop = training_factories.create_course(WORKSHOP, kind="event", audience="patients")
    for course in (nursing, drugs, workshop):
        training_factories.publish_with_charter(course)
    return {
        course.title: course
        for course in (nursing, drugs, workshop, training_factories.create_course("Secrète"))
    }


def get_agenda(**criteria):
    return [entry.title for entry in get_session_entries(AgendaQuery(timezone.now(), **criteria), None)]


def test_catalogue_lists_published_professional_courses_that_match_by_next_session(courses, now):
    create_bare_session(courses[DRUGS], modality="remote")
    create_bare_session(courses[NURSING], days=1, modality="remote", cancelled_on=today())
    create_bare_session(courses["Secrète"])
    for query, expected in (
        ({}, [DRUGS, NURSING]),
        ({"theme": "x", "mois": "13", "organisme": "-1"}, []),
        ({"theme": "medicaments"}, [DRUGS]),
        ({"profession": "60"}, [NURSING]),
        ({"modalite": "remote"}, [DRUGS]),
        ({"q": "MALADIE"}, [NURSING]),
        ({"q": "médicaments"}, [DRUGS]),
        ({"q": "maladie oraux"}, []),
        ({"q": "secrète"}, []),
    ):
        assert [offered.title for offered in CourseSearch(query, now).courses] == expected, query


def test_cancelled_event_is_listed_as_such_but_not_counted_until_its_date(courses, now):
    cancelled = create_bare_session(courses[NURSING], days=1, cancelled_on=today())
    create_bare_session(courses[DRUGS], days=1, cancelled_on=today())
    create_bare_session(courses[DRUGS], days=-9)
    create_bare_session(courses[DRUGS], days=-8)
    search = CourseSearch({}, now)
    assert [(offered.title, offered.is_cancelled) for offered in search.courses] == [
        (NURSING, True),
        (DRUGS, False),
    ]
    assert (search.course_count, search.courses[0].featured_session.status) == (1, "cancelled")
    later = CourseSearch({}, cancelled.ends_at)
    assert ([offered.title for offered in later.courses], later.past_events) == ([DRUGS], [])


def test_course_page_shows_the_sessions_of_a_published_course_however_old(courses, now):
    course = courses[NURSING]
    year_ago = now - timedelta(days=365)
    create_bare_session(course, days=-366, ends_at=year_ago)
    old = create_bare_session(course, days=-366, ends_at=year_ago + SECOND)
    cancelled = create_bare_session(course, days=1, cancelled_on=today())
    planned = training_factories.create_session(course)
    create_bare_session(course, days=None)
    create_bare_session(courses[DRUGS])
    offered = get_offered_course(course.slug, now)
    assert [row.pk for row in offered.past_sessions][:-1] == [old.pk]
    assert [row.pk for row in offered.upcoming_sessions] == [cancelled.pk, planned.pk]
    assert [(row.pk, row.towns) for row in offered.scheduled_sessions] == [(planned.pk, "Albi")]
    assert get_offered_course(courses["Secrète"].slug, now) is None


def test_agenda_lists_dated_sessions_of_published_courses_under_their_signed_title(courses, now):
    create_bare_session(courses[NURSING], days=-1, ends_at=now)
    create_bare_session(courses[NURSING], days=None)
    create_bare_session(courses[DRUGS], days=-1, ends_at=now - SECOND)
    for days in (-2, 2):
        create_bare_session(courses["Secrète"], days=days)
    Course.objects.filter(title=NURSING).update(title="Pas encore signé")
    assert (get_agenda(), get_agenda(past=True)) == ([NURSING], [DRUGS])


def test_agenda_filters_sessions_by_kind_audience_and_signed_theme(courses):
    for days, title in enumerate((NURSING, DRUGS, WORKSHOP)):
        create_bare_session(courses[title], days=days)
    assert get_agenda(with_training=False) == [WORKSHOP]
    assert get_agenda(audiences=("professionals",)) == [NURSING, DRUGS]
    assert get_agenda(theme=Theme.objects.get(slug="medicaments").pk) == [DRUGS]
    assert get_agenda(theme=Theme.objects.get(slug="soins-de-support").pk) == [NURSING, WORKSHOP]


def test_search_indexes_only_the_requested_courses_that_are_published(courses):
    [entry] = get_course_entries([courses[DRUGS].pk, courses["Secrète"].pk])
    assert (entry.title, entry.themes) == (DRUGS, (Theme.objects.get(slug="medicaments").pk,))


def test_restricted_catalogue_adds_nothing_to_the_agenda_or_the_search(courses, site):
    create_bare_session(courses[DRUGS])
    site.catalogue.view_restrictions.create(restriction_type="login")
    assert get_agenda() == list(get_course_entries([courses[DRUGS].pk])) == []
