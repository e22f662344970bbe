"""The colour of a training need's state."""

from cms.backoffice.display import tone_by
from training.catalogue.models import TrainingNeed

State = TrainingNeed.State
get_need_tone = tone_by("state", warning=[State.NEW], info=[State.PLANNED], success=[State.MET])
