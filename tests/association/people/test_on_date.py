"""Tests of the « À la date du » filter, which lists and exports people as of a given date."""

from datetime import date

import pytest

from association.involvements.asking import NOW
from association.questions.lists import build_list_url
from association.questions.question import Condition
from tests import factories
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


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
        page = backoffice_client.get("/admin/person/results/", {"on": day})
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


def test_people_without_a_post_are_those_known_but_unaffiliated_on_that_day(backoffice_client, moved):
    left, arrived_later = (factories.create_person(first_name=name) for name in ("Hugo", "Léa"))
    factories.create_affiliation(left, end_on=date(2024, 1, 1))
    factories.create_affiliation(arrived_later, start_on=date(2024, 1, 2))
    has_no_post = Condition("post", period=NOW, is_negated=True)
    for day, expected in (("31/12/2023", set()), ("01/01/2024", {"Hugo"})):
        page = backoffice_client.get(build_list_url("person", has_no_post, on=day))
        assert names(page) == expected, day
