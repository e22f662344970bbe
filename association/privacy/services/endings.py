"""What an erased person still holds. It ends as in a retirement, through the services of each module."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from association.involvements.events import Change, EventKind, Outcome
from association.involvements.outcomes import Keep
from association.involvements.registry import Involvement, Sentence, get_all_involvements
from association.life_events.plans import get_held_rows, get_reading
from association.people.models import Person
from cms.core.dated import today
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.people.models import User

VACANT_LABEL = "Reste à confier à quelqu’un d’autre"


@dataclass(frozen=True)
class Ending:
    """What staff read of one held row before an erasure."""

    sentence: Sentence
    label: str
    details: list[str]
    told: list[str]


def describe_endings(person: Person, user: User) -> list[Ending]:
    """Return what an erasure would end or leave vacant. An unreadable row gives only its kind."""
    change = _get_change(person)
    reading = get_reading(change, user)
    endings = []
    for involvement, row, outcome in _iter_held_rows(change, user):
        label = outcome.get_label(row, change) if outcome else VACANT_LABEL
        readable = involvement.filter_readable(involvement.get_rows(), user).filter(pk=row.pk)
        if not (involvement.is_readable(reading) and readable.exists()):
            endings.append(Ending(Sentence(involvement.label), label, [], []))
            continue
        details = outcome.get_details(row, change) if outcome else []
        told = outcome.get_told(row, change) if outcome else []
        others = [str(party) for party in told if party not in (None, person, person.preferred_email)]
        endings.append(Ending(involvement.describe(row, reading), label, details, others))
    return endings


def end_all_held_by(person: Person, user: User | None) -> bool:
    """End all that a person holds, whatever roles and modules, and return whether there was anything.

    No event is stored, since its steps would keep their data.

    Raises:
        BusinessRuleError: A service refuses.
    """
    change = _get_change(person)
    reading = get_reading(change, user)
    work = [
        (involvement, row, outcome) for involvement, row, outcome in _iter_held_rows(change, user) if outcome
    ]
    for involvement, row, outcome in sorted(work, key=lambda entry: entry[2].stage):
        # An earlier outcome may have dealt with the row, as the end of a role does with its invitations.
        for held in get_held_rows(involvement, change, reading).filter(pk=row.pk):
            try:
                outcome.apply(held, change, user)
            except BusinessRuleError as error:
                raise BusinessRuleError(f"{involvement.label} : {error}") from None
    return bool(work)


def _get_change(person: Person) -> Change:
    return Change(EventKind.RETIREMENT, person, today())


def _iter_held_rows(change: Change, user: User | None) -> Iterator[tuple[Involvement, Any, Outcome | None]]:
    """Yield each row with the first outcome that takes it from the person, or None if it must pass on."""
    reading = get_reading(change, user)
    for involvement in get_all_involvements():
        # An address may be shared, so staff sort the rows that only bear it (erasure_choices.py).
        if involvement.person == ("email",):
            continue
        declared = [
            outcome for outcome in involvement.outcomes.get(change.kind, ()) if not isinstance(outcome, Keep)
        ]
        for row in get_held_rows(involvement, change, reading) if declared else ():
            if possible := [outcome for outcome in declared if outcome.is_possible(row, change)]:
                yield (
                    involvement,
                    row,
                    next((outcome for outcome in possible if not outcome.needs_successor), None),
                )
