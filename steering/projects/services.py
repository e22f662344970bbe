"""Reminders for calls for projects that close soon."""

from datetime import timedelta

from cms.core.dated import today
from cms.core.french import french_date
from steering.models import Call
from steering.reminders import remind_owner

#: Reminders are sent this many days before a call closes.
REMINDER_DAYS_BEFORE_CLOSING = (3, 21)


def send_call_deadline_reminders() -> None:
    """Remind the owner of each call to answer, once for each of REMINDER_DAYS_BEFORE_CLOSING."""
    horizon = today() + timedelta(days=max(REMINDER_DAYS_BEFORE_CLOSING))
    for call in Call.objects.to_answer().filter(closes_on__lte=horizon):
        days_left = (call.closes_on - today()).days
        days_before = min(days for days in REMINDER_DAYS_BEFORE_CLOSING if days_left <= days)
        notice = "Dernier rappel. " if days_before == min(REMINDER_DAYS_BEFORE_CLOSING) else ""
        sentence = (
            f"{notice}L’appel « {call} » ({call.funder}) se termine le {french_date(call.closes_on)}. "
            "Aucun dépôt n’est enregistré."
        )
        remind_owner(
            call, f"À déposer : {call}", sentence, key=f"call:{call.pk}:{call.closes_on}:{days_before}"
        )
