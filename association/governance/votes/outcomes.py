"""What the events of life do to a candidacy, and to a decision that somebody is to carry out."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from association.governance.bodies.outcomes import can_move, get_new_member, is_called_into_question
from association.governance.models import Candidate, Resolution
from association.governance.votes.services import resolutions
from association.involvements.events import (
    DEPARTURES,
    MOVES,
    PERSON_EVENTS,
    Change,
    EventKind,
    Outcome,
    Undoing,
)
from association.involvements.outcomes import EmptyField, PassField
from cms.core.errors import BusinessRuleError, get_refusal

CHANGE_DECISIONS = "governance.change_resolution"


class CandidacyOutcome(Outcome[Candidate]):
    """The base class of the outcomes of a candidacy. During a ballot, only the console changes anything."""

    def __init__(self, permission: str = "") -> None:
        self.permission = permission

    def is_deputy(self, row: Candidate, change: Change) -> bool:
        return change.kind in PERSON_EVENTS and row.person_id != change.record.pk

    def is_possible(self, row: Candidate, change: Change) -> bool:
        if (
            get_refusal(resolutions.check_takes_candidates, row.resolution)
            or not row.resolution.seats.exists()
        ):
            return False
        college_id = resolutions.get_wanted_seat(row).college_id
        return is_called_into_question(change, row.organisation_id, college_id)

    def check_undo(self, undoing: Undoing) -> None:
        if undoing.row and get_refusal(resolutions.check_not_voted_on, undoing.row.resolution):
            raise BusinessRuleError(
                "Le vote a commencé ou la séance est terminée : enregistrez de nouveau cette candidature, à "
                "cette élection si elle est encore ouverte, ou à la prochaine."
            )


class MoveCandidacy(CandidacyOutcome):
    code = "move"
    label = "La candidature est maintenue"

    def is_possible(self, row: Candidate, change: Change) -> bool:
        if self.is_deputy(row, change) or get_refusal(resolutions.check_not_voted_on, row.resolution):
            return False
        day = row.resolution.item.meeting.day
        return super().is_possible(row, change) and can_move(resolutions.get_wanted_seat(row), change, day)

    def get_label(self, row: Candidate, change: Change) -> str:
        member = get_new_member(change)
        return f"{self.label}, pour « {member} »" if member else f"{self.label}, à titre personnel"

    def apply(self, row: Candidate, change: Change, user: Any) -> None:
        resolutions.change_candidacy(
            candidate=row, organisation=get_new_member(change), deputy=row.deputy, user=user
        )


class WithdrawCandidacy(CandidacyOutcome):
    code = "end"
    label = "La candidature est retirée"

    def is_possible(self, row: Candidate, change: Change) -> bool:
        return not self.is_deputy(row, change) and super().is_possible(row, change)

    def get_told(self, row: Candidate, change: Change) -> list[Any]:
        is_convened = row.resolution.item.meeting.participants.exclude(invited_at=None).exists()
        return [row.person] if is_convened and change.kind not in DEPARTURES else []

    def apply(self, row: Candidate, change: Change, user: Any) -> None:
        resolutions.withdraw_candidate(candidate=row, notify=change.kind not in DEPARTURES, user=user)


class DropDeputy(CandidacyOutcome):
    code = "drop_deputy"
    label = "La candidature continue sans cette suppléance"

    def is_possible(self, row: Candidate, change: Change) -> bool:
        if get_refusal(resolutions.check_not_voted_on, row.resolution):
            return False
        return self.is_deputy(row, change) and super().is_possible(row, change)

    def apply(self, row: Candidate, change: Change, user: Any) -> None:
        resolutions.change_candidacy(candidate=row, organisation=row.organisation, deputy=None, user=user)


class ThroughFollowUp:
    def write(self, row: Resolution, value: Any, user: Any) -> None:
        resolutions.assign_follow_up(resolution=row, owner=value, due_on=row.due_on, user=user)


class PassDecision(ThroughFollowUp, PassField):
    pass


class ReleaseDecision(ThroughFollowUp, EmptyField):
    label = "Reste à exécuter, sans responsable"


_MOVE_OR_WITHDRAW = (MoveCandidacy(CHANGE_DECISIONS), WithdrawCandidacy(CHANGE_DECISIONS))
CANDIDACY_OUTCOMES: dict[EventKind, Sequence[Outcome]] = {
    **dict.fromkeys(MOVES, (*_MOVE_OR_WITHDRAW, DropDeputy(CHANGE_DECISIONS))),
    **dict.fromkeys(DEPARTURES, (WithdrawCandidacy(), DropDeputy())),
    EventKind.COLLEGE: (WithdrawCandidacy(CHANGE_DECISIONS),),
    EventKind.LEAVING: (WithdrawCandidacy(),),
    EventKind.ABSORPTION: _MOVE_OR_WITHDRAW,
}
