"""The service that forwards an alert or a difficulty to an authority."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction

from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record_or_none
from cms.mail.services import queue_email
from observatory.models import Alert, Difficulty, Forwarding

if TYPE_CHECKING:
    from association.people.models import User


def check_can_forward(subject: Alert | Difficulty) -> None:
    """Raise BusinessRuleError for an alert that is not explained."""
    if isinstance(subject, Alert) and not subject.cause:
        raise BusinessRuleError("Expliquez cette alerte avant de la transmettre.")


@transaction.atomic
def forward(
    *,
    authority: str,
    address: str,
    text: str,
    on: date,
    alert: Alert | None = None,
    difficulty: Difficulty | None = None,
    user: User | None = None,
) -> None:
    """Record a forwarding, and e-mail it if `address` is not empty. An exact duplicate is ignored.

    Raises:
        BusinessRuleError: The alert is unexplained, or the alert or difficulty has been deleted meanwhile.
    """
    subject = alert or difficulty
    if subject:
        subject = lock_record_or_none(subject)
    if subject is None:
        raise BusinessRuleError("Cet élément ne peut plus être transmis. Actualisez la page.")
    check_can_forward(subject)
    fields = {
        "alert": alert,
        "difficulty": difficulty,
        "authority": authority,
        "address": address,
        "text": text,
        "on": on,
    }
    if Forwarding.objects.filter(**fields).exists():
        return
    Forwarding.objects.create(by=user, **fields)
    audit.record(subject, "observatory.forward", user=user)
    if address:
        context = {"text": text, "about_activity": bool(alert)}
        queue_email(
            kind="observatory.forward",
            to=address,
            template="observatory/forwarding/emails/forward.html",
            context=context,
            reply_to=user.email if user else "",
        )
