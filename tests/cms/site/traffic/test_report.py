"""Tests of the « Fréquentation » report: periods, exports and permissions."""

import csv
import io
import re
from datetime import date

import pytest
from django.utils import timezone
from openpyxl import load_workbook

from cms.site.traffic.models import Downloads, HistoricalFigure, MonthlyVisitors, PageVisits
from tests.cms.backoffice.helpers import get_html
from tests.public_site import add_news, create_document
from tests.queries import count_page_queries

pytestmark = pytest.mark.django_db

REPORT = "/admin/reports/frequentation/"


@pytest.fixture
def read_site(site):
    """Return the site with traffic for this month and for 2024, and historical figures for 2010 and 2015."""
    today = timezone.localdate()
    leaflet = create_document("Livret d’accueil")
    for page, day, number in (
        (site.home, today, 1200),
        (site.missions, today, 300),
        (site.missions, date(2024, 2, 29), 5),
        (None, date(2024, 3, 1), 2),
    ):
        PageVisits.objects.create(page=page, day=day, count=number)
    this_month = today.replace(day=1)
    Downloads.objects.create(kind="documents", object_id=leaflet.pk, month=this_month, count=40)
    Downloads.objects.create(kind="documents", object_id=999_999, month=this_month, count=2)
    Downloads.objects.create(kind="documents", object_id=leaflet.pk, month=date(2024, 2, 1), count=7)
    for month, estimate in ((1, 20000), (2, 22000)):
        MonthlyVisitors.objects.create(month=date(2024, month, 1), estimate=estimate, is_closed=True)
    for year, value in ((2010, 2543), (2015, 12438)):
        HistoricalFigure.objects.create(measure="visitors", year=year, value=value, source="Oncomip")
    return site


def read_csv(response):
    assert response.status_code == 200
    text = b"".join(response.streaming_content).decode("utf-8-sig")
    return list(csv.reader(io.StringIO(text), delimiter=";"))


def test_report_shows_top_pages_and_downloads(officer_client, read_site):
    page = get_html(officer_client.get(REPORT))
    assert "1 500</strong> visites et <strong>42</strong> téléchargements" in page
    assert page.index("1 200") < page.index(">Missions</a>")
    assert ">Livret d’accueil</a>" in page
    assert "Document n° 999 999, supprimé depuis" in page.replace("999999", "999 999")


def test_another_period_shows_its_own_figures(officer_client, read_site):
    page = get_html(officer_client.get(REPORT, {"periode": "2024"}))
    assert "<strong>7</strong> visites et <strong>7</strong> téléchargements" in page
    assert "Pages supprimées depuis" in page
    assert "février 2024" in page
    assert "1 200" not in page


def test_yearly_growth_spans_entered_and_counted_years(officer_client, read_site):
    """The series is Oncomip's figures, then 21,000, the average of the months counted in 2024."""
    page = get_html(officer_client.get(REPORT))
    assert "+389,1 %" in page
    assert "+725,8 % de 2010 à 2024" in page
    rows = read_csv(officer_client.get(REPORT, {"tableau": "annees", "export": "csv"}))
    visitors = [row[1:] for row in rows if row[0] == "Visiteurs uniques par mois"]
    assert visitors == [
        ["2010", "2543", "", "", "Oncomip"],
        ["2015", "12438", "", "389,1", "Oncomip"],
        ["2024", "21000", "", "725,8", "Compté par ce site"],
    ]


def test_entered_months_add_up_to_yearly_figure(officer_client, site):
    for measure, values in (("visits", (100, 150)), ("visitors", (10, 21))):
        for month, value in enumerate(values, start=1):
            HistoricalFigure.objects.create(
                measure=measure, year=2009, month=month, value=value, source="Ancien outil"
            )
    HistoricalFigure.objects.create(measure="visits", year=2008, value=99, source="Rapport")
    HistoricalFigure.objects.create(measure="visits", year=2008, month=5, value=7, source="Rapport")
    rows = read_csv(officer_client.get(REPORT, {"tableau": "annees", "export": "csv"}))
    figures = {(row[0], row[1]): row[2] for row in rows[1:]}
    assert figures[("Visites", "2009 (2 mois sur 12)")] == "250"
    assert figures[("Visiteurs uniques par mois", "2009")] == "16"
    assert figures[("Visites", "2008")] == "99"


def chart(page, title):
    """Return a chart's text alternative, such as « février 2024 : 22 000 »."""
    match = re.search(rf"<title[^>]*>{title}</title>\s*<desc[^>]*>(.*?)\.</desc>", page, re.DOTALL)
    return match and match[1].replace("&nbsp;", " ").replace("\u202f", " ").replace("\xa0", " ").split(" ; ")


def test_monthly_visitors_are_charted(officer_client, read_site):
    MonthlyVisitors.objects.create(month=timezone.localdate().replace(day=1), estimate=77)
    page = officer_client.get(REPORT, {"periode": "2024"}).text
    assert chart(page, "Visiteurs différents par mois") == ["janvier 2024 : 20 000", "février 2024 : 22 000"]
    assert "février 2024 : 5" in chart(page, "Visites par mois")
    (bar,) = chart(officer_client.get(REPORT).text, "Visiteurs différents par mois")
    assert bar.endswith("(en cours) : 77")


def test_historical_months_are_charted_with_source(officer_client, site):
    """Monthly figures entered from a 2015 report are charted like those that the site counts."""
    for measure, year, month, value in (
        ("visitors", 2015, 3, 12438),
        ("visitors", 2015, 4, 11900),
        ("visits", 2015, 3, 45000),
        ("visitors", 2015, 0, 12000),
        ("visitors", 2024, 2, 1),
    ):
        HistoricalFigure.objects.create(
            measure=measure, year=year, month=month, value=value, source="Oncomip"
        )
    MonthlyVisitors.objects.create(month=date(2024, 2, 1), estimate=22000, is_closed=True)
    assert '<option value="2015">2015</option>' in officer_client.get(REPORT).text
    page = officer_client.get(REPORT, {"periode": "2015"}).text
    assert chart(page, "Visiteurs différents par mois") == ["mars 2015 : 12 438", "avril 2015 : 11 900"]
    assert "mars 2015 : 45 000" in chart(page, "Visites par mois")
    assert "non compté par ce site&nbsp;: mars 2015, avril 2015 (Oncomip)." in page
    rows = read_csv(officer_client.get(REPORT, {"tableau": "mois", "export": "csv", "periode": "2015"}))
    assert rows[3] == ["01/03/2015", "45000", "0", "12438", "Oncomip"]
    assert rows[4] == ["01/04/2015", "0", "0", "11900", "Oncomip"]
    page_2024 = officer_client.get(REPORT, {"periode": "2024"}).text
    assert chart(page_2024, "Visiteurs différents par mois") == ["février 2024 : 22 000"]
    assert "non compté par ce site" not in page_2024


def test_empty_period_shows_message(officer_client, site):
    page = officer_client.get(REPORT).text
    assert "Aucun chiffre de visites sur cette période." in page
    assert chart(page, "Visites par mois") is None
    assert "Aucun chiffre de visiteurs sur cette période." in page
    assert chart(page, "Visiteurs différents par mois") is None


def test_each_table_exports_without_formula_injection(officer_client, read_site):
    read_site.missions.title = "=1+1"
    read_site.missions.save()
    rows = read_csv(officer_client.get(REPORT, {"tableau": "pages", "export": "csv"}))
    assert rows[0] == ["Page", "Adresse", "Visites"]
    assert rows[1] == ["Accueil", "http://testserver/", "1200"]
    assert rows[2][0] == "'=1+1"
    response = officer_client.get(REPORT, {"tableau": "documents", "export": "xlsx"})
    table = list(load_workbook(io.BytesIO(response.content)).active.values)
    assert table[1][0:2] == ("Document", "Livret d’accueil")
    assert table[1][3] == 40
    months = read_csv(officer_client.get(REPORT, {"tableau": "mois", "export": "csv", "periode": "2024"}))
    assert months[2] == ["01/02/2024", "5", "7", "22000", ""]


def test_export_with_invalid_parameters_returns_400(officer_client, site):
    for query in [
        {"export": "csv"},
        {"export": "csv", "tableau": "autre"},
        {"export": "exe", "tableau": "pages"},
        {"export": "csv", "tableau": "pages", "periode": "1789"},
        {"export": "csv", "tableau": "pages", "periode": "x" * 10_000},
    ]:
        assert officer_client.get(REPORT, query).status_code == 400, query


def test_unknown_period_shows_message(officer_client, site):
    page = officer_client.get(REPORT, {"periode": "1789"})
    assert page.status_code == 200
    assert "Cette période n’existe pas" in page.text


def test_site_without_visits_shows_message(officer_client, site):
    page = officer_client.get(REPORT).text
    assert "Aucune visite comptée sur cette période" in page
    assert "Aucun chiffre pour l’instant" in page


def test_report_query_count_is_constant(officer_client, site):
    def cost(pages):
        add_news(site, pages)
        for page in site.news.get_children():
            PageVisits.objects.get_or_create(page=page, day=timezone.localdate(), defaults={"count": 3})
        month = timezone.localdate().replace(day=1)
        for _ in range(pages):
            Downloads.objects.create(kind="documents", object_id=create_document().pk, month=month, count=1)
        return count_page_queries(officer_client, REPORT)

    assert cost(1) == cost(2)


def test_partial_year_is_not_compared(officer_client, site):
    this_year = timezone.localdate().year
    for day, number in (
        (date(this_year - 3, 12, 5), 10),
        (date(this_year - 2, 6, 1), 100),
        (date(this_year - 1, 1, 1), 150),
        (timezone.localdate(), 3),
    ):
        PageVisits.objects.create(page=site.home, day=day, count=number)
    rows = read_csv(officer_client.get(REPORT, {"tableau": "annees", "export": "csv"}))
    assert [row[1:5] for row in rows[1:]] == [
        [f"{this_year - 3} (depuis décembre)", "10", "", ""],
        [f"{this_year - 2}", "100", "", ""],
        [f"{this_year - 1}", "150", "50,0", "50,0"],
        [f"{this_year} (en cours)", "3", "", ""],
    ]
