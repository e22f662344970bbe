"""The documents that a meeting issues."""

from django.db.models import QuerySet

from association.governance.meetings.convocation_letter import render_convocation_pdf
from association.governance.meetings.minutes_document import render_minutes_pdf
from association.governance.meetings.models.meetings import MINUTES_KIND
from association.governance.models import Meeting
from cms.documents.kinds import declare_issued, has_permission

can_read_meeting = has_permission("governance.view_meeting", "governance.change_meeting")


def get_meetings_convened_by_letter() -> QuerySet[Meeting]:
    """Return the meetings whose convocation the site has sent."""
    meetings = Meeting.objects.filter(is_consultation=False, outside_convocation="")
    return meetings.exclude(convened_at=None)


CONVOCATION = declare_issued(
    "governance.convocation",
    "Convocation",
    render=render_convocation_pdf,
    can_read=can_read_meeting,
    find_records=get_meetings_convened_by_letter,
)
MINUTES = declare_issued(MINUTES_KIND, "Procès-verbal", render=render_minutes_pdf, can_read=can_read_meeting)
