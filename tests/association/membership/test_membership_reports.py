"""Tests of the member report: counts compared with the previous year."""

import csv
import io
from datetime import date

import pytest
from django.urls import reverse
from hypothesis import given
from hypothesis import strategies as st

from association.membership.rules.member_counts import MemberComparison, MemberSnapshot
from association.membership.services import memberships
from association.organisations.models import Region, TerritorySettings
from cms.backoffice.roles import Role
from tests.cms.backoffice.helpers import get_html
from tests.factories import CollegeFactory, OrganisationFactory, create_member

pytestmark = pytest.mark.django_db
TERRITORY = "members_by_territory"


@pytest.fixture
def secretary(staff_client):
    return staff_client(Role.GOVERNANCE_SECRETARY)


@pytest.fixture(autouse=True)
def occitanie(db):
    settings = TerritorySettings.load()
    settings.region = Region.objects.get(code="76")
    settings.save()


def page(client, name, **query):
    return get_html(client.get(reverse(name), query))


def csv_rows(client, name, **query):
    response = client.get(reverse(name), query | {"export": "csv"})
    assert response["Content-Type"].startswith("text/csv")
    text = response.content.decode("utf-8-sig")
    return list(csv.DictReader(io.StringIO(text), delimiter=";"))


def at(name, department="31", **fields):
    return OrganisationFactory(display_name=name, department_id=department, **fields)


@pytest.fixture
def year(db):
    """Create two long-standing members, one that joined in 2025 and one that left in 2025."""
    public = CollegeFactory(name="Établissements publics")
    private = CollegeFactory(name="Cliniques")
    stayed = create_member(at("CH de l’Exemple"), public, date(2020, 3, 1))
    moved = create_member(at("Clinique qui change", "81"), private, date(2020, 3, 1))
    left = create_member(at("Clinique partie", "81"), private, date(2020, 3, 1))
    came = create_member(at("CH nouveau"), public, date(2025, 9, 1))
    memberships.resign(membership=left, on=date(2025, 10, 1))
    return {
        "stayed": stayed,
        "moved": moved,
        "left": left,
        "came": came,
        "public": public,
        "private": private,
    }


def counted(client, **query):
    rows = csv_rows(client, TERRITORY, table="effectifs", **query)
    figures = [column for column in rows[0] if column.startswith("Au ")]
    return {
        (row["Collège"], row["Département"]): tuple(int(row[column]) for column in figures)
        for row in rows
        if any(row[column] != "0" for column in figures)
    }


def test_matrix_compares_date_with_previous_year(secretary, year):
    text = page(secretary, TERRITORY, le="2025-12-31")
    assert "3 adhérents au 31 décembre 2025, 3 au 31 décembre 2024." in " ".join(text.split())
    assert "Haute-Garonne (31)" in text
    assert "+1" in text
    assert "−1" in text
    assert counted(secretary, le="2025-12-31") == {
        ("Établissements publics", "31"): (2, 1),
        ("Cliniques", "81"): (1, 2),
    }


def test_new_and_departed_members_are_listed(secretary, year):
    rows = csv_rows(secretary, TERRITORY, table="mouvements", le="2025-12-31")
    assert [(row["Mouvement"], row["Organisation"]) for row in rows] == [
        ("Entrée", "CH nouveau"),
        ("Départ", "Clinique partie"),
    ]
    text = page(secretary, TERRITORY, le="2025-12-31")
    assert "CH nouveau" in text
    assert "Clinique partie" in text
    assert "CH de l’Exemple" not in text


def test_a_member_without_college_or_department_is_counted(secretary):
    membership = create_member(OrganisationFactory(department=None), on=date(2020, 3, 1))
    membership.college_periods.all().delete()
    assert counted(secretary) == {("Sans collège", ""): (1, 1)}
    assert "Sans département" in page(secretary, TERRITORY)


standings = st.lists(
    st.builds(
        MemberSnapshot,
        organisation=st.integers(1, 12),
        name=st.sampled_from("abc"),
        college=st.sampled_from(["A", "B", None]),
        department=st.sampled_from(["31", "81", None]),
    ),
    unique_by=lambda snapshot: snapshot.organisation,
)


@given(standings, standings)
def test_cells_sum_to_total_and_movements_match_difference(now, before):
    comparison = MemberComparison(now, before)
    total = comparison.count()
    assert (total.now, total.before) == (len(now), len(before))
    cells = [comparison.count(*place) for place in comparison.places]
    assert sum(cell.now for cell in cells) == total.now
    assert sum(cell.before for cell in cells) == total.before
    assert sum(comparison.count(college).now for college in ("A", "B", None)) == total.now
    assert len(comparison.get_arrivals()) - len(comparison.get_departures()) == total.difference
