"""The colour of each status of governance in the back office."""

from association.governance.bodies.rules.statutes import VersionStatus
from association.governance.meetings.rules.meetings import MeetingState
from association.governance.models import Resolution
from cms.backoffice.display import tone_by

get_meeting_tone = tone_by(
    "state",
    info=[MeetingState.CONVENED, MeetingState.OPEN],
    warning=[MeetingState.CLOSED, MeetingState.DRAFTED],
    success=[MeetingState.APPROVED],
)
get_version_tone = tone_by("status", info=[VersionStatus.COMING], success=[VersionStatus.IN_FORCE])
get_resolution_tone = tone_by(
    "state",
    info=[Resolution.State.PREPARED],
    success=[Resolution.State.ADOPTED, Resolution.State.PROCLAIMED],
    danger=[Resolution.State.REJECTED],
)
