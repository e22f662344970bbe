"""Tests of the regional export of the DCC: its task, and how it meets the counts of a 3C."""

from dataclasses import replace
from datetime import date

import pytest
from django.test import Client
from django.urls import reverse

from care.models import TumorBoard
from cms.core.errors import BusinessRuleError
from observatory.activity import rules
from observatory.activity.services import get_boards_to_submit, get_late_own_boards
from observatory.models import Extract, FortnightTotal
from observatory.uploads import regional, services
from observatory.uploads.plans import ImportOptions, ImportPlan
from observatory.uploads.rules.regional import Cause, Difference
from observatory.uploads.rules.rows import CountsRow
from tests.care import factories as care_factories
from tests.cms.backoffice.helpers import get_html
from tests.factories import today
from tests.observatory import factories as observatory_factories
from tests.observatory.factories import NOW
from tests.observatory.test_uploads import confirm, known, send
from tests.shared_fixtures import shared_fixture

EXPORTED = {12: 18, 19: 15}


pytestmark = pytest.mark.usefixtures("clock")


@shared_fixture
def board():
    return observatory_factories.create_board(centre=care_factories.create_centre())


def january(day):
    return date(2027, 1, day)


def record(board, cases_by_day, first=11, last=24, **options):
    meetings = [(board, january(day), cases) for day, cases in cases_by_day.items()]
    return observatory_factories.record_extract(meetings, january(first), january(last), **options)


def get_differences():
    return regional.list_recorded_differences(january(1), january(31))


@pytest.mark.parametrize("is_export_first", [True, False])
@pytest.mark.parametrize(
    ("own", "last", "difference"),
    [
        ({12: 18, 19: 15}, 24, None),
        ({12: 18}, 17, None),
        ({13: 20, 19: 15}, 24, (12, 13, 18, 20)),
        ({12: 18, 19: 15, 21: 4}, 24, (21, 21, 0, 4)),
        ({12: 18}, 24, (19, 19, 15, 0)),
    ],
    ids=str,
)
def test_export_is_counted_once_and_a_difference_recorded_in_either_order(
    board, is_export_first, own, last, difference
):
    if is_export_first:
        record(board, EXPORTED, is_regional=True)
        if difference:
            record(board, own, last=last)
        else:
            with pytest.raises(BusinessRuleError, match="donne déjà les chiffres"):
                record(board, own, last=last)
    else:
        record(board, own, last=last)
        record(board, EXPORTED, is_regional=True)
    assert known() == [(12, 18), (19, 15)]
    assert FortnightTotal.objects.delivered().get().cases == 33
    if difference:
        first_day, last_day, *cases = difference
        assert get_differences() == [Difference(board.pk, january(first_day), january(last_day), *cases)]
    else:
        assert get_differences() == []


def test_each_meeting_that_differs_is_named_with_its_own_figures(board):
    record(board, {5: 7, 12: 18, 19: 15, 26: 9}, first=4, last=31, is_regional=True)
    record(board, {5: 8, 12: 18, 18: 15, 25: 11}, first=4, last=31)
    assert get_differences() == [
        Difference(board.pk, january(5), january(5), 7, 8),
        Difference(board.pk, january(25), january(26), 9, 11),
    ]


@pytest.mark.parametrize("is_export_first", [True, False])
@pytest.mark.parametrize(
    ("own", "differences"),
    [({25: 9}, []), ({26: 10}, [(26, 26, 9, 10)]), ({25: 4, 26: 9}, [(25, 25, 0, 4)])],
    ids=str,
)
def test_overlapping_export_is_compared_only_with_the_rows_that_were_kept(
    board, is_export_first, own, differences
):
    files = [(EXPORTED, 24, True), (EXPORTED | {14: 3} | own, 31, False)]
    for cases, last, is_regional in files if is_export_first else reversed(files):
        record(board, cases, last=last, is_regional=is_regional)
    export = record(board, EXPORTED | {14: 3, 26: 9}, last=31, is_regional=True)
    assert export.get_differences() == [
        Difference(board.pk, january(first), january(last), *cases) for first, last, *cases in differences
    ]


def test_meetings_of_a_total_that_was_left_out_are_not_said_to_be_missing(board):
    record(board, {5: 18}, first=4, last=10, is_regional=True)
    rows = [
        CountsRow(board.pk, january(4), {"cases": 33}, until=january(17)),
        CountsRow(board.pk, january(18), {"cases": 9}, until=january(31)),
    ]
    services.import_counts(rows=rows, choices=ImportOptions(january(4), january(31)))
    assert not record(board, {5: 18, 12: 15, 19: 9}, first=4, last=31, is_regional=True).differences


def test_figure_of_a_routine_export_is_not_taken_for_the_centre_s(board):
    other = observatory_factories.create_board("RCP sein")
    record(board, {12: 25})
    for cases in (18, 20, 25):
        meetings = [(board, january(12), cases), (other, january(13), 9)]
        observatory_factories.record_extract(meetings, january(11), january(24), is_regional=True)
    assert get_differences() == [Difference(board.pk, january(12), january(12), 18, 25)]


@pytest.mark.parametrize(("cases", "last", "is_warned"), [(16, 17, True), (16, 24, False), (18, 17, False)])
def test_export_that_changes_the_figures_of_a_later_one_is_warned_about(board, cases, last, is_warned):
    record(board, EXPORTED, is_regional=True)
    rows = [CountsRow(board.pk, january(5), {"cases": 7}), CountsRow(board.pk, january(12), {"cases": cases})]
    plan = ImportPlan(rows, ImportOptions(january(4), january(last), is_regional=True))
    assert ("plus loin, jusqu’au 24/01/2027" in " ".join(plan.describe_choice())) == is_warned


def test_export_that_repeats_a_count_protects_it_until_withdrawn(board):
    record(board, EXPORTED)
    export = record(board, EXPORTED, is_regional=True)
    recount = record(board, {12: 20, 19: 15})
    with pytest.raises(BusinessRuleError, match="donne déjà les chiffres"):
        record(board, {12: 20, 19: 15})
    assert known() == [(12, 18), (19, 15)]
    for extract in (recount, export):
        services.withdraw_extract(extract=extract)
    record(board, {12: 20, 19: 15})
    assert (known(), get_differences()) == ([(12, 20), (19, 15)], [])


def test_own_counts_are_kept_for_the_boards_and_days_outside_the_export(board):
    outside = observatory_factories.create_board("RCP sein", board.centre)
    record(outside, {14: 9})
    record(board, {12: 18}, last=17, is_regional=True)
    record(board, {12: 18, 19: 15})
    assert (known(), get_differences()) == ([(12, 18), (14, 9), (19, 15)], [])


def record_total(board, first, last, cases):
    row = CountsRow(board.pk, january(first), {"cases": cases}, until=january(last))
    services.import_counts(rows=[row], choices=ImportOptions(january(first), january(last)))


def test_total_that_exceeds_the_export_is_reported_as_left_out(board):
    record(board, {12: 18}, last=17, is_regional=True)
    record_total(board, 4, 24, 60)
    assert known() == [(12, 18)]
    assert not FortnightTotal.objects.delivered().exists()
    assert get_differences() == [Difference(board.pk, january(4), january(24), 18, 60, Cause.TOTAL_LEFT_OUT)]


def test_total_that_several_exports_cover_is_compared_like_meetings(board):
    record(board, {12: 18}, last=15, is_regional=True)
    record(board, {19: 15}, first=18, last=22, is_regional=True)
    record_total(board, 11, 24, 35)
    assert get_differences() == [Difference(board.pk, january(11), january(24), 33, 35)]


def test_total_that_exceeds_the_export_is_counted_if_it_has_none_of_its_meetings(board):
    record(board, EXPORTED, is_regional=True)
    record_total(board, 4, 11, 30)
    assert (known(), get_differences()) == ([(4, 30), (12, 18), (19, 15)], [])


def test_total_that_hides_an_exported_meeting_is_reported_until_an_export_covers_it(board):
    record_total(board, 4, 17, 5)
    record(board, {12: 40, 19: 15}, is_regional=True)
    assert known() == [(4, 5), (19, 15)]
    assert get_differences() == [Difference(board.pk, january(4), january(17), 40, 5, Cause.TOTAL_KEPT)]
    record(board, {12: 40, 19: 15}, first=4, is_regional=True)
    assert known() == [(12, 40), (19, 15)]


def test_export_that_replaces_a_correction_is_reported_each_time(board):
    record(board, EXPORTED, is_regional=True)
    record(board, {12: 25, 19: 15})
    replaced = Difference(board.pk, january(12), january(12), 18, 25, Cause.CORRECTION_REPLACED)
    for late_cases in (16, 17):
        assert not record(board, {12: 25}, first=12, last=12, is_regional=True).differences
        export = record(board, {12: 18, 19: late_cases}, is_regional=True)
        assert export.get_differences() == [replaced]


@pytest.mark.parametrize("is_export_first", [True, False])
@pytest.mark.parametrize(
    ("is_moved", "day", "cases", "days"), [(False, 18, 18, (18, 24)), (True, 11, 20, (11, 17))]
)
def test_meeting_dated_just_outside_the_export_is_asked_about(
    board, is_export_first, is_moved, day, cases, days
):
    files = [(14, 18, (12, 17), True), (day, cases, days, False)]
    if not is_export_first:
        files.reverse()
    for on, count, (first, last), is_regional in files:
        rows = [CountsRow(board.pk, january(on), {"cases": count})]
        options = ImportOptions(january(first), january(last), is_regional=is_regional)
        preview = ImportPlan(rows, options)
        answers = replace(options, moves=dict.fromkeys(preview.moved, is_moved))
        services.import_counts(rows=rows, choices=answers, displayed_version=preview.fingerprint)
    assert preview.has_open_questions
    assert known() == ([(14, 18)] if is_moved else sorted([(14, 18), (day, cases)]))
    if is_moved:
        assert get_differences() == [Difference(board.pk, january(11), january(14), 18, 20)]
    else:
        assert get_differences() == []


def test_difference_is_shown_to_the_centre_and_is_a_task_until_closed(manager_client, board):
    record(board, EXPORTED, is_regional=True)
    secretary = Client()
    secretary.force_login(care_factories.create_secretary(board.centre))
    stranger = Client()
    stranger.force_login(
        care_factories.create_secretary(
            observatory_factories.create_board("RCP sein", care_factories.create_centre()).centre,
            email="autre@exemple.invalid",
        )
    )
    rows = [["12/01/2027", "RCP digestive", 20, 7]]
    preview = send(secretary, rows, "espace_activity_upload")
    confirm(secretary, preview, is_regional="on", is_removing="on")
    assert known() == [(12, 18), (19, 15)]
    for page in (preview, secretary.get(reverse("espace_activity"))):
        assert "20 selon le 3C" in get_html(page)
    assert "selon le 3C" not in get_html(stranger.get(reverse("espace_activity")))

    task = "Écarts entre un 3C et l’export régional"
    extract = Extract.objects.first()
    assert task in get_html(manager_client.get(reverse("wagtailadmin_home")))
    assert "Décompte du 3C" in get_html(manager_client.get(extract.get_backoffice_url()))
    manager_client.post(reverse("extract:classer", args=[extract.pk]))
    assert not regional.get_extracts_to_examine()


def test_difference_is_settled_while_a_later_export_gives_the_number_of_the_centre(board):
    record(board, EXPORTED, is_regional=True)
    own = record(board, {12: 20, 19: 16})
    record(board, {12: 20, 19: 15}, is_regional=True)
    assert regional.drop_settled(own.get_differences()) == [
        Difference(board.pk, january(19), january(19), 15, 16)
    ]
    assert list(regional.get_extracts_to_examine()) == [own]
    export = record(board, {12: 20, 19: 16}, is_regional=True)
    assert not regional.get_extracts_to_examine()
    services.withdraw_extract(extract=export)
    assert list(regional.get_extracts_to_examine()) == [own]


def test_page_of_a_superseded_import_asks_for_nothing(manager_client, board):
    record(board, {12: 20, 19: 15})
    export = record(board, EXPORTED, is_regional=True)
    record(board, {12: 20, 19: 15}, is_regional=True)
    page = get_html(manager_client.get(export.get_backoffice_url()))
    assert "Un import plus récent" in page
    for text in ("annulez-le", "Décompte du 3C", "Classer les écarts"):
        assert text not in page


def test_export_is_due_each_fortnight_from_where_the_last_one_stopped(board):
    ended = rules.get_last_ended_fortnight(today())
    assert regional.get_due_export_period() is None
    TumorBoard.objects.update(uses_dcc=True)
    assert regional.get_due_export_period() == (rules.first_day(ended - 1), rules.last_day(ended))
    observatory_factories.record_fortnights({ended - 4: {board: 18}}, is_regional=True)
    assert regional.get_due_export_period() == (rules.first_day(ended - 3), rules.last_day(ended))
    observatory_factories.create_board("RCP absente de l’export")
    TumorBoard.objects.update(uses_dcc=True)
    observatory_factories.record_fortnights({ended: {board: 18}}, is_regional=True)
    assert regional.get_due_export_period() is None


def test_centre_is_late_only_for_the_boards_that_the_export_does_not_bring(board):
    outside = observatory_factories.create_board("RCP sein", board.centre)
    observatory_factories.record_fortnights({NOW - 1: {outside: 9}})
    observatory_factories.record_fortnights({NOW - 1: {board: 18}}, is_regional=True)
    assert get_late_own_boards(NOW) == get_boards_to_submit(NOW, TumorBoard.objects.all()) == [outside]
    observatory_factories.record_fortnights({NOW: {outside: 9}}, is_regional=True)
    assert get_late_own_boards(NOW) == [board]
