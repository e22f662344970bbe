"""The invented meeting that the previews of convocations and registrations show."""

from datetime import time, timedelta

from association.meetings.schedule import format_date_and_hours, format_long_date, make_slot
from cms.core.dated import today
from cms.mail.openings import SAMPLE_NAME


def get_sample_meeting_context() -> dict[str, object]:
    """Return the recipient, date and place of an invented meeting next month."""
    day = today() + timedelta(days=30)
    return {
        "person": {"formal_name": SAMPLE_NAME},
        "day": format_long_date(day),
        "when": format_date_and_hours(make_slot(day, time(18), time(20))),
        "where": "Siège du réseau",
    }
