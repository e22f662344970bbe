"""Voting codes, with which people without an account vote by phone.

Codes are issued at check-in. Whoever issues a code has seen it and could vote with it. The names of those who
voted by code are therefore shown to everybody before the result (see `Ballot.voters_by_code`).
"""

from __future__ import annotations

import secrets
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import QuerySet

from association.governance.meetings.rules.meetings import ALLOWED_STATES, MeetingAction
from association.governance.meetings.rules.printed_codes import CODE_ALPHABET, normalize_typed_code
from association.governance.meetings.services.meeting_state import lock_meeting, log_meeting_action
from association.governance.models import Participant, VotingCode
from cms.core.errors import BusinessRuleError
from cms.core.french import elide
from cms.security.keys import make_signatures

if TYPE_CHECKING:
    from association.people.models import User


#: A guess has about one chance in 10^12, so attempts are not rate-limited. With a limit, one phone could lock
#: out a whole room that shares its IP address.
VOTING_CODE_LENGTH = 10


def valid_codes() -> QuerySet[VotingCode]:
    """Return the voting codes of the meetings that are not over."""
    return VotingCode.objects.filter(participant__meeting__state__in=ALLOWED_STATES[MeetingAction.CHECK_IN])


@transaction.atomic
def issue_code(*, participant: Participant, user: User | None = None) -> str:
    """Issue a voting code to a member who is present, and revoke their earlier codes.

    Returns:
        The code in clear text. Only its hash is stored.

    Raises:
        BusinessRuleError: The member has no vote or is not present.
    """
    meeting = lock_meeting(participant.meeting, MeetingAction.CHECK_IN)
    if not participant.has_vote:
        raise BusinessRuleError(f"{participant} ne vote pas à cette séance.")
    if not participant.presences.filter(left_at=None).exists():
        raise BusinessRuleError(f"Enregistrez d’abord l’arrivée {elide('de', participant)}.")
    participant.voting_codes.all().delete()
    code = "".join(secrets.choice(CODE_ALPHABET) for _ in range(VOTING_CODE_LENGTH))
    participant.voting_codes.create(digest=_get_code_digests(code)[0], issued_by=user)
    log_meeting_action(meeting, "governance.issue_voting_code", user, data={"participant": participant.pk})
    return code


@transaction.atomic
def redeem_code(entered_code: str, telephone: str, user: User | None = None) -> VotingCode:
    """Redeem a voting code and bind it to one phone.

    Whoever then holds the ID of the returned VotingCode can vote for its member.

    Args:
        telephone: An identifier of the browser. The same browser may enter the code again, in case the first
            response was lost.
        user: The user signed in on that browser, if any.

    Raises:
        BusinessRuleError: The code is unknown, or is in use on another phone, which may mean that somebody
            else read it first.
    """
    matches = valid_codes().filter(digest__in=_get_code_digests(normalize_typed_code(entered_code)))
    voting_code = matches.select_for_update(of=("self",)).first()
    if voting_code is None:
        raise BusinessRuleError("Ce code n’est pas valide. Vérifiez-le, ou demandez-en un autre à l’accueil.")
    telephone = make_signatures("governance.telephone", telephone)[0]
    if voting_code.used and voting_code.device_hash != telephone:
        raise BusinessRuleError(
            "Ce code a déjà été utilisé sur un autre téléphone. Signalez-le à l’accueil pour en obtenir un "
            "autre."
        )
    if not voting_code.used:
        voting_code.used = True
        voting_code.device_hash = telephone
        voting_code.save(update_fields=["used", "device_hash"])
        data = {"participant": voting_code.participant_id}
        log_meeting_action(voting_code.participant.meeting, "governance.use_voting_code", user, data=data)
    return voting_code


def _get_code_digests(code: str) -> list[str]:
    return make_signatures("governance.voting_code", code)
