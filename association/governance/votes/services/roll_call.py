"""Roll-call votes: members are called by name, and their answers are recorded alongside phone votes."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import BigIntegerField, QuerySet
from django.db.models.functions import Coalesce

from association.governance.meetings.services.meeting_state import log_meeting_action
from association.governance.meetings.services.participants import get_present_participant_ids
from association.governance.models import Ballot, Elector
from association.governance.votes.services.ballots import close_phone_voting, lock_ballot
from association.governance.votes.services.counting import close_without_manual_count
from association.governance.votes.services.roll_call_answers import (
    ROLL_CALL_ANSWERS,
    get_elector_answer,
    notify_recorded_answer,
)
from association.governance.votes.services.voting import select_caster_presence
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.people.models import User


def get_phone_voters(ballot: Ballot) -> QuerySet[Elector]:
    """Return the electors who voted by phone. Nobody else may change their vote."""
    return ballot.electors.filter(ballot__by_phone=True, voted=True, by_roll_call=False)


def get_electors_to_call(ballot: Ballot) -> QuerySet[Elector]:
    """Return the electors who have not answered yet and are present or represented by somebody present."""
    return ballot.electors.filter(voted=False, has_declined=False, caster__in=get_present_participant_ids())


def get_departed_electors(ballot: Ballot) -> QuerySet[Elector]:
    """Return the electors who have not voted and whose caster (they or their proxy holder) has left."""
    return ballot.electors.filter(voted=False).exclude(caster__in=get_present_participant_ids())


@transaction.atomic
def record_roll_call_answer(
    *, ballot: Ballot, answer: str, elector: int | None = None, user: User | None = None
) -> int:
    """Record a roll-call answer, replacing any earlier one, and return the number of electors updated.

    Electors who may not hear the call are notified by e-mail: see _get_electors_to_notify().

    Args:
        answer: A key of ROLL_CALL_ANSWERS.
        elector: The ID of an Elector. None applies the answer to all of get_electors_to_call().

    Raises:
        BusinessRuleError: The ballot is not a roll-call vote in progress, no elector matches, or the elector
            voted by phone or left the room without voting.
    """
    locked_ballot = lock_ballot(ballot)
    if not locked_ballot.by_name or not locked_ballot.running:
        raise BusinessRuleError("Aucun appel nominal n’est en cours pour ce vote : rien n’a été enregistré.")
    electors = locked_ballot.electors.filter(pk=elector) if elector else get_electors_to_call(locked_ballot)
    if elector and get_phone_voters(locked_ballot).filter(pk=elector).exists():
        raise BusinessRuleError("Ce membre a voté depuis son téléphone : lui seul peut changer son vote.")
    if elector and get_departed_electors(locked_ballot).filter(pk=elector).exists():
        raise BusinessRuleError("Ce membre a quitté la salle : enregistrez d’abord son retour.")
    choice = ROLL_CALL_ANSWERS[answer]
    data = {"ballot": locked_ballot.pk, "elector": elector, "choice": answer}
    if replaced := electors.filter(voted=True).first():
        data["instead_of"] = get_elector_answer(replaced)
    changed = _get_electors_to_notify(locked_ballot, electors, answer)
    presence = Coalesce(select_caster_presence(), "presence", output_field=BigIntegerField())
    if locked_ballot.corrections:  # A recount corrects what was said then, whoever sits now.
        presence = Coalesce("presence", select_caster_presence(), output_field=BigIntegerField())
    updated_count = electors.update(
        voted=choice is not None,
        has_declined=choice is None,
        choice=choice,
        by_roll_call=True,
        presence=presence,
    )
    if not updated_count:
        raise BusinessRuleError("Tous les membres ont déjà été appelés.")
    entry = log_meeting_action(locked_ballot.resolution.item.meeting, "governance.call_name", user, data=data)
    for changed_elector in changed:
        notify_recorded_answer(locked_ballot, changed_elector, answer, f"called{entry.pk}", corrected=True)
    return updated_count


def _get_electors_to_notify(ballot: Ballot, electors: QuerySet[Elector], answer: str) -> list[Elector]:
    """Return the electors whose answer changes and who may not hear of it.

    These are the electors who left the room or, during a recount, all of them.
    """
    if not ballot.corrections:
        electors = electors.exclude(caster__in=get_present_participant_ids())
    return [
        elector
        for elector in electors.select_related("participant", "caster")
        if get_elector_answer(elector) != answer
    ]


@transaction.atomic
def end_roll_call(*, ballot: Ballot, user: User | None = None) -> Ballot:
    """Close a roll-call vote, including phone voting. Electors who did not answer take no part in it.

    Raises:
        BusinessRuleError: The ballot is not a roll-call vote. Other ballots must show who voted with a voting
            code before their result.
    """
    locked_ballot = lock_ballot(ballot)
    if not locked_ballot.by_name:
        raise BusinessRuleError("Ce vote ne se fait pas par appel nominal.")
    if locked_ballot.state == Ballot.State.OPEN:
        close_phone_voting(ballot=ballot, user=user)
    return close_without_manual_count(ballot=ballot, user=user)
