"""The steering app's reminder e-mail, which says what is due and links to it."""

from typing import Any

from django.db.models import Model

from association.people.services.staff_recipients import get_staff_emails
from cms.mail.services import queue_email


def send_reminder_email(
    to: str,
    subject: str,
    sentence: str,
    *,
    key: str,
    path: str = "",
    button_label: str = "Ouvrir la fiche",
    **options: Any,
) -> None:
    """Queue a reminder e-mail, at most once per key and address.

    Args:
        sentence: The body of the e-mail.
        path: The URL path that the e-mail links to.
        button_label: The label of that link.
        **options: Passed to the outbox, such as `recipient` or `reply_to`.
    """
    context = {"subject": subject, "sentence": sentence, "path": path, "button_label": button_label}
    key = f"steering.{key}:{to.lower()}"
    queue_email(
        kind="steering.reminder",
        to=to,
        template="steering/emails/reminder.html",
        context=context,
        key=key,
        **options,
    )


def remind_owner(record: Model, subject: str, sentence: str, *, key: str) -> None:
    """Send a reminder to a record's owner or, if they have left, to the network's administrators."""
    for address in get_staff_emails(pk=record.owner_id, reading=record):
        send_reminder_email(address, subject, sentence, key=key, path=record.get_backoffice_url())
