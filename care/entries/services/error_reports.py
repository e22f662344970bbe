"""Services that record visitors' error reports, answer them, and delete them a year after the answer."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from django.db import transaction

from care.models import Entry, ErrorReport
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.mail.services import queue_email

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import User


REPORT_RETENTION = timedelta(days=365)


def report_error(
    *, organisation: Organisation | None, entry: Entry | None, topic: str, message: str, email: str
) -> None:
    """Record an error report, unless an identical one is still unanswered."""
    values = {
        "organisation": organisation,
        "entry": entry,
        "topic": topic,
        "message": message,
        "email": email,
    }
    if not ErrorReport.objects.filter(answered_on=None, **values).exists():
        ErrorReport.objects.create(**values)


def check_unanswered(report: ErrorReport) -> None:
    """Raise BusinessRuleError if the report has already been answered."""
    if report.answered_on:
        raise BusinessRuleError("Ce signalement est déjà traité.")


@transaction.atomic
def answer_report(*, report: ErrorReport, answer: str, user: User | None = None) -> None:
    """Record the answer to a report, e-mail it to the sender if they left an address, and erase that address.

    Raises:
        BusinessRuleError: The report is already answered.
    """
    report = lock_record(report)
    check_unanswered(report)
    report.answer = answer
    report.answered_on = today()
    report.answered_by = user
    if report.email:
        queue_email(
            kind="care.error_answered",
            to=report.email,
            template="care/entries/emails/error_answered.html",
            context={"report": report},
        )
    report.email = ""
    report.save()
    audit.record(report, "care.answer_report", user=user)


def delete_old_error_reports() -> None:
    ErrorReport.objects.filter(answered_on__lt=today() - REPORT_RETENTION).delete()
