"""The import of counts, and its withdrawal."""

from datetime import date

import pytest

from cms.core.errors import BusinessRuleError
from observatory.models import Alert, Extract, FortnightTotal, MeetingCount
from observatory.uploads import services
from observatory.uploads.plans import ImportOptions, ImportPlan
from observatory.uploads.rules.regional import Difference
from observatory.uploads.rules.rows import CountsRow
from tests.care.helpers import read_fields
from tests.effects import record_effects
from tests.observatory.factories import NOW, create_alert, create_board
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.usefixtures("board", "clock")
TODAY = date(2027, 3, 1)


@shared_fixture
def board():
    return create_board()


def january(day):
    return date(2027, 1, day)


def build_upload(board, cases_by_day, last=24, **options):
    """Return the rows and the choices of a file that starts on 11 January."""
    rows = [CountsRow(board.pk, january(day), {"cases": cases}) for day, cases in cases_by_day.items()]
    return {"rows": rows, "choices": ImportOptions(january(11), january(last), **options)}


def get_meetings():
    return dict(MeetingCount.objects.current().values_list("on__day", "cases"))


def get_totals():
    return list(FortnightTotal.objects.current().order_by("fortnight").values_list("cases", "is_complete"))


def create_extract(board, first_on, last_on, **fields):
    extract = Extract.objects.create(first_on=first_on, last_on=last_on, meetings=0, cases=0, **fields)
    extract.boards.add(board)
    return extract


def test_import_stores_the_meetings_and_the_totals_of_their_fortnights(board, manager):
    upload = build_upload(board, {12: 18, 21: 0, 26: 5}, last=27)
    with record_effects() as effects:
        extract = services.import_counts(user=manager, **upload)
    assert read_fields(extract, "received_on", "received_by", "meetings", "cases", "differences") == (
        TODAY, manager.pk, 2, 23, None,
    )  # fmt: skip
    assert (get_meetings(), get_totals()) == ({12: 18, 21: 0, 26: 5}, [(18, True), (5, False)])
    assert (effects.actions, effects.emails) == (["observatory.deposit"], [])
    with pytest.raises(BusinessRuleError, match="Aucun changement"):
        services.import_counts(**upload)


def test_import_must_be_the_previewed_one_with_its_questions_answered(board):
    services.import_counts(**build_upload(board, {12: 18}))
    usual = build_upload(board, {12: 18, 26: 20}, last=27)
    unusual = build_upload(board, {12: 18, 26: 170}, last=27)
    for upload in (usual, unusual):
        with pytest.raises(BusinessRuleError, match="relisez"):
            services.import_counts(displayed_version=ImportPlan(**unusual).fingerprint, **upload)
    services.import_counts(displayed_version=ImportPlan(**usual).fingerprint, **usual)
    assert get_meetings() == {12: 18, 26: 20}


def test_withdrawal_restores_what_the_import_replaced_and_nothing_older(board):
    services.import_counts(**build_upload(board, {12: 17, 14: 9, 21: 4, 26: 5}, last=27))
    services.import_counts(**build_upload(board, {12: 18, 14: 9, 21: 4, 26: 5}, last=27))
    extract = services.import_counts(**build_upload(board, {12: 20, 19: 6, 21: 4}, is_removing=True))
    assert (get_meetings(), get_totals()) == ({12: 20, 19: 6, 21: 4, 26: 5}, [(30, True), (5, False)])
    create_alert(NOW)
    with record_effects() as effects:
        services.withdraw_extract(extract=extract)
    assert (get_meetings(), get_totals()) == ({12: 18, 14: 9, 21: 4, 26: 5}, [(31, True), (5, False)])
    assert (read_fields(extract, "withdrawn_on"), Alert.objects.exists()) == (TODAY, False)
    assert (effects.actions, effects.emails) == (["observatory.withdraw"], [])
    with pytest.raises(BusinessRuleError, match="déjà annulé"):
        services.withdraw_extract(extract=extract)


def test_withdrawal_is_blocked_only_by_a_later_import_of_its_boards_and_fortnights(board):
    create_extract(board, january(11), january(24))
    extract = create_extract(board, january(14), january(15))
    create_extract(create_board(), january(11), january(24))
    create_extract(board, january(11), january(24), withdrawn_on=TODAY)
    create_extract(board, january(1), january(10))
    create_extract(board, january(25), january(31))
    assert services.get_later_extract(extract) is None
    for day in (11, 24):
        later = create_extract(board, january(day), january(day))
        assert services.get_later_extract(extract) == later
    with pytest.raises(BusinessRuleError, match="plus récent"):
        services.withdraw_extract(extract=extract)


def test_differences_are_closed_once_and_only_if_they_stand(board):
    day = january(12)
    differences = [Difference(board.pk, day, day, 18, 20).dump()]
    extract = create_extract(board, day, day, differences=differences)
    with record_effects() as effects:
        services.close_differences(extract=extract)
    assert read_fields(extract, "differences_closed_on") == TODAY
    assert (effects.actions, effects.emails) == (["observatory.close_differences"], [])
    withdrawn = create_extract(board, day, day, differences=differences, withdrawn_on=TODAY)
    for refused in (extract, withdrawn, create_extract(board, day, day)):
        with pytest.raises(BusinessRuleError, match="pas d’écart"):
            services.close_differences(extract=refused)


def test_import_keeps_its_given_date_and_its_differences_with_the_export(board):
    services.import_counts(**build_upload(board, {12: 18}, is_regional=True))
    extract = services.import_counts(on=january(30), **build_upload(board, {12: 20}))
    extract.refresh_from_db()
    assert extract.received_on == january(30)
    assert extract.get_differences() == [Difference(board.pk, january(12), january(12), 18, 20)]
