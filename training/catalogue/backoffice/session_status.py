"""The colour of a session's status, in lists and in the tables of detail pages."""

from cms.backoffice.display import Tone, status_tag
from training.catalogue.rules import SessionStatus

STATUS_TONES = {
    SessionStatus.UNDATED: Tone.WARNING,
    SessionStatus.OPENS_LATER: Tone.INFO,
    SessionStatus.OPEN: Tone.SUCCESS,
    SessionStatus.FEW_PLACES: Tone.SUCCESS,
    SessionStatus.FULL: Tone.INFO,
    SessionStatus.CLOSED: Tone.INFO,
    SessionStatus.UNDER_WAY: Tone.INFO,
}


def render_session_status(status: SessionStatus) -> str:
    return status_tag(status.label, STATUS_TONES.get(status, Tone.NEUTRAL))
