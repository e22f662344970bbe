"""The opening of the convocation of a governing body."""

from django.conf import settings

from association.governance.models import Meeting
from association.meetings.sample_convocation import get_sample_meeting_context
from cms.mail.openings import SAMPLE_ORGANISATION, EmailOpening, register


def get_sample_context() -> dict[str, object]:
    """Return the context of an invented convocation."""
    return get_sample_meeting_context() | {
        "body": "Conseil d’administration",
        "meeting": Meeting(title="Séance ordinaire"),
        "participant": {"has_vote": True, "organisation": SAMPLE_ORGANISATION},
        "letter": {
            "invitation": "J’ai l’honneur de vous convoquer à la réunion du conseil d’administration.",
            "urgency": "",
            "signer_name": "Mme Dominique Exemple",
            "signer_office": "Présidente",
        },
        "link": settings.SITE_URL,
        "items": [{"title": "Budget"}, {"title": "Questions diverses"}],
    }


register(
    EmailOpening(
        "body_convocation_opening",
        permission="governance.change_meeting",
        templates=("association/governance/meetings/emails/convocation.html",),
        get_sample_context=get_sample_context,
    )
)
