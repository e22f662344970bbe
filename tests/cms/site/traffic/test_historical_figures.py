"""Tests of entering the traffic figures of previous years."""

import pytest
from django.urls import reverse

from cms.core.models import AuditEntry
from cms.site.traffic.models import HistoricalFigure
from cms.site.traffic.yearly_figures import get_yearly_series

pytestmark = pytest.mark.django_db


def test_manual_figure_is_logged_and_its_duplicate_rejected(officer):
    fields = {"measure": "downloads", "year": 2015, "month": 0, "value": 389622, "source": "Oncomip"}
    officer.post(reverse("historical_figures:add"), fields)
    figure = HistoricalFigure.objects.get()
    assert str(figure) == "Téléchargements, 2015"
    assert AuditEntry.objects.for_instance(figure).exists()
    listing = officer.get(reverse("historical_figures:index")).text
    assert "Téléchargements" in listing
    assert "2015" in listing
    duplicate_response = officer.post(reverse("historical_figures:add"), fields)
    assert "déjà saisi pour cette période" in duplicate_response.text
    assert HistoricalFigure.objects.count() == 1


def test_invalid_figure_is_rejected(officer):
    fields = {"measure": "documents", "year": 2015, "month": 3, "value": 5, "source": "Oncomip"}
    for overrides in ({}, {"year": 15, "month": 0}, {"value": -1, "month": 0}, {"source": "", "month": 0}):
        assert officer.post(reverse("historical_figures:add"), fields | overrides).status_code == 200
    assert not HistoricalFigure.objects.exists()


def test_yearly_change_needs_two_consecutive_whole_years():
    for year, month in ((2012, 0), (2013, 3), (2014, 0), (2015, 0)):
        HistoricalFigure.objects.create(measure="visits", year=year, month=month, value=100, source="Outil")
    (series,) = get_yearly_series()
    assert [year.since_previous for year in series.years] == [None, None, None, 0]
    assert series.years[1].label == "2013 (1 mois sur 12)"
