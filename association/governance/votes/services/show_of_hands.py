"""The service that records a whole show of hands in one step, for a small meeting."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction

from association.governance.meetings.services.opening_and_closing import start_agenda_item
from association.governance.models import Ballot, Resolution
from association.governance.votes.rules.tallies import AGAINST, FOR, Tally
from association.governance.votes.services import ballots, counting
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.people.models import User


@transaction.atomic
def record_show_of_hands(
    *, resolution: Resolution, against: int = 0, abstentions: int = 0, user: User | None = None
) -> Ballot:
    """Take up the item of a text, put the text to a show of hands and count the other electors in favour.

    Raises:
        BusinessRuleError: `open_ballot()` or `enter_count()` refuses, members voted by correspondence, or the
            vote is divided and the electors do not all have the same number of votes.
    """
    start_agenda_item(item=resolution.item, user=user)
    ballot = ballots.open_ballot(resolution=resolution, user=user)
    if ballot.written_vote_count:
        raise BusinessRuleError(
            "Des membres ont voté ce texte par correspondance : ouvrez « Autre résultat », puis cliquez sur "
            "« Autre mode de vote »."
        )
    if not (against or abstentions):
        return counting.adopt_unanimously(ballot=ballot, user=user)
    remaining, *other_boxes = counting.count_remaining_electors(ballot)
    if other_boxes:
        raise BusinessRuleError(
            "Les membres n’ont pas tous le même nombre de voix : comptez-les avec « Autre mode de vote »."
        )
    in_favour = max(remaining - against - abstentions, 0)
    tally = Tally(in_favour + against + abstentions, abstentions, 0, {FOR: in_favour, AGAINST: against})
    return counting.enter_count(ballot=ballot, tallies=[tally], user=user)
