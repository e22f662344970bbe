"""Boards that meet every 14 days, and boards of even or odd weeks in a 53-week year such as 2026."""

from django.urls import reverse

from care.models import TumorBoard
from tests.care import factories as care_factories
from tests.care.boards.rules.test_schedule import EVEN_WEEKS, get_winter_days
from tests.care.factories import get_days_held, local_datetime
from tests.cms.backoffice.helpers import get_edit_data
from tests.cms.imports.helpers import run_import


def test_import_reads_a_fortnightly_rhythm_with_the_hour_in_its_own_column(db, clock):
    clock.move_to(local_datetime(2026, 12, 1, 9).timestamp())
    care_factories.create_facility("Hôpital des Essais")
    row = {"Nom": "RCP", "Établissement": "Hôpital des Essais", "Commune": "Toulouse"}
    run_import("boards", row | {"Rythme": "Un jeudi sur deux à partir du 10/12/2026", "Heure": "17h"})
    assert get_days_held(TumorBoard.objects.get(), 2027, 1) == [7, 21]


def test_secretary_of_an_even_week_board_can_switch_to_14_days(site, clock, client):
    clock.move_to(local_datetime(2026, 12, 1, 9).timestamp())
    board = care_factories.create_board("RCP paire", schedule=EVEN_WEEKS)
    client.force_login(care_factories.create_secretary(board.organisation))
    page = reverse("espace_board", args=[board.pk])
    form = f"{reverse('espace_board_change', args=[board.pk])}?rythme=14-jours"
    assert form in client.get(page).text
    client.post(form, get_edit_data(client, form))
    assert get_winter_days(board.changes.get(field="schedule").value) == ["10/12", "24/12", "07/01", "21/01"]
