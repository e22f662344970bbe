"""Tests of entering, importing and exporting the traffic figures of previous years."""

import pytest
from django.urls import reverse

from cms.backoffice.roles import Role
from cms.core.models import AuditEntry
from cms.imports.confirmation import confirm
from cms.imports.formats import get_format
from cms.imports.undo import undo
from cms.site.traffic.models import HistoricalFigure
from cms.site.traffic.yearly_figures import get_yearly_series
from tests.cms.imports.helpers import count_states, get_row_messages, upload
from tests.factories import UserFactory

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("unbounded_reader")]

HEADINGS = ["Mesure", "Année", "Mois", "Valeur", "Source"]
SERIES = [
    ["Visiteurs uniques par mois", year, "", value, "Oncomip, présentation de 2016"]
    for year, value in ((2010, 2543), (2011, 3766), (2012, 5144), (2013, 7817), (2014, 10187), (2015, 12438))
]


@pytest.fixture
def user(db):
    return UserFactory()


def test_manual_figure_is_logged_and_its_duplicate_rejected(officer_client):
    fields = {"measure": "downloads", "year": 2015, "month": 0, "value": 389622, "source": "Oncomip"}
    officer_client.post(reverse("historical_figures:add"), fields)
    figure = HistoricalFigure.objects.get()
    assert str(figure) == "Téléchargements, 2015"
    assert AuditEntry.objects.for_instance(figure).exists()
    listing = officer_client.get(reverse("historical_figures:index")).text
    assert "Téléchargements" in listing
    assert "2015" in listing
    duplicate_response = officer_client.post(reverse("historical_figures:add"), fields)
    assert "déjà saisi pour cette période" in duplicate_response.text
    assert HistoricalFigure.objects.count() == 1


def test_invalid_figure_is_rejected(officer_client):
    fields = {"measure": "documents", "year": 2015, "month": 3, "value": 5, "source": "Oncomip"}
    for overrides in ({}, {"year": 15, "month": 0}, {"value": -1, "month": 0}, {"source": "", "month": 0}):
        assert officer_client.post(reverse("historical_figures:add"), fields | overrides).status_code == 200
    assert not HistoricalFigure.objects.exists()


@pytest.mark.parametrize("name", ["serie.csv", "serie.xlsx"])
def test_series_2010_to_2015_is_imported_and_growth_shown(user, name):
    batch = upload("traffic", [HEADINGS, *SERIES], name=name)
    assert count_states(batch) == {"new": 6}
    confirm(batch=batch, user=user)
    (series,) = get_yearly_series()
    assert (series.first.count, series.last.count) == (2543, 12438)
    assert series.last.since_first_display == "+389,1 %"
    undo(batch=batch, user=user)
    assert not HistoricalFigure.objects.exists()


def test_yearly_change_needs_two_consecutive_whole_years():
    for year, month in ((2012, 0), (2013, 3), (2014, 0), (2015, 0)):
        HistoricalFigure.objects.create(measure="visits", year=year, month=month, value=100, source="Outil")
    (series,) = get_yearly_series()
    assert [year.since_previous for year in series.years] == [None, None, None, 0]
    assert series.years[1].label == "2013 (1 mois sur 12)"


def test_figure_is_matched_by_measure_and_period(user):
    existing_figure = HistoricalFigure.objects.create(
        measure="visits", year=2014, month=3, value=100, source="Ancien outil"
    )
    unchanged_figure = HistoricalFigure.objects.create(
        measure="visits", year=2014, month=4, value=7, source="Ancien outil"
    )
    batch = upload(
        "traffic",
        [
            HEADINGS,
            ["visites", "2014", "mars", "1 250", "Rapport"],
            ["Visites", "2014", "4", "7", "Ancien outil"],
            ["Visites", "2014", "", "9000", "Rapport"],
        ],
    )
    assert [row.state for row in batch.rows.order_by("line")] == ["changed", "unchanged", "new"]
    confirm(batch=batch, user=user)
    existing_figure.refresh_from_db()
    assert (existing_figure.value, existing_figure.source) == (1250, "Rapport")
    assert HistoricalFigure.objects.get(year=2014, month=0).value == 9000
    undo(batch=batch, user=user)
    existing_figure.refresh_from_db()
    assert (existing_figure.value, existing_figure.source) == (100, "Ancien outil")
    assert set(HistoricalFigure.objects.all()) == {existing_figure, unchanged_figure}


@pytest.mark.parametrize(("cells", "why"), [
    (["Clics", "2014", "", "5", "Rapport"], "Valeur inconnue"),
    (["Visites", "14", "", "5", "Rapport"], "entre 1990 et 2100"),
    (["Visites", "deux mille", "", "5", "Rapport"], "pas un nombre"),
    (["Visites", "2014", "brumaire", "5", "Rapport"], "Indiquez le mois"),
    (["Visites", "2014", "13", "5", "Rapport"], "Indiquez le mois"),
    (["Visites", "2014", "", "-5", "Rapport"], "entre 0 et"),
    (["Visites", "2014", "", "", "Rapport"], "obligatoire"),
    (["Visites", "2014", "", "5", ""], "obligatoire"),
    (["Documents proposés", "2014", "mars", "5", "Rapport"], "par année"),
    (["Visites", "2014", "(vide)", "5", "(vide)"], "obligatoire"),
])  # fmt: skip
def test_invalid_row_is_rejected(db, cells, why):
    batch = upload("traffic", [HEADINGS, cells])
    assert count_states(batch) == {"refused": 1}
    assert any(why in text for text in get_row_messages(batch.rows.get()))


def test_duplicate_period_in_file_is_rejected(db):
    batch = upload("traffic", [HEADINGS, SERIES[0], SERIES[0]])
    assert count_states(batch).get("refused")


def test_export_round_trips(user):
    confirm(batch=upload("traffic", [HEADINGS, *SERIES]), user=user)
    headings, rows = get_format("traffic").export_rows()
    batch = upload("traffic", [headings, *rows])
    assert count_states(batch) == {"unchanged": 6}


def test_import_requires_figure_entry_permission(staff_client):
    for role in Role:
        is_allowed = role in (Role.COMMUNICATION_OFFICER, Role.EDITOR_IN_CHIEF, Role.NETWORK_ADMINISTRATOR)
        response = staff_client(role).get(reverse("imports:upload", args=["traffic"]))
        assert (response.status_code == 200) is is_allowed, role
