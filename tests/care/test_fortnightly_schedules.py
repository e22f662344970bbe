"""Boards that meet every 14 days, and boards of even or odd weeks in a 53-week year such as 2026."""

from datetime import date

import pytest
from django.urls import reverse

from care.boards.rules.schedule import (
    clean_schedule,
    get_scheduled_days,
    parse_schedule,
    suggest_fortnightly_schedule,
)
from care.boards.services.week_53 import ask_about_week_53
from care.models import TumorBoard
from cms.mail.models import Message
from tests.care import factories as care_factories
from tests.care.factories import get_days_held, local_datetime
from tests.cms.backoffice.helpers import get_edit_data
from tests.cms.imports.helpers import run_import

EVEN_WEEKS = "jeudi des semaines paires, 17 h"


def get_winter_days(schedule):
    return [
        f"{day:%d/%m}"
        for day in get_scheduled_days(parse_schedule(schedule), date(2026, 12, 1), date(2027, 1, 31))
    ]


@pytest.mark.parametrize(
    "typed",
    [
        "un jeudi sur deux, 17 h, à partir du 10/12/2026",
        "1 jeudi sur 2 17h depuis le 10 décembre 2026",
        "1 jeudi/2, 17h, dès le 10/12/2026",
        "tous les 15 jours le jeudi, 17 h, à partir du 10/12/2026",
        "Tous les quinze jours à partir du jeudi 10 décembre 2026, 17 h",
        "jeudi 17 h, une semaine sur deux, à compter du 10/12/2026",
        "toutes les 2 semaines, le jeudi à 17 h, à partir du 10/12/2026",
    ],
)
def test_fortnightly_rhythm_keeps_14_days_across_week_53(typed):
    schedule = clean_schedule(typed)
    assert schedule == clean_schedule(schedule) == "un jeudi sur deux, 17 h, à partir du 10/12/2026"
    assert get_winter_days(schedule) == ["10/12", "24/12", "07/01", "21/01"]


def test_fortnightly_rhythm_of_two_weekdays_keeps_them_in_the_same_week():
    schedule = clean_schedule("lundi et jeudi, 8 h, tous les 15 jours, à partir du 24/12/2026")
    assert get_winter_days(schedule) == ["24/12", "04/01", "07/01", "18/01", "21/01"]


@pytest.mark.parametrize("on", [date(2026, 12, 1), date(2027, 1, 31)])
@pytest.mark.parametrize(
    ("schedule", "by_week_number", "every_14_days"),
    [
        (EVEN_WEEKS, "10/12 24/12 14/01 28/01", "10/12 24/12 07/01 21/01"),
        (
            "jeudi des semaines impaires, 17 h",
            "03/12 17/12 31/12 07/01 21/01",
            "03/12 17/12 31/12 14/01 28/01",
        ),
    ],
)
def test_suggested_rhythm_keeps_december_and_moves_january(schedule, by_week_number, every_14_days, on):
    assert get_winter_days(schedule) == by_week_number.split()
    assert get_winter_days(suggest_fortnightly_schedule(schedule, on)) == every_14_days.split()


@pytest.mark.parametrize(
    ("schedule", "on"),
    [
        (EVEN_WEEKS, date(2026, 11, 30)),
        (EVEN_WEEKS, date(2027, 2, 1)),
        (EVEN_WEEKS, date(2027, 12, 15)),
        ("tous les jeudis, 17 h", date(2026, 12, 15)),
        (f"{EVEN_WEEKS}, à partir du 04/01/2027", date(2026, 12, 15)),
        (f"{EVEN_WEEKS}, jusqu’au 31/12/2026 ; lundi 8 h dès le 01/01/2027", date(2026, 12, 15)),
    ],
)
def test_no_rhythm_is_suggested_when_week_53_changes_nothing(schedule, on):
    assert suggest_fortnightly_schedule(schedule, on) == ""


def test_import_reads_a_fortnightly_rhythm_with_the_hour_in_its_own_column(db, clock):
    clock.move_to(local_datetime(2026, 12, 1, 9).timestamp())
    care_factories.create_facility("Hôpital des Essais")
    row = {"Nom": "RCP", "Établissement": "Hôpital des Essais", "Commune": "Toulouse"}
    run_import("boards", row | {"Rythme": "Un jeudi sur deux à partir du 10/12/2026", "Heure": "17h"})
    assert get_days_held(TumorBoard.objects.get(), 2027, 1) == [7, 21]


def test_secretary_of_an_even_week_board_is_asked_once_and_can_switch_to_14_days(site, clock, client):
    clock.move_to(local_datetime(2026, 12, 1, 9).timestamp())
    board = care_factories.create_board("RCP paire", schedule=EVEN_WEEKS)
    care_factories.create_board("RCP hebdomadaire", board.organisation)
    client.force_login(care_factories.create_secretary(board.organisation))
    ask_about_week_53()
    ask_about_week_53()
    text = Message.objects.get(kind="care.week_53").text
    assert "RCP paire" in text and "RCP hebdomadaire" not in text

    page = reverse("espace_board", args=[board.pk])
    form = f"{reverse('espace_board_change', args=[board.pk])}?rythme=14-jours"
    assert form in client.get(page).text
    client.post(form, get_edit_data(client, form))
    assert get_winter_days(board.changes.get(field="schedule").value) == ["10/12", "24/12", "07/01", "21/01"]
    assert form not in client.get(page).text
