"""Reminders sent to a guideline's owner and group leads 6, 3 and 1 months before its review date."""

from datetime import date

from dateutil.relativedelta import relativedelta
from django.conf import settings
from django.db import transaction

from cms.core.dated import today
from cms.core.locks import lock_record
from cms.mail.services import queue_email
from cms.reminders import get_due_reminder
from knowledge.guidelines.models.versions import GuidelineLifecycle
from knowledge.guidelines.rules import REMINDER_OFFSETS, State, is_overdue
from knowledge.guidelines.services import recipients
from knowledge.models import GuidelineReminder


def send_revision_reminders(on: date | None = None) -> int:
    """Send the reminders that are due and return the number of guidelines concerned.

    Each GuidelineReminder row is saved in the same transaction as its e-mails, so an interrupted job leaves
    neither and a repeated job sends nothing twice.
    """
    on = on or today()
    horizon = on + relativedelta(months=max(REMINDER_OFFSETS) + 1)
    due = GuidelineLifecycle.objects.filter(state=State.PUBLISHED, current_version__review_due__lte=horizon)
    due = due.filter(withdrawn_on=None).order_by("pk")
    return sum(_send_revision_reminder(pk, on) for pk in due.values_list("pk", flat=True))


@transaction.atomic
def _send_revision_reminder(lifecycle_id: int, on: date) -> bool:
    lifecycle = lock_record(lifecycle_id, GuidelineLifecycle.objects)
    if lifecycle.state != State.PUBLISHED or lifecycle.current_version is None:
        return False
    version = lifecycle.current_version
    months = get_due_reminder(REMINDER_OFFSETS, version.review_due, on)
    if months is None:
        return False
    names_by_email = recipients.reminder_recipients(lifecycle.page, on)
    reminder, created = GuidelineReminder.objects.get_or_create(
        version=version, months=months, defaults={"sent_on": on, "recipients": len(names_by_email)}
    )
    if not created:
        return False
    for address, name in names_by_email.items():
        queue_email(
            kind="knowledge.review_reminder",
            to=address,
            template="knowledge/guidelines/emails/review_reminder.html",
            context={
                "name": name,
                "page": lifecycle.page,
                "version": version,
                "months": months,
                "overdue": is_overdue(version.review_due, on),
                "address": settings.SITE_URL + lifecycle.get_backoffice_url(),
            },
        )
    return True
