"""Steps that the services of groups and of governance share.

The caller locks the meeting, checks its state, sends the e-mails and writes to the audit log.
"""

from collections.abc import Sized
from datetime import date

from django.utils import timezone

from association.meetings.models import BaseMeeting
from cms.core.errors import BusinessRuleError, check_length

NOBODY_TO_REMIND_MESSAGE = "Tout le monde a répondu : il n’y a personne à relancer."
ALREADY_REMINDED_MESSAGE = (
    "Une relance a déjà été envoyée aujourd’hui. Vous pourrez en envoyer une autre demain."
)


def validate_meeting(meeting: BaseMeeting, *, allow_past: bool = False) -> None:
    """Refuse a meeting that has no title, ends before it starts or, unless `allow_past`, has started."""
    if not meeting.title.strip():
        raise BusinessRuleError(f"Indiquez l’objet de la {meeting.noun}.")
    if meeting.ends_at <= meeting.starts_at:
        raise BusinessRuleError(f"La fin de la {meeting.noun} doit être postérieure à son début.")
    if not allow_past and meeting.starts_at <= timezone.now():
        raise BusinessRuleError(f"Le début de la {meeting.noun} est déjà passé.")


def get_location_errors(meeting: BaseMeeting) -> list[str]:
    """Return a message for the place and for the video link, if invitees need it and it is missing."""
    errors = []
    if meeting.mode != meeting.Mode.REMOTE and not meeting.place.strip():
        errors.append(f"Indiquez le lieu de la {meeting.noun}.")
    if meeting.mode != meeting.Mode.ON_SITE and not meeting.link.strip():
        errors.append("Indiquez le lien de visioconférence.")
    return errors


def get_reminder_error(meeting: BaseMeeting, unanswered: Sized) -> str | None:
    """Return why no reminder can be sent now to the invitees who have not answered, or None."""
    if not unanswered:
        return NOBODY_TO_REMIND_MESSAGE
    if meeting.reminded_on == timezone.localdate():
        return ALREADY_REMINDED_MESSAGE
    return None


def record_reminder(meeting: BaseMeeting, unanswered: Sized) -> date:
    """Record that the invitees who have not answered are reminded today, and return that date.

    Raises:
        BusinessRuleError: Everybody has answered, or a reminder was already sent today.
    """
    if error := get_reminder_error(meeting, unanswered):
        raise BusinessRuleError(error)
    meeting.reminded_on = timezone.localdate()
    meeting.save(update_fields=["reminded_on", "updated_at"])
    return meeting.reminded_on


def record_cancellation(meeting: BaseMeeting, reason: str) -> None:
    """Record why a meeting is cancelled, with a new revision of its calendar file. The caller sets the state.

    Raises:
        BusinessRuleError: The reason is blank.
    """
    if not reason.strip():
        raise BusinessRuleError(
            f"Indiquez le motif d’annulation de la {meeting.noun} : il sera communiqué aux invités."
        )
    meeting.cancellation_reason = check_length(reason, 300)
    meeting.sequence += 1
    meeting.save(update_fields=["cancellation_reason", "sequence"])
