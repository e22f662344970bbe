"""The events in the life of a person or an organisation, and the base class of what one does to a row.

An involvement names its outcomes for each event (registry.py), and `association.life_events` applies them.
Being a duplicate is not among these events: `merging.py` says what follows a merge.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import TYPE_CHECKING, Any

from django.db.models import Model, QuerySet, TextChoices

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


class EventKind(TextChoices):
    EMPLOYER = "employer", "Changement d’employeur"
    FUNCTION = "function", "Changement de fonction"
    NAME = "name", "Changement de nom"
    EMAIL = "email", "Changement d’adresse e-mail"
    POST_END = "post_end", "Fin d’un poste"
    RETIREMENT = "retirement", "Retraite ou départ de la profession"
    DEATH = "death", "Décès"
    DIRECTOR = "director", "Changement de direction"
    RENAMING = "renaming", "Nouveau nom"
    COLLEGE = "college", "Changement de collège"
    LEAVING = "leaving", "Fin d’adhésion"
    ABSORPTION = "absorption", "Absorption par une autre organisation"


#: The events by which a person stops working somewhere.
MOVES = frozenset({EventKind.EMPLOYER, EventKind.POST_END})
#: The events by which a person stops taking part in the network.
DEPARTURES = frozenset({EventKind.RETIREMENT, EventKind.DEATH})
PERSON_EVENTS = MOVES | DEPARTURES | {EventKind.FUNCTION, EventKind.NAME, EventKind.EMAIL}
ORGANISATION_EVENTS = frozenset(EventKind) - PERSON_EVENTS
ALL_EVENTS = PERSON_EVENTS | ORGANISATION_EVENTS


@dataclass(frozen=True)
class Change:
    """What an event means for one record. A new director is a change for three of them.

    Attributes:
        record: The person or the organisation.
        on: The first day of the new situation, which is the exclusive end of what ends.
        left_ids: In a move, the organisations where the person no longer works, with their sites.
        new_organisation: The new employer, or the organisation that absorbs the record.
        successor: The person to whom a row passes.
        details: What only this kind of event needs, such as the new name. It is stored as JSON.
    """

    kind: EventKind
    record: Any
    on: date
    left_ids: frozenset[int] = frozenset()
    new_organisation: Any = None
    successor: Any = None
    details: Mapping[str, Any] = field(default_factory=dict)


@dataclass(frozen=True)
class Undoing:
    """An applied outcome that is being taken back.

    Attributes:
        row: The row as it is now, or None if it was deleted.
        result: What `Outcome.apply()` returned.
        restore_rows: A function that puts the watched rows back as they were. It returns those that it wrote,
            or raises BusinessRuleError if one has changed since. It takes the `explain` of the journal.
    """

    row: Any
    change: Change
    result: Any
    user: User | None
    restore_rows: Callable[..., list[Any]]


class Outcome[Row: Model]:
    """One thing that an event can do to a row, through the services of the row's own app.

    Attributes:
        code: Its name among the outcomes of one event. It is stored, so it never changes.
        label: What happens to the row, in French, such as « Prend fin ».
        permission: The permission needed to choose it. A user who may not choose the usual outcome leaves the
            row to a colleague, as a task. What must happen at once, whoever enters the event, needs none.
        needs_successor: Whether the row passes to somebody, who is then `Change.successor`.
        is_dated: Whether it writes the date of the event into the rows. It is then applied as soon as a
            future event is entered. Any other outcome waits for the day.
        needs_confirmation: Whether it becomes a task when nobody on the staff has read the consequences of
            the event, as in Mon espace or an import. What only keeps a row, or is the event itself, does not.
        stage: Outcomes are applied from the lowest stage to the highest.
        unwatched: The columns whose later change does not prevent an undo.
    """

    code: str
    label: str
    permission = ""
    needs_successor = False
    is_dated = False
    needs_confirmation = True
    stage = 50
    unwatched: tuple[str, ...] = ()

    def is_possible(self, row: Row, change: Change) -> bool:
        """Return whether the outcome is offered. A row that has none is left as it is."""
        return True

    def applies_at_once(self, row: Row, change: Change) -> bool:
        """Return `is_dated`, unless it depends on the row whether a future event waits for its day."""
        return self.is_dated

    def spares_later_row(self, row: Row, change: Change) -> bool:
        """Return whether a planned event, on its day, leaves alone a row added after its entry."""
        return False

    def get_label(self, row: Row, change: Change) -> str:
        return self.label

    def get_details(self, row: Row, change: Change) -> list[str]:
        """Return the French sentences to read before confirming, such as a refund or a vacancy."""
        return []

    def get_told(self, row: Row, change: Change) -> Iterable[Model | str | None]:
        """Return each person, organisation or bare address that `apply()` would write to."""
        return []

    def get_watched_rows(self, row: Row, change: Change) -> list[QuerySet]:
        """Return the rows that `apply()` may change, delete or add, parents first. An undo restores them."""
        return [type(row)._base_manager.filter(pk=row.pk)]

    def apply(self, row: Row, change: Change, user: User | None) -> Any:
        """Call the service. Return what `undo()` needs beside the watched rows, as JSON without any name.

        Raises:
            BusinessRuleError: The service refuses. Nothing of the event is then applied.
        """

    def check_undo(self, undoing: Undoing) -> None:
        """Raise BusinessRuleError, naming the correcting step, if something was issued from the outcome."""

    def undo(self, undoing: Undoing) -> None:
        """Take the outcome back. Whoever it wrote to gets a correction, unless this writes to them again."""
        undoing.restore_rows()
