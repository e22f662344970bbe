"""What an event of life does to the appointment of a sentinel."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import QuerySet

from association.correspondence.requests.outcomes import WithdrawRequest
from association.involvements.events import DEPARTURES, Change, EventKind, Outcome
from association.involvements.outcomes import Keep, check_successor
from observatory.models import Answer, Sentinel
from observatory.sentinels import services

if TYPE_CHECKING:
    from association.people.models import Person, User


def _is_affected(sentinel: Sentinel, change: Change) -> bool:
    if change.kind == EventKind.ABSORPTION:
        return bool(sentinel.organisation_id == change.record.pk)
    return change.kind in DEPARTURES or sentinel.organisation_id in change.left_ids


class EndSentinel(Outcome[Sentinel]):
    code = "end"
    label = "Prend fin, avec son lien de réponse"

    def is_possible(self, row: Sentinel, change: Change) -> bool:
        return _is_affected(row, change)

    def get_details(self, row: Sentinel, change: Change) -> list[str]:
        if row.organisation.sentinels.open().exclude(pk=row.pk).exists():
            return []
        return [f"« {row.organisation} » n’aura plus de sentinelle."]

    def apply(self, row: Sentinel, change: Change, user: User | None) -> None:
        services.end_sentinel_role(sentinel=row, on=change.on, user=user)


class ReplaceSentinel(EndSentinel):
    """The appointment ends, and another begins today."""

    permission = "observatory.add_sentinel"
    unwatched = WithdrawRequest.unwatched

    def get_details(self, row: Sentinel, change: Change) -> list[str]:
        return []

    def get_watched_rows(self, row: Sentinel, change: Change) -> list[QuerySet]:
        organisations = [row.organisation, change.new_organisation or row.organisation]
        return [
            Sentinel.objects.filter(organisation__in=organisations),
            Answer.objects.filter(organisation__in=organisations, answered_at=None),
        ]


class PassSentinel(ReplaceSentinel):
    code = "pass"
    label = "Passe à quelqu’un d’autre"
    needs_successor = True

    def get_told(self, row: Sentinel, change: Change) -> list[Person]:
        return [change.successor] if change.successor else []

    def apply(self, row: Sentinel, change: Change, user: User | None) -> None:
        check_successor(change)
        super().apply(row, change, user)
        services.appoint_sentinel(
            organisation=row.organisation, person=change.successor, role=row.role, user=user
        )


class TransferSentinel(ReplaceSentinel):
    code = "transfer"
    label = "Continue pour l’organisation qui l’absorbe"

    def is_possible(self, row: Sentinel, change: Change) -> bool:
        is_taken = any(
            other.role == row.role or other.person_id == row.person_id
            for other in change.new_organisation.sentinels.open()
        )
        return super().is_possible(row, change) and not (is_taken or row.person.departed_on)

    def get_told(self, row: Sentinel, change: Change) -> list[Person]:
        return [row.person]

    def apply(self, row: Sentinel, change: Change, user: User | None) -> None:
        super().apply(row, change, user)
        services.appoint_sentinel(
            organisation=change.new_organisation, person=row.person, role=row.role, user=user
        )


class KeepSentinel(Keep):
    permission = "observatory.change_sentinel"

    def is_possible(self, row: Sentinel, change: Change) -> bool:
        return _is_affected(row, change) and not change.details.get("close")
