"""The colour of a complaint's status."""

from cms.backoffice.display import Tone
from training.quality.models import Complaint


def get_complaint_tone(complaint: Complaint) -> Tone:
    if complaint.answered_on:
        return Tone.SUCCESS
    return Tone.DANGER if complaint.is_late else Tone.WARNING
