"""Tests of the back-office group reports: display, filters, past dates and exports."""

import csv
import io
from datetime import date

import pytest
from openpyxl import load_workbook

from association.groups.models import Invitee
from tests import factories
from tests.association.groups.factories import (
    Role,
    create_group,
    create_invitee,
    create_meeting,
    create_organisation,
    create_professional,
    create_role,
)
from tests.queries import count_page_queries
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

COMPOSITION = "/admin/groupes/composition/"
PARTICIPATION = "/admin/groupes/participation/"


@shared_fixture
def thorax():
    """Return a group of two people, one of whom joined in 2025, with a meeting in 2024 and one in 2025."""
    working_group = create_group()
    surgeon = create_professional(profession="10", specialty="SM11", last_name="Roux", first_name="Hélène")
    nurse = create_professional(profession="60", last_name="Blanc", first_name="Paul")
    chu = create_organisation("chu")
    create_role(working_group, surgeon, Role.LEAD, organisation=chu)
    create_role(working_group, nurse, start_on=date(2025, 1, 1))
    create_invitee(
        create_meeting(working_group, date(2024, 3, 1)),
        surgeon,
        Invitee.Presence.ON_SITE,
        "on_site",
        organisation=chu,
    )
    held = create_meeting(working_group, date(2025, 3, 1))
    create_invitee(held, surgeon, Invitee.Presence.ABSENT, organisation=chu)
    create_invitee(held, nurse, Invitee.Presence.REMOTE, organisation=chu)
    return working_group


def read_csv(response):
    assert response.status_code == 200
    text = b"".join(response.streaming_content).decode("utf-8-sig")
    return list(csv.reader(io.StringIO(text), delimiter=";"))


def test_composition_report_filters_by_group_or_kind(backoffice_client, thorax):
    support = create_group("Soins de support", kind="transversal")
    create_role(support)
    assert "<strong>3</strong>" in backoffice_client.get(COMPOSITION).text
    assert "<strong>1</strong>" in backoffice_client.get(COMPOSITION, {"nature": "transversal"}).text
    assert "<strong>2</strong>" in backoffice_client.get(COMPOSITION, {"groupe": thorax.pk}).text


def test_composition_is_exported_for_same_date_in_two_formats(backoffice_client, thorax):
    params = {"le": "2024-06-01"}
    rows = read_csv(backoffice_client.get(COMPOSITION, params | {"export": "csv"}))
    assert ["01/06/2024", "Tous les groupes", "Personnes distinctes", "Total", "1", "100"] in rows
    response = backoffice_client.get(COMPOSITION, params | {"export": "xlsx"})
    assert "2024-06-01.xlsx" in response["Content-Disposition"]
    xlsx_rows = list(load_workbook(io.BytesIO(response.content)).active.values)
    assert [row[3] for row in xlsx_rows] == [row[3] for row in rows]
    assert xlsx_rows[1][0].date() == date(2024, 6, 1)


def test_invalid_date_shows_error_instead_of_figures(backoffice_client, thorax):
    for url in (COMPOSITION, PARTICIPATION):
        page = backoffice_client.get(url, {"le": "2024-02-31"}).text
        assert "bo-report-total" not in page
        assert "corrigez-le" in page
        assert backoffice_client.get(url, {"le": "2024-02-31", "export": "csv"}).status_code == 400


def test_participation_screen_matches_export(backoffice_client, thorax):
    rows = read_csv(backoffice_client.get(PARTICIPATION, {"export": "csv"}))
    assert rows[0][:4] == ["Personne", "Organisation", "Groupe", "Année"]
    assert [row[0] for row in rows[1:]] == ["Blanc Paul", "Roux Hélène", "Roux Hélène"]
    page = backoffice_client.get(PARTICIPATION).text
    assert "<strong>3</strong> lignes" in page
    for row in rows[1:]:
        assert row[0] in page
    past = read_csv(backoffice_client.get(PARTICIPATION, {"export": "csv", "le": "2024-12-31"}))
    assert [row[0] for row in past[1:]] == ["Roux Hélène"]


@pytest.mark.parametrize("address", [COMPOSITION, PARTICIPATION])
def test_query_count_is_constant(backoffice_client, thorax, address):
    query_counts = []
    chu = create_organisation("ch")
    for number in (1, 2):
        for rank in range(number):
            create_role(create_group(f"Groupe {number} {rank}"), role=Role.LEAD)
        held = create_meeting(thorax, date(2025, 4, number))
        for _ in range(number):
            person = create_professional(profession="10", specialty="SM11")
            factories.create_affiliation(person, chu, main=True)
            create_role(thorax, person)
            create_invitee(held, person, Invitee.Presence.ON_SITE, organisation=chu)
        query_counts.append(count_page_queries(backoffice_client, address))
    assert query_counts[0] == query_counts[1] <= 32
