"""The date polls in which a person is asked."""

from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from django.db.models import Q

from association.correspondence.requests.involvement import RequestInvolvement
from association.involvements.events import DEPARTURES, Change, Outcome, Undoing
from association.involvements.qualifiers import build_yes_no
from association.involvements.registry import Reading, Topic, register
from association.meetings import date_polls
from association.meetings.models import DatePollInvitee
from association.meetings.request_kinds import DatePollRequest
from cms.core.errors import BusinessRuleError


class LeavePoll(Outcome[DatePollInvitee]):
    code = "end"
    label = "Ne compte plus dans le sondage"

    def apply(self, row: DatePollInvitee, change: Change, user: Any) -> None:
        date_polls.remove_invitee(invitee=row)

    def undo(self, undoing: Undoing) -> None:
        """Restore the answers, unless the poll was closed since: nothing is then missing."""
        with suppress(BusinessRuleError):
            undoing.restore_rows()


@register
class DatePolls(RequestInvolvement[DatePollInvitee]):
    """The polls under way, answered or not. A poll is deleted once its date is chosen."""

    kind_class = DatePollRequest
    code = "date_poll"
    label = "Sondages de dates"
    noun = "un sondage de dates"
    current_words = "en cours"
    past_values = {}
    qualifiers = (
        build_yes_no("answered", "Réponse", Q(answered_at__isnull=False), "Réponse reçue", "Sans réponse"),
    )
    topic = Topic.MEETINGS
    position = 70
    own_outcomes = dict.fromkeys(DEPARTURES, (LeavePoll(),))

    def get_current_filter(self) -> Q:
        return self.kind.get_open_filter() & self.kind.get_expected_filter() & Q(withdrawn_on=None)

    def get_held_filter(self, change: Change) -> Q:
        return self.kind.get_open_filter()

    def summarise(self, rows: Sequence[DatePollInvitee], reading: Reading) -> list[str]:
        return super().summarise([row for row in rows if not row.answered_at], reading)
