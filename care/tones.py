"""The colours of the statuses that both the lists and the record of an organisation show."""

from care.models import DeclaredActivity, RegionalNeed
from care.trials.rules import Recruitment
from cms.backoffice.display import Tone, tone_by

get_recruitment_tone = tone_by(
    "status", success=[Recruitment.OPEN], info=[Recruitment.SOON], warning=[Recruitment.SUSPENDED]
)
get_need_tone = tone_by(
    "state",
    warning=[RegionalNeed.State.RECEIVED],
    info=[RegionalNeed.State.WORKING],
    success=[RegionalNeed.State.DONE],
)


def get_threshold_tone(declared: DeclaredActivity) -> Tone:
    if declared.minimum is None:
        return Tone.WARNING
    return Tone.DANGER if declared.count < declared.minimum else Tone.SUCCESS
