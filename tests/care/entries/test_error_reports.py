"""The errors that visitors report, their answer, and their deletion."""

import pytest

from care.entries.services import error_reports
from care.models import ErrorReport
from cms.core.errors import BusinessRuleError
from tests.care.factories import days_from_today
from tests.care.helpers import read_fields
from tests.effects import record_effects
from tests.factories import today

pytestmark = pytest.mark.usefixtures("manager")
READER = "lecteur@exemple.invalid"


def report(board, email=READER):
    error_reports.report_error(organisation=None, entry=board, topic="hours", message="À 18 h.", email=email)
    return ErrorReport.objects.first()


def test_repeated_report_counts_once_until_it_is_answered(board):
    with record_effects() as effects:
        first = report(board)
        assert report(board) == first
        assert report(board, "") != first
    assert (effects.actions, effects.emails) == ([], [])
    ErrorReport.objects.update(answered_on=today())
    report(board)
    assert ErrorReport.objects.count() == 3


@pytest.mark.parametrize(("email", "emails"), [(READER, [("care.error_answered", READER)]), ("", [])])
def test_answer_is_sent_once_to_the_address_which_is_then_erased(board, manager, email, emails):
    row = report(board, email)
    with record_effects() as effects:
        error_reports.answer_report(report=row, answer="Corrigé.", user=manager)
    assert read_fields(row, "answer", "answered_on", "answered_by", "email") == (
        "Corrigé.",
        today(),
        manager.pk,
        "",
    )
    assert (effects.actions, effects.emails) == (["care.answer_report"], emails)
    assert all("Corrigé." in message.text for message in effects.messages)
    with pytest.raises(BusinessRuleError, match="déjà traité"):
        error_reports.answer_report(report=row, answer="Encore.")


def test_report_is_deleted_a_year_after_its_answer(board):
    kept = {board.error_reports.create(answered_on=day) for day in (None, days_from_today(-365))}
    board.error_reports.create(answered_on=days_from_today(-366))
    error_reports.delete_old_error_reports()
    assert set(ErrorReport.objects.all()) == kept
