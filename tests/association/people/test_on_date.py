"""Tests of the « À la date du » filter, which lists and exports people as of a given date."""

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.people.models import Affiliation, Person
from tests import factories
from tests.examples import few_examples
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

FIRST = date(2020, 1, 1)
DAYS = st.integers(0, 40).map(lambda number: FIRST + timedelta(days=number))
NAMES = "ABC"


@shared_fixture
def moved():
    """Return a person who moved from the hospital to the clinic on 1 September 2025."""
    person = factories.create_person(first_name="Éva", last_name="Durand")
    hospital = factories.OrganisationFactory(display_name="Hôpital des Essais")
    clinic = factories.OrganisationFactory(display_name="Clinique des Essais")
    factories.create_affiliation(person, hospital, date(2022, 1, 3), end_on=date(2025, 9, 1), main=True)
    factories.create_affiliation(person, clinic, date(2025, 9, 1), main=True)
    return person


def names(page):
    return {person.first_name for person in page.context["object_list"]}


def test_list_shows_post_on_given_date(backoffice_client, moved):
    cases = [
        ("31/08/2025", "Hôpital des Essais"),
        ("01/09/2025", "Clinique des Essais"),
        ("", "Clinique des Essais"),
    ]
    for day, where in cases:
        page = backoffice_client.get("/admin/person/", {"on": day})
        assert [person.main_organisation for person in page.context["object_list"]] == [where], day
        assert where in page.text, day


def test_export_uses_and_states_given_date(backoffice_client, moved):
    response = backoffice_client.get("/admin/person/", {"on": "31/08/2025", "export": "csv"})
    assert "Personnes au 2025-08-31.csv" in response.headers["Content-Disposition"]
    headings, line = response.getvalue().decode("utf-8-sig").splitlines()
    assert headings.split(";")[-1] == "À la date du"
    assert line.split(";")[-1] == "31/08/2025"
    assert "Hôpital des Essais" in line


def test_export_without_date_is_unchanged(backoffice_client, moved):
    response = backoffice_client.get("/admin/person/", {"export": "csv"})
    assert " au " not in response.headers["Content-Disposition"]
    assert "À la date du" not in response.getvalue().decode("utf-8-sig")


def test_invalid_date_does_not_default_to_today(backoffice_client, moved):
    page = backoffice_client.get("/admin/person/", {"on": "31/02/2025"})
    assert names(page) == set()
    assert "Saisissez une date valide" in page.text
    export = backoffice_client.get("/admin/person/", {"on": "31/02/2025", "export": "csv"})
    assert (export.status_code, export.url.partition("?")[0]) == (302, "/admin/person/")


def test_list_on_past_date_includes_all_affiliated_people(backoffice_client):
    for rank in range(7):
        factories.create_affiliation(factories.create_person(email=f"p{rank}@chu.invalid"), main=True)
    assert len(backoffice_client.get("/admin/person/", {"on": "01/01/2025"}).context["object_list"]) == 7


POSTS = st.lists(st.tuples(st.sampled_from(NAMES), DAYS, st.none() | st.integers(1, 20)), max_size=8)


@few_examples
@given(posts=POSTS, day=DAYS)
def test_posts_on_date_match_replayed_history(backoffice_client, posts, day):
    """The list for a date matches a replay of the posts' start and end dates up to that date."""
    Affiliation.objects.all().delete()
    Person.objects.all().delete()
    people = {name: factories.create_person(first_name=name) for name in NAMES}
    hospital = factories.OrganisationFactory()
    events = []
    for rank, (name, start, length) in enumerate(posts):
        end = start + timedelta(days=length) if length else None
        factories.create_affiliation(people[name], hospital, start, end_on=end, function=f"Poste {rank}")
        events.append((start, "begin", name, rank))
        events += [(end, "end", name, rank)] if end else []

    ever_affiliated = set()
    active_posts = {}
    for event_date, event_type, name, rank in sorted(
        events, key=lambda event: (event[0], event[1] == "begin")
    ):
        if event_date > day:
            break
        ever_affiliated.add(name)
        active_posts.setdefault(name, set())
        (active_posts[name].add if event_type == "begin" else active_posts[name].discard)(rank)

    params = {"on": f"{day:%d/%m/%Y}"}
    assert names(backoffice_client.get("/admin/person/", params)) == ever_affiliated
    unaffiliated = {name for name in ever_affiliated if not active_posts[name]}
    assert names(backoffice_client.get("/admin/person/", params | {"lacking": "affiliation"})) == unaffiliated
