"""The opening of the confirmation of a registration."""

from django.conf import settings

from association.meetings.sample_convocation import get_sample_meeting_context
from cms.mail.openings import EmailOpening, register


def get_sample_context() -> dict[str, object]:
    """Return the context of an invented registration."""
    context = get_sample_meeting_context()
    return context | {
        "title": "Annoncer un diagnostic",
        "session": {"course": {"is_training": True}, "connections": {}},
        "registration": {"agreed_price": 0},
        "timetable": {"lines": [context["when"], context["where"]]},
        "address": settings.SITE_URL,
    }


register(
    EmailOpening(
        "registration_opening",
        permission="registration.change_registration",
        templates=("training/registration/emails/confirmed.html",),
        get_sample_context=get_sample_context,
    )
)
