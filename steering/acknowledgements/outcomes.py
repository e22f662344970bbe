"""What a departure does to a text that the person was asked to read."""

from __future__ import annotations

from typing import TYPE_CHECKING

from association.involvements.events import Change, Outcome
from steering.acknowledgements.services import withdraw_request
from steering.models import Acknowledgement

if TYPE_CHECKING:
    from association.people.models import User


class WithdrawAcknowledgement(Outcome[Acknowledgement]):
    code = "end"
    label = "N’est plus demandée"

    def apply(self, row: Acknowledgement, change: Change, user: User | None) -> None:
        withdraw_request(acknowledgement=row, user=user)
