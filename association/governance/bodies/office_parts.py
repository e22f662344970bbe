"""The periods of an office during which its holder sat on the board for one organisation."""

from collections.abc import Iterable, Iterator
from copy import copy
from datetime import date
from itertools import pairwise

from association.governance.models import Body, Mandate


def split_office(mandate: Mandate, held: Iterable[Mandate]) -> Iterator[Mandate]:
    """Yield a mandate or, for an office, a copy for each organisation that its holder sat for in turn.

    Args:
        mandate: A row with `represented_id`, which the last part keeps.
        held: Mandates by start date, among which are those of the holder on the board.
    """
    if mandate.seat.body.is_executive:
        seats = [
            row
            for row in held
            if row.person_id == mandate.person_id and row.seat.body.kind == Body.Kind.BOARD
        ]
        for former, following in pairwise(seats):
            has_moved = former.organisation_id not in (None, following.organisation_id)
            if has_moved and mandate.start_on < following.start_on < (mandate.end_on or date.max):
                part, mandate = copy(mandate), copy(mandate)
                part.end_on = mandate.start_on = following.start_on
                part.end_reason = Mandate.EndReason.MOVED
                part.represented_id = former.organisation_id
                part.board_mandate = former  # type: ignore[attr-defined]
                yield part
    yield mandate
