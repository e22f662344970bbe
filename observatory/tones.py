"""The colours of the statuses that both the lists and the record of a person or an organisation show."""

from association.records.follow_up_tasks import FollowUpTask
from cms.backoffice.display import Tone, tone_by
from observatory.models import Difficulty

get_severity_tone = tone_by(
    "severity",
    success=[Difficulty.Severity.SOLVED],
    warning=[Difficulty.Severity.SERIOUS],
    danger=[Difficulty.Severity.SEVERE],
)


def get_task_tone(task: FollowUpTask) -> Tone:
    """Return the tone of a lesson's action, or of a project's step."""
    if task.done_on:
        return Tone.SUCCESS
    return {"En retard": Tone.DANGER, "À faire": Tone.INFO}.get(task.status_display, Tone.NEUTRAL)
