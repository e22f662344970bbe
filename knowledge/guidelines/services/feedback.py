"""Services that record reader feedback on a guideline and mark it as handled."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.conf import settings
from django.db import transaction
from django.utils import timezone

from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.mail.services import queue_email
from knowledge.guidelines.services import recipients
from knowledge.models import GuidelineFeedback, GuidelinePage

if TYPE_CHECKING:
    from association.people.models import User


@transaction.atomic
def record_feedback(
    *,
    page: GuidelinePage,
    version: int,
    reader_type: str,
    usefulness: str,
    message: str,
    name: str = "",
    email: str = "",
) -> GuidelineFeedback:
    """Save a reader's feedback on a version and notify the page's owner and its working group's leads.

    The notification links to the feedback in the back office and does not include its content.
    """
    feedback = GuidelineFeedback.objects.create(
        page=page,
        version=version,
        reader_type=reader_type,
        usefulness=usefulness,
        message=message,
        name=name,
        email=email,
    )
    for address, owner in recipients.reminder_recipients(page).items():
        queue_email(
            kind="knowledge.feedback",
            to=address,
            template="knowledge/guidelines/emails/feedback.html",
            context={
                "name": owner,
                "page": page,
                "address": settings.SITE_URL + feedback.get_backoffice_url(),
            },
        )
    return feedback


def check_not_handled(opinion: GuidelineFeedback) -> None:
    """Raise BusinessRuleError if feedback has already been handled."""
    if opinion.handled_at:
        raise BusinessRuleError("Cet avis est déjà traité.")


@transaction.atomic
def mark_feedback_handled(
    *, opinion: GuidelineFeedback, outcome: str, user: User | None = None
) -> GuidelineFeedback:
    """Mark feedback as handled and record the outcome.

    Raises:
        BusinessRuleError: The feedback has already been handled.
    """
    opinion = lock_record(opinion)
    check_not_handled(opinion)
    opinion.handled_at = timezone.now()
    opinion.handled_by = user
    opinion.outcome = outcome.strip()
    opinion.save()
    audit.record(opinion, "knowledge.handle_feedback", user=user)
    return opinion
