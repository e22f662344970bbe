"""What a file changes in the stored counts, with the dates that the form proposes, and what it asks first."""

from dataclasses import replace
from datetime import date, timedelta

import pytest
from django.utils.timezone import localdate

from care.models import BoardSession, TumorBoard
from cms.core.errors import BusinessRuleError
from observatory.models import FortnightTotal, MeetingCount
from observatory.uploads import regional, services
from observatory.uploads.forms import ImportOptionsForm
from observatory.uploads.plans import BoardTotal, ImportOptions, ImportPlan, UnusualSum
from observatory.uploads.rules.regional import Difference
from observatory.uploads.rules.rows import CountsRow
from tests.care import factories as care_factories
from tests.care.helpers import normalise_spaces
from tests.observatory import factories as observatory_factories
from tests.observatory.factories import NOW, create_board, record_extract, record_fortnights
from tests.observatory.test_uploads import known
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.usefixtures("board", "sibling", "clock")


@shared_fixture
def board():
    return create_board(centre=care_factories.create_centre())


@shared_fixture
def sibling(board):
    """Another board of the same 3C."""
    return create_board("RCP sein", board.centre)


def january(day):
    return date(2027, 1, day)


def row(board, day, cases, until=None):
    return CountsRow(board.pk, day, {"cases": cases}, until)


def preview(*rows, **answers):
    """Return the plan that staff are shown, with these answers instead of the proposed ones."""
    form = ImportOptionsForm(rows=list(rows), boards=TumorBoard.objects.in_bulk(), is_staff=True)
    return ImportPlan(list(rows), replace(form.choices(), **answers))


def save(plan, **answers):
    return services.import_counts(rows=plan.rows, choices=replace(plan.choices, **answers))


def describe(plan):
    return normalise_spaces(" ".join([*plan.describe_choice(), *plan.remarks()]))


def list_days(plan, keys):
    return [meeting.day for meeting in plan.list_stored(keys)]


def get_delivered_cases(**filters):
    return FortnightTotal.objects.delivered().get(**filters).cases


def test_two_monthly_files_complete_a_fortnight_without_overwriting(board):
    save(preview(row(board, january(26), 10)))
    assert not FortnightTotal.objects.delivered().exists()
    save(preview(row(board, january(28), 4), row(board, date(2027, 2, 2), 7)))
    assert get_delivered_cases() == 21


def test_meetings_of_a_fortnight_that_spans_two_years_count_in_their_own_year(board):
    save(preview(row(board, date(2026, 12, 30), 10), row(board, january(4), 4)))
    assert (get_delivered_cases(), MeetingCount.objects.get(on__year=2026).cases) == (14, 10)


def test_monthly_total_is_kept_whole_and_leaves_its_fortnights_unknown(board):
    save(preview(row(board, date(2026, 12, 1), 80, date(2026, 12, 31))))
    save(preview(row(board, january(1), 80, january(31))))
    assert known() == [(1, 80), (1, 80)]
    assert {total.cases for total in FortnightTotal.objects.current()} == {None}
    with pytest.raises(BusinessRuleError, match="déjà enregistré"):
        save(preview(row(board, january(12), 18)))


def test_days_of_a_total_cut_by_the_chosen_dates_are_not_counted_as_zero(board):
    assert not preview(row(board, date(2027, 2, 15), 80, date(2027, 3, 14))).has_changes


def test_monthly_file_covers_no_day_of_the_next_month(board):
    plan = preview(row(board, date(2026, 9, 2), 18), row(board, date(2026, 9, 30), 18))
    assert "du 1er au 30 septembre 2026" in describe(plan)


def test_typed_meetings_replace_only_their_own_day_and_mark_no_board_idle(board, sibling):
    record_fortnights({NOW - 2: {sibling: 6}})
    record_extract([(board, january(12), 18), (board, january(21), 0)], january(11), january(24))
    save(preview(*(row(board, january(day), 9) for day in (6, 21, 27))))
    assert known()[1:] == [(6, 9), (12, 18), (21, 9), (27, 9)]
    assert not FortnightTotal.objects.filter(board=sibling, fortnight__gte=NOW).exists()


def test_board_absent_from_a_file_is_idle_only_if_the_uploader_says_so(board, sibling):
    record_fortnights({NOW - 1: {sibling: 6}})
    rows = [row(board, january(12), 18), row(board, january(21), 0)]
    form = ImportOptionsForm(rows=rows, boards=TumorBoard.objects.in_bulk())
    assert (form.absent_boards, form.choices().idle_board_ids) == ([sibling], frozenset())
    save(preview(*rows, idle_board_ids=frozenset([sibling.pk])))
    assert get_delivered_cases(board=sibling, fortnight=NOW) == 0


@pytest.mark.parametrize(
    ("cases", "until", "usual"),
    [
        (170, None, [18]),
        (2, None, [18]),
        (900, date(2027, 2, 7), [36]),
        (25, None, []),
        (40, date(2027, 2, 7), []),
    ],
)
def test_count_far_from_the_usual_is_asked_about(board, cases, until, usual):
    record_extract([(board, january(12), 18)], january(11), january(24))
    plan = preview(row(board, january(25), cases, until))
    assert [round(meeting.usual_cases) for meeting in plan.get_unusual_totals()] == usual
    assert plan.has_open_questions is bool(usual)


@pytest.mark.parametrize(("is_moved", "kept"), [(True, []), (False, [(21, 16)])])
def test_meeting_that_looks_moved_is_moved_or_added_and_comes_back_on_withdrawal(board, is_moved, kept):
    record_extract([(board, january(12), 18), (board, january(21), 16)], january(11), january(24))
    plan = preview(row(board, january(28), 16))
    assert plan.has_open_questions
    extract = save(plan, moves=dict.fromkeys(plan.moved, is_moved))
    assert known() == [(12, 18), *kept, (28, 16)]
    assert get_delivered_cases(fortnight=NOW) == 18 + 16 * len(kept)
    services.withdraw_extract(extract=extract)
    assert known() == [(12, 18), (21, 16)]


def test_meeting_stored_under_another_board_of_the_3c_is_asked_about_unless_the_file_repeats_it(
    board, sibling
):
    record_extract([(sibling, january(12), 13), (create_board(), january(14), 9)], january(11), january(17))
    rows = [row(board, january(12), 13), row(board, january(14), 9)]
    assert not preview(*rows, row(sibling, january(12), 13)).twins
    plan = preview(*rows)
    assert [twin.stored_board_id for twin in plan.twins.values()] == [sibling.pk]
    assert plan.list_board_totals() == [BoardTotal(board.pk, meetings=2, cases=22)]


def create_renamed(board):
    """Create the board that an import made of this one, under a new name."""
    return create_board("RCP Dig", board.centre, board.organisation)


@pytest.mark.parametrize(("is_same", "cases", "former_total"), [(True, 46, 0), (False, 80, 34)])
def test_meetings_of_a_renamed_board_count_once_although_late_forms_changed_them(
    board, is_same, cases, former_total
):
    stored = [(board, january(5), 10), (board, january(12), 18), (board, january(19), 16)]
    record_extract(stored, january(4), january(24))
    renamed = create_renamed(board)
    plan = preview(row(renamed, january(12), 19), row(renamed, january(19), 17))
    [twin] = plan.twins.values()
    assert (plan.has_open_questions, len(twin.meetings)) == (True, 2)
    choices = replace(plan.choices, moves=dict.fromkeys(plan.twins, is_same))
    extract = services.import_counts(rows=plan.rows, choices=choices, displayed_version=plan.fingerprint)
    for model in (MeetingCount, FortnightTotal):
        assert sum(counts.cases for counts in model.objects.current()) == cases
    assert get_delivered_cases(board=board, fortnight=NOW) == former_total
    services.withdraw_extract(extract=extract)
    assert known() == [(5, 10), (12, 18), (19, 16)]
    assert get_delivered_cases(fortnight=NOW) == 34


@pytest.mark.parametrize(("site", "is_asked"), [("digestif", True), ("thorax", False)])
def test_counted_board_of_the_same_facility_is_a_twin_only_for_the_same_site(board, site, is_asked):
    neighbour = create_renamed(board)
    board.sites.set(care_factories.get_tumour_site_ids("digestif"))
    neighbour.sites.set(care_factories.get_tumour_site_ids(site))
    record_extract([(neighbour, january(5), 9), (board, january(12), 18)], january(4), january(17))
    assert bool(preview(row(neighbour, january(12), 10)).twins) is is_asked


def test_total_under_a_new_name_replaces_the_meetings_that_it_covers(board):
    record_extract([(board, january(12), 18), (board, january(19), 16)], january(11), january(24))
    plan = preview(row(create_renamed(board), january(11), 35, january(24)))
    save(plan, moves=dict.fromkeys(plan.twins, True))
    assert known() == [(11, 35)]


def test_centre_leaves_to_the_export_a_meeting_that_it_gives_under_a_new_name(board):
    record_extract([(board, january(12), 18)], january(11), january(17), is_regional=True)
    renamed = create_renamed(board)
    plan = preview(row(renamed, january(12), 19), row(renamed, january(19), 17))
    save(plan, moves=dict.fromkeys(plan.twins, True))
    assert known() == [(12, 18), (19, 17)]


def test_mistyped_year_removes_nothing_without_confirmation(board):
    record_fortnights({number: {board: 20} for number in range(NOW - 9, NOW)})
    plan = preview(row(board, date(2026, 1, 12), 18), row(board, january(21), 0))
    assert "vérifiez les dates" in describe(plan)
    assert (len(plan.omitted), plan.get_unusual_totals()) == (9, [])
    save(plan)
    assert len(known()) == 11


def test_earlier_meeting_of_one_board_keeps_stored_meetings_of_the_others(board, sibling):
    record_extract([(board, january(21), 13)], january(11), january(24))
    plan = preview(row(sibling, january(19), 14), row(board, date(2027, 2, 2), 19))
    assert list_days(plan, plan.omitted) == [january(21)]
    assert "Pour 1 RCP sur 2, la quinzaine du 11 au 24 janvier 2027 est incomplète" in describe(plan)
    save(plan)
    assert known() == [(19, 14), (21, 13), (2, 19)]
    assert get_delivered_cases(board=board, fortnight=NOW) == 13


def test_total_and_the_meetings_it_overlaps_replace_each_other_with_a_warning(board):
    save(preview(row(board, january(12), 18), row(board, january(21), 0)))
    plan = preview(row(board, january(11), 30, january(24)))
    assert january(12) in list_days(plan, plan.overlapped)
    save(plan)
    assert known() == [(11, 30)]
    plan = preview(row(board, january(11), 18), row(board, january(24), 5))
    assert list_days(plan, plan.overlapped) == [january(11)]
    save(plan)
    assert known() == [(11, 18), (24, 5)]


def test_meetings_per_board_and_day_are_limited(board, monkeypatch):
    monkeypatch.setattr("observatory.uploads.plans.MAX_DAILY_MEETINGS", 1)
    plan = preview(row(board, january(12), 18), row(board, january(12), 9))
    assert "en un jour, non compté" in describe(plan)
    assert plan.sum_measure("cases") == 18


def test_file_is_compared_with_a_bounded_number_of_meetings(board, monkeypatch):
    save(preview(row(board, january(12), 18), row(board, january(21), 0)))
    monkeypatch.setattr("observatory.uploads.plans.MAX_COMPARED_MEETINGS", 1)
    with pytest.raises(BusinessRuleError, match="une année à la fois"):
        save(preview(row(board, january(13), 9)))


def test_export_replaces_a_meeting_that_the_centre_dated_the_day_before_its_first(board):
    record_extract([(board, january(11), 20)], january(11), january(24))
    save(preview(row(board, january(12), 18), row(create_board(), january(21), 9)))
    assert known() == [(12, 18), (21, 9)]
    assert regional.list_recorded_differences(january(1), january(31)) == [
        Difference(board.pk, january(11), january(12), 18, 20)
    ]


def test_monthly_total_of_a_centre_neither_blocks_the_export_nor_adds_to_it(board):
    save(preview(row(board, january(1), 80, january(31))))
    assert save(preview(row(board, january(12), 18), row(create_board(), january(21), 9))).is_regional
    assert known() == [(1, 80), (21, 9)]


def test_export_does_not_mark_idle_a_board_that_its_centre_submits(board, sibling):
    record_fortnights({NOW - 1: {sibling: 6}})
    plan = preview(row(board, january(12), 18), row(create_board(), january(21), 9))
    assert (plan.choices.is_regional, plan.choices.idle_board_ids) == (True, frozenset())


def test_board_is_not_counted_years_before_its_first_row():
    old = observatory_factories.create_board()
    new = observatory_factories.create_board()
    observatory_factories.record_fortnights(
        {observatory_factories.NOW - 26: {old: 20}, observatory_factories.NOW: {old: 20, new: 9}}
    )
    assert not FortnightTotal.objects.filter(board=new, fortnight=observatory_factories.NOW - 26).exists()


@pytest.mark.parametrize(("cases", "is_asked"), [(133, True), (68, True), (115, False), (90, False)])
def test_file_whose_total_is_far_from_the_usual_is_asked_about(cases, is_asked):
    boards = [observatory_factories.create_board() for _ in range(4)]
    observatory_factories.record_fortnights({observatory_factories.NOW: dict.fromkeys(boards, 26)})
    day = date(2027, 1, 26)
    rows = [CountsRow(board.pk, day, {"cases": (cases + rank) // 4}) for rank, board in enumerate(boards)]
    plan = ImportPlan(rows, ImportOptions(day, day))
    assert plan.get_unusual_sum() == (UnusualSum(cases, 104) if is_asked else None)
    assert plan.has_open_questions is is_asked


@pytest.mark.parametrize(
    ("stored_days", "first_day", "is_asked"),
    [((14, 21), 25, False), ((7, 21), 25, True), ((14, 21), 18, True)],
)
def test_weekly_board_with_the_same_count_twice_running_has_not_moved(
    board, stored_days, first_day, is_asked
):
    meetings = [(board, date(2027, 1, day), 18) for day in stored_days]
    observatory_factories.record_extract(meetings, date(2027, 1, 4), date(2027, 1, 24))
    rows = [CountsRow(board.pk, date(2027, 1, 28), {"cases": 18})]
    plan = ImportPlan(rows, ImportOptions(date(2027, 1, first_day), date(2027, 1, 31)))
    assert bool(plan.moved) is is_asked


def test_meeting_on_a_day_planned_in_the_directory_has_not_moved():
    board = care_factories.create_board()
    day = localdate(BoardSession.objects.held().filter(board=board).latest("starts_at").starts_at)
    before = day - timedelta(weeks=1)
    observatory_factories.record_extract([(board, before, 18)], before, before)
    assert not ImportPlan([CountsRow(board.pk, day, {"cases": 18})], ImportOptions(day, day)).moved
