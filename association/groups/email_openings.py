"""The opening of the convocation of a working group."""

from django.conf import settings

from association.groups.models import GroupMeeting, WorkingGroup
from association.groups.rules.meetings import format_meeting_name
from association.meetings.sample_convocation import get_sample_meeting_context
from cms.mail.openings import EmailOpening, register


def get_sample_context() -> dict[str, object]:
    """Return the context of an invented convocation."""
    meeting = GroupMeeting(group=WorkingGroup(name="Exemple"), title="Point d’étape", mode="on_site")
    return get_sample_meeting_context() | {
        "meeting": meeting,
        "meeting_name": format_meeting_name(meeting.title),
        "meeting_url": settings.SITE_URL,
        "agenda": ["Travaux en cours", "Questions diverses"],
        "answers": [(label, settings.SITE_URL) for _, label in meeting.answer_choices],
    }


register(
    EmailOpening(
        "group_convocation_opening",
        permission="groups.change_groupmeeting",
        templates=("association/groups/emails/convocation.html",),
        get_sample_context=get_sample_context,
    )
)
