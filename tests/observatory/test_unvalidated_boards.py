"""Tests of the activity of the boards that the health authority has not validated yet."""

from datetime import date

import pytest

from care.entries.services import batches
from care.models import TumorBoard
from cms.imports.undo import ImportUndoBlockedError, undo
from observatory.activity.services import get_late_boards, publish_bulletin
from observatory.indicators.sources.boards import count_boards, get_board_tables, get_coverage
from observatory.indicators.sources.year import ReportingYear
from observatory.uploads import regional, services
from observatory.uploads.directory import get_monitored_boards
from tests.care import factories as care_factories
from tests.care.test_import import LINE
from tests.cms.imports.helpers import run_import
from tests.factories import today
from tests.observatory.factories import NOW, record_fortnights, record_year_2026

pytestmark = pytest.mark.usefixtures("site")


def create_draft(*opening_states, **fields):
    board = care_factories.create_entry(validated_on=None, **fields)
    for state in opening_states:
        board.changes.create(state=state, reason="Doublon" if state == "refused" else "")
    return board


def test_draft_is_monitored_if_staff_vouch_for_it_or_it_has_counts():
    counted = create_draft("refused")
    record_fortnights({NOW: {counted: 20}})
    monitored = {counted, care_factories.create_entry(), create_draft("checked")}
    batches.make_batch()
    monitored |= {create_draft(), create_draft("checked"), create_draft("refused", "checked")}
    create_draft("proposed")
    create_draft(closed_on=today())
    services.withdraw_extract(extract=record_fortnights({NOW: {create_draft("refused"): 20}}))
    assert set(get_monitored_boards()) == monitored


def test_drafts_are_counted_and_expected_but_neither_named_nor_listed():
    counted = create_draft("checked", title="RCP discrète", opened_on=date(2026, 1, 1))
    create_draft("checked", opened_on=date(2026, 1, 1))
    record_year_2026({counted: 40})
    record_fortnights({NOW: {counted: 30}})
    bulletin = publish_bulletin()
    year = ReportingYear(2026)
    assert bulletin.recent[0]["sentence"] == "30 dossiers dans 1 RCP sur 2."
    assert "pour 2 RCP, dont 1 sans aucun envoi" in get_coverage(year).text
    assert count_boards(year) is None
    assert "discrète" not in f"{bulletin.figures} {get_board_tables(year)}"
    assert get_late_boards(NOW + 1) == [counted]


def test_import_of_a_board_is_undone_only_once_its_counts_are_withdrawn():
    care_factories.create_facility(LINE["Établissement"])
    batch = run_import("boards", LINE)
    board = TumorBoard.objects.get()
    export = record_fortnights({NOW: {board: 18}}, is_regional=True)
    recount = record_fortnights({NOW: {board: 20}})
    with pytest.raises(ImportUndoBlockedError, match="une fiche a changé") as blocked:
        undo(batch=batch, user=None)
    assert "ses imports d’activité" in blocked.value.reasons[0]
    for extract in (recount, export):
        services.withdraw_extract(extract=extract)
    undo(batch=batch, user=None)
    assert not TumorBoard.objects.exists()
    assert regional.build_difference_rows(recount.get_differences()) == []
