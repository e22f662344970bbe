"""Tests of activity verdicts on stored counts, alerts, bulletins and reminders."""

from datetime import date, timedelta

import pytest
from django.db.models import Sum
from django.test import Client
from django.urls import reverse

from observatory.activity import rules
from observatory.activity import services as activity_services
from observatory.activity.series import REGION_SCOPE_KEY, FortnightlySeries
from observatory.models import (
    Alert,
    Bulletin,
    ExcludedPeriod,
    FortnightTotal,
    MeetingCount,
    ObservatorySettings,
)
from observatory.tasks import monitor_activity
from observatory.uploads import services
from observatory.uploads.forms import ImportOptionsForm
from observatory.uploads.rules.rows import CountsRow
from tests.care import factories as care_factories
from tests.observatory import factories as observatory_factories
from tests.observatory.factories import NOW
from tests.observatory.helpers import get_page_text

SENTENCE = "1 670 dossiers dans 2 RCP sur 3. Évolution : −1,8 % (1 670 contre 1 700 en 2026"


def test_missing_centre_is_reported_without_alert(manager_client):
    a, b, _ = observatory_factories.create_three_centres()
    observatory_factories.record_fortnights({NOW: {a: 980, b: 690}})
    monitor_activity()
    staff_page = get_page_text(manager_client, reverse("observatory_activity"))
    assert "Données manquantes 1 670 dossiers dans 2 RCP sur 3. −1,8 % (1 670 contre 1 700" in staff_page
    assert "2027 : 3C A, 3C B, 3C C." in staff_page
    assert SENTENCE in get_page_text(Client(), "/observatoire/")
    assert not Alert.objects.exists()


def test_alert_is_explained_before_external_notification(manager_client):
    a, b, c = observatory_factories.create_three_centres()
    observatory_factories.record_fortnights({NOW: {a: 1000, b: 700, c: 290}})
    monitor_activity()
    alert = Alert.objects.get()
    assert "en 2026) 2 120 3C C" in get_page_text(manager_client, reverse("observatory_activity"))
    assert "Alertes à expliquer" in get_page_text(manager_client, "/admin/")
    assert "3C C" not in get_page_text(Client(), "/observatoire/")
    forward_data = {
        "authority": "ars",
        "address": "ars@exemple.invalid",
        "text": "Bloc fermé.",
        "on": date(2027, 3, 1),
    }
    explanation_data = {
        "cause": "real",
        "explanation": "Appelé le 3C.",
        "public_note": "Un bloc était fermé.",
    }
    manager_client.post(reverse("alert:expliquer", args=[alert.pk]), explanation_data)
    assert "3C C, du 11 au 24 janvier 2027. Un bloc était fermé." in get_page_text(Client(), "/observatoire/")
    manager_client.post(reverse("alert:transmettre", args=[alert.pk]), forward_data)
    assert "ARS ars@exemple.invalid" in get_page_text(manager_client, alert.get_backoffice_url())


def test_excluded_period_is_replaced_by_previous_year(manager_client):
    board = observatory_factories.create_board()
    observatory_factories.record_fortnights(
        {NOW - 52: {board: 100}, NOW - 26: {board: 10}, NOW: {board: 110}}
    )
    ExcludedPeriod.objects.create(
        settings=ObservatorySettings.load(),
        reason="Panne",
        first_on=date(2026, 1, 13),
        last_on=date(2026, 1, 14),
    )
    assert "+10,0 % (110 contre 100 en 2025)" in get_page_text(
        manager_client, reverse("observatory_activity")
    )


def test_bulletin_keeps_its_figures_until_staff_publish_another(manager_client):
    board = observatory_factories.create_board()
    observatory_factories.record_fortnights({NOW: {board: 20}, NOW + 1: {board: 30}, NOW + 2: {board: 40}})
    activity_services.publish_when_due(date(2027, 3, 3))
    latest = Bulletin.objects.get()
    observatory_factories.record_fortnights({NOW + 2: {board: 44}})
    page = get_page_text(Client(), "/observatoire/")
    assert "Prochain bulletin le 17 mars 2027" in page
    assert "(provisoire) 1 sur 1 40" in page
    assert "44 dossiers au lieu de 40" in get_page_text(manager_client, reverse("observatory_activity"))
    for _ in range(2):
        manager_client.post(reverse("extract:publish"))
    assert Bulletin.objects.count() == 2
    assert "(provisoire) 1 sur 1 44" in get_page_text(Client(), "/observatoire/")
    assert "Ancien bulletin" in get_page_text(Client(), f"/observatoire/bulletins/{latest.pk}/")
    rows = Client().get(f"/observatoire/bulletins/{latest.pk}/donnees/").text.splitlines()
    assert rows[-1] == "08/02/2027;21/02/2027;40;;;1;40,0;;1;1;oui"


def test_count_below_five_is_not_published(site):
    observatory_factories.record_fortnights({NOW: {observatory_factories.create_board(): 3}})
    (row,) = activity_services.publish_bulletin().figures["rows"]
    assert (row["cases"], row["cases_a_meeting"]) == (None, None)
    assert "Moins de 5 dossiers" in get_page_text(Client(), "/observatoire/")


def spread(total, parts):
    """Split a total into `parts` integers that differ by at most one."""
    return [total // parts + (index < total % parts) for index in range(parts)]


def test_results_of_2020_study_are_reproduced_at_scale(site):
    """The data follows Grosclaude et al., Bull Cancer 2020.

    The study covers 191 boards, 3,943 meetings, 72,070 cases and 30,127 first presentations. After 16 March
    it found 8% fewer meetings, 23% fewer cases for a month, and 33% fewer in the third fortnight.
    """
    facility = care_factories.create_facility()
    boards = [observatory_factories.create_board(organisation=facility) for _ in range(191)]
    meetings = [117, *[118] * 4, 117, 117, 117, *spread(2679, 23), 108, 108, 107][:34]
    meetings[0] += 3943 - sum(meetings)
    before = [2170] * 8
    lockdown = [round(2170 * share) for share in (0.77, 0.77, 0.67)]
    case_totals = [*before, *spread(72_070 - sum(before) - sum(lockdown), 23), *lockdown]
    counts = [item for total, held in zip(case_totals, meetings, strict=True) for item in spread(total, held)]
    lines = [
        [
            rules.first_day(number) + timedelta(1 + index % 4 + 7 * (index % 2)),
            boards[(index + 78 * (number % 2)) % 191].pk,
        ]
        for number, held in enumerate(meetings)
        for index in range(held)
    ]
    rows = [
        CountsRow(board, day, {"cases": cases, "first_presentations": first})
        for (day, board), cases, first in zip(lines, counts, spread(30_127, 3943), strict=True)
    ]
    form = ImportOptionsForm(rows=rows, boards={board.pk: board for board in boards})
    services.import_counts(rows=rows, choices=form.choices())
    sums = MeetingCount.objects.aggregate(Sum("meetings"), Sum("cases"), Sum("first_presentations"))
    assert list(sums.values()) == [3943, 72_070, 30_127]

    series = FortnightlySeries(33)
    assert [
        (item.level, round(item.comparison.common_total / item.comparison.common_total_before * 100) - 100)
        for item in series.get_assessments(series.scopes[REGION_SCOPE_KEY])
    ] == [("alert", -33), ("alert", -23), ("alert", -23), *[("normal", 0)] * 3]


@pytest.mark.parametrize(
    ("departments", "working_days"), [(["68"], (9, 10)), (["31"], (10, 10)), (["51", "57", "67"], (9, 10))]
)
def test_working_days_leave_out_the_local_holidays_of_most_boards(site, departments, working_days):
    fortnight = rules.get_fortnight(date(2026, 4, 3))  # Good Friday
    boards = [
        observatory_factories.create_board(organisation=care_factories.create_facility(department_id=code))
        for code in departments
    ]
    observatory_factories.record_fortnights(
        {number: dict.fromkeys(boards, 90) for number in (fortnight - 26, fortnight)}
    )
    series = FortnightlySeries(fortnight)
    assert series.get_assessments(series.scopes[REGION_SCOPE_KEY])[0].comparison.working_days == working_days


@pytest.mark.parametrize(("department", "is_whole"), [("68", True), ("31", False)])
def test_counts_up_to_the_eve_of_good_friday_complete_a_fortnight_in_alsace(site, department, is_whole):
    board = observatory_factories.create_board(
        organisation=care_factories.create_facility(department_id=department)
    )
    observatory_factories.record_extract(
        [(board, date(2026, 3, 26), 12)], date(2026, 3, 23), date(2026, 4, 2)
    )
    assert FortnightTotal.objects.get().is_complete is is_whole


@pytest.mark.parametrize(("last_day", "first_day"), [(date(2020, 12, 15), 1), (date(2020, 1, 14), 6)])
def test_file_of_a_year_is_proposed_from_the_first_of_january(db, last_day, first_day):
    board = observatory_factories.create_board()
    rows = [CountsRow(board.pk, day, {"cases": 5}) for day in (date(2020, 1, 7), last_day)]
    form = ImportOptionsForm(rows=rows, boards={board.pk: board})
    assert form.fields["first_on"].initial == date(2020, 1, first_day)


def test_screen_and_export_accept_dates_far_from_any_count(manager_client):
    observatory_factories.create_totals({NOW: {observatory_factories.create_board(): 20}})
    for query in (
        {"du": "1901-01-01", "au": "1901-01-31"},
        {"du": "2200-01-01", "au": "2200-01-31", "export": "xlsx"},
    ):
        assert manager_client.get(reverse("observatory_activity"), query).status_code == 200
