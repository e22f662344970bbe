"""The colour of an e-mail's state, wherever a screen lists e-mails."""

from cms.backoffice.display import tone_by
from cms.mail.models import State

#: The tone of an e-mail's state. It suits the deliveries of a newsletter too, whose states have these values.
get_message_tone = tone_by(
    "state",
    info=[State.QUEUED, State.CLAIMED, State.SENDING],
    success=[State.ACCEPTED],
    warning=[State.UNCERTAIN],
    danger=[State.REJECTED],
)
