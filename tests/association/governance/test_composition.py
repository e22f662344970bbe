"""The « Composition à une date » page and its print and spreadsheet exports."""

import io
from datetime import date

import pytest
from django.urls import reverse
from openpyxl import load_workbook

from association.governance.models import Body
from association.membership.services import memberships
from tests import factories
from tests.association.governance.making import bodies, college, create_deputy, mandate, member, seat
from tests.cms.backoffice.forms import shown
from tests.cms.documents.reading import read

pytestmark = pytest.mark.django_db

ELECTED, CHANGED = date(2024, 4, 1), date(2025, 6, 1)


@pytest.fixture
def board(db):
    """A board with one seat held by Roux until June 2025 and then by Blanc, and one vacant seat."""
    body = bodies()[Body.Kind.BOARD]
    president_seat = seat(body, "Siège 1", college("Hôpitaux", order=1), office="president")
    clinic = member(president_seat.college, "Clinique")
    for name, begins, ends in (
        ("Roux", ELECTED, CHANGED),
        ("Blanc", CHANGED, None),
    ):
        person = factories.person(first_name="Anne", last_name=name, title="dr")
        mandate(president_seat, person, organisation=clinic, start_on=begins, end_on=ends)
    seat(body, "Siège 2")
    return body


def composition(client, body, **query):
    return client.get(reverse("body:composition", args=[body.pk], query=query))


def test_board_composition_is_shown_as_of_a_date(secretary, board):
    past_page, current_page = (
        shown(composition(secretary, board, le="2025-05-31")),
        shown(composition(secretary, board)),
    )
    assert "Au 31 mai 2025" in past_page and "Anne Roux" in past_page and "Anne Blanc" not in past_page
    assert "Anne Blanc" in current_page and "Anne Roux" not in current_page
    assert "Personne n’y siège" in shown(composition(secretary, board, le="2019-01-01"))
    invalid_response = composition(secretary, board, le="31/02/2025")
    assert "Cette date n’est pas valide" in shown(invalid_response)
    assert composition(secretary, board, le="31/02/2025", export="pdf").status_code == 400


def test_board_composition_is_exported_for_print_and_spreadsheets(secretary, board):
    printout = composition(secretary, board, le="2025-05-31", export="pdf")
    text = read(printout.content).words
    assert "Dr Anne Roux" in text and "Clinique" in text and "vacant" in text and "Présidence" in text
    assert "Composition ca au 2025-05-31.pdf" in printout["Content-Disposition"]
    workbook = load_workbook(
        io.BytesIO(composition(secretary, board, le="2025-05-31", export="xlsx").content)
    )
    headings, first, second = workbook.active.values
    row = dict(zip(headings, first, strict=True))
    assert (row["Titulaire"], row["Organisation"], row["Collège"]) == ("Anne Roux", "Clinique", "Hôpitaux")
    assert row["Jusqu’au"].date() == date(2025, 5, 31) and second[5] == "Vacant"
    lines = composition(secretary, board, export="csv").getvalue().decode("utf-8-sig").splitlines()
    assert len(lines) == 3 and "Anne Blanc" in lines[1]


def test_assembly_lists_members_and_representatives_by_college(secretary, board):
    assembly = Body.objects.get(kind=Body.Kind.ASSEMBLY)
    clinic = board.seats.get(label="Siège 1").mandates.first().organisation
    create_deputy(clinic)
    former_member = member(college("Libéraux", order=2), "Cabinet")
    memberships.resign(membership=former_member.memberships.get(), on=date(2026, 1, 1))
    past_page = shown(composition(secretary, assembly, le="2025-12-31"))
    assert (
        past_page.index("Hôpitaux") < past_page.index("Alix de Clinique") < past_page.index("Claude Second")
    )
    assert past_page.index("Claude Second") < past_page.index("Libéraux") < past_page.index("Alix de Cabinet")
    assert "Cabinet" not in shown(composition(secretary, assembly))
    printout = composition(secretary, assembly, le="2025-12-31", export="pdf")
    assert "Alix de Cabinet" in read(printout.content).words
    lines = composition(secretary, assembly, export="csv").getvalue().decode("utf-8-sig").splitlines()
    assert lines[1].split(";")[1:] == ["Hôpitaux", "Clinique", "Alix de Clinique", "Claude Second"]
