"""The published minutes of a group. Its members read the last version, and staff the former ones too."""

from association.groups.documents import render_minutes_pdf
from association.groups.permissions import can_view_meeting_details
from cms.documents.kinds import declare_issued

GROUP_MINUTES = declare_issued(
    "groups.minutes",
    "Compte rendu",
    render=render_minutes_pdf,
    can_read=lambda user, meeting: can_view_meeting_details(user),
)
