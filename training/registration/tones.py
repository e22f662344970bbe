"""The colour of a registration's state."""

from cms.backoffice.display import tone_by
from training.registration.rules.lifecycle import State

get_state_tone = tone_by(
    "state",
    success=[State.CONFIRMED, State.ATTENDED],
    info=[State.WAITING, State.OFFERED],
    warning=[State.PENDING],
    danger=[State.REFUSED],
)
