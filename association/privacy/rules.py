"""Pure functions about the deadline for answering an erasure request (one month, GDPR art. 12.3)."""

from datetime import date

from cms.core.french import format_count

#: A request is urgent when this many days or fewer remain.
URGENT_WITHIN_DAYS = 7


def is_request_urgent(due_on: date, today: date) -> bool:
    return (due_on - today).days <= URGENT_WITHIN_DAYS


def format_time_left(due_on: date, today: date) -> str:
    """Format the time left, such as « 12 jours », « aujourd’hui » or « en retard de 3 jours »."""
    days = (due_on - today).days
    if days == 0:
        return "aujourd’hui"
    duration = format_count(abs(days), "jour")
    return duration if days > 0 else f"en retard de {duration}"
