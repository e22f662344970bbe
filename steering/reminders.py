"""The steering app's reminder e-mail, which says what is due and links to it."""

from django.db.models import Model

from association.people.services.staff_recipients import get_staff_emails
from cms.mail.services import queue_email


def remind_owner(record: Model, subject: str, sentence: str, *, key: str) -> None:
    """Remind a record's owner or, if they have left, the network's administrators, once per key."""
    for address in get_staff_emails(pk=record.owner_id, reading=record):
        queue_email(
            kind="steering.reminder",
            to=address,
            template="steering/emails/reminder.html",
            context={"subject": subject, "sentence": sentence, "path": record.get_backoffice_url()},
            key=f"steering.{key}:{address.lower()}",
        )
