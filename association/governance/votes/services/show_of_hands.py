"""Services that record a whole show of hands in one step."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Sequence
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


def get_fingerprint(resolutions: Iterable[Resolution]) -> str:
    """Return a digest of what a screen puts to the vote: the texts, and who stands in the elections."""
    content = []
    for resolution in resolutions:
        candidates = [candidate.pk for candidate in resolution.candidates.all() if not candidate.withdrawn]
        content.append((resolution.pk, resolution.text, candidates))
    return hashlib.sha256(repr(sorted(content)).encode()).hexdigest()[:12]


@transaction.atomic
def record_unanimous_vote(
    *, resolutions: Sequence[Resolution], fingerprint: str, user: User | None = None
) -> list[Ballot]:
    """Take up the item of a text or of unopposed elections, and count every hand in favour.

    Votes by correspondence count as they were cast, so the result may not be unanimous.

    Args:
        fingerprint: What `get_fingerprint()` returned for the screen on which the user acts.

    Raises:
        BusinessRuleError: The vote has taken place, the screen was out of date, candidates compete for a
            seat, or `open_ballot()` refuses. Nothing is recorded then.
    """
    start_agenda_item(item=resolutions[0].item, user=user)
    current = Resolution.objects.filter(pk__in=[resolution.pk for resolution in resolutions])
    if Ballot.objects.valid().filter(resolution__in=current).exists():
        raise BusinessRuleError("Ce vote est déjà ouvert ou enregistré : rien n’a été ajouté.")
    if get_fingerprint(current.prefetch_related("candidates")) != fingerprint:
        raise BusinessRuleError("Le texte ou les candidatures viennent de changer : relisez avant de voter.")
    closed = []
    for resolution in resolutions:
        ballot = ballots.open_ballot(resolution=resolution, user=user)
        if resolution.is_election:
            closed.append(_elect_every_candidate(ballot, user))
        else:
            closed.append(counting.adopt_unanimously(ballot=ballot, user=user))
    return closed


def _elect_every_candidate(ballot: Ballot, user: User | None) -> Ballot:
    if len(ballot.options) > ballot.max_choices:
        raise BusinessRuleError("Il y a plus de candidats que de sièges : cliquez sur « Mettre aux voix ».")
    tallies = [
        Tally(ballots=number, votes=dict.fromkeys(ballot.options, number))
        for number in counting.count_remaining_electors(ballot)
    ]
    return counting.enter_count(ballot=ballot, tallies=tallies, user=user)
