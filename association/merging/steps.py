"""The steps of a merge: what happens to each row that refers to the records."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from typing import Any, Self

from django.core.exceptions import ImproperlyConfigured
from django.db.models import DecimalField, Model

from association.merging import rules
from association.merging.services.columns import get_columns

#: The names of the columns that say where a row stands. Like amounts, only the row's own service writes them.
STATE_COLUMN_PATTERN = re.compile(
    r"state|status|is_active|active_from|published|(cancelled|ended|left|removed|revoked|withdrawn)_(at|on)"
)
END_COLUMNS = ("end_on", "end_reason")


def check_writes_no_state(row: Model, changes: dict, joins_periods: bool) -> None:
    """Raise ImproperlyConfigured if a step would write a state, an end or an amount without its service."""
    for column in get_columns(type(row), changes):
        is_end = column.name in END_COLUMNS and not joins_periods
        if is_end or isinstance(column, DecimalField) or STATE_COLUMN_PATTERN.fullmatch(column.name):
            raise ImproperlyConfigured(f"A merge must not write {column}: use a ServiceStep.")


@dataclass
class MoveStep:
    """A step that points rows at the survivor. See ChangeStep for the other attributes."""

    rows: list
    changes: dict = field(default_factory=dict)
    joins_periods: bool = False

    def __post_init__(self) -> None:
        for row in self.rows[:1]:
            check_writes_no_state(row, self.changes, self.joins_periods)


@dataclass
class ChangeStep:
    """A step that changes the values of a row, whichever record it belongs to.

    Attributes:
        changes: {column: value}. A state, an end or an amount is refused.
        watched: The columns whose later change blocks an undo. None means all of them.
        joins_periods: Whether the dates only share out, without overlap, the days that the two records held.
    """

    row: Model
    changes: dict
    watched: tuple[str, ...] | None = None
    joins_periods: bool = False

    def __post_init__(self) -> None:
        check_writes_no_state(self.row, self.changes, self.joins_periods)

    @classmethod
    def only(cls, row: Model, **changes: object) -> Self:
        """Build a ChangeStep that watches only the changed columns, so other edits do not block an undo."""
        return cls(row, changes, watched=tuple(changes))


@dataclass
class DropStep:
    """A step that deletes a redundant row. An undo restores it.

    Attributes:
        into: The row that replaces it, for personal links that point to the deleted one
            (cms.core.merged_records).
        covered_by: The rows that make it redundant. A later change to one of them blocks an undo, which could
            otherwise bring back a term of office that was ended meanwhile.
    """

    row: Model
    into: Model | None = None
    covered_by: tuple = ()


@dataclass
class AddStep:
    """A step that inserts a row. An undo deletes it."""

    row: Model


@dataclass(frozen=True)
class ServiceResult:
    """What an undo must know of a ServiceStep. It is stored in the journal, so it names nobody.

    Attributes:
        undo_data: JSON for the `undo_service` of the relation.
        undo_refusal: If something was issued, the French sentences that say so and name the correcting step.
    """

    undo_data: Any = None
    undo_refusal: str = ""


@dataclass
class ServiceStep:
    """A step that calls a service of the row's own app, with its money, documents and e-mails.

    These steps come first. The plan is then computed again, so that what they issued moves too, and must no
    longer ask for them.

    Attributes:
        label: What happens to the row, in a few French words.
        apply: apply(user) calls the service. If it returns a ServiceResult, an undo follows it. Otherwise an
            undo puts back the columns of the row.
        notice: The French sentences to read first. The merge is refused if they have changed since.
        told: The people, organisations and addresses that the service writes to.
        credited_invoice: The invoice for which it issues a credit note. The merge then cannot be undone.
        is_last: Call the service once the rows have moved instead.
    """

    row: Model
    label: str
    apply: Callable[[Any], object]
    notice: str = ""
    told: Sequence[Model | str | None] = ()
    credited_invoice: Model | None = None
    is_last: bool = False


@dataclass
class ConflictNotice:
    """A French notice that tells the user how two conflicting rows are resolved."""

    message: str


@dataclass
class MergeObstacle:
    """A French message that tells the user why the merge is not possible."""

    message: str


@dataclass(frozen=True)
class MergeSides:
    """The input of a relation's plan: the two records, and each one's rows in that table.

    Attributes:
        compared: {field code: FieldComparison}, which says whose value is taken for each field.
    """

    survivor: Model
    absorbed: Model
    survivor_rows: list
    absorbed_rows: list
    compared: dict


def move_all_rows(sides: MergeSides) -> list[MoveStep]:
    """Point every row of the absorbed record at the surviving record. This is the default plan."""
    return [MoveStep(sides.absorbed_rows)] if sides.absorbed_rows else []


def drop_duplicates(
    key: Callable[[Model], object], message: Callable[[Model], str] | None = None
) -> Callable[[MergeSides], list]:
    """Return a plan that deletes the rows whose key is already taken, and moves the others.

    Args:
        key: Returns the uniqueness key of a row.
        message: Returns the notice for a deleted row. If None, no notice is shown.
    """

    def plan(sides):
        taken = {key(row): row for row in sides.survivor_rows}
        moved = []
        steps = []
        for row in sides.absorbed_rows:
            if key(row) in taken:
                steps.append(DropStep(row, into=taken[key(row)]))
                if message:
                    steps.append(ConflictNotice(message(row)))
            else:
                taken[key(row)] = row
                moved.append(row)
        if moved:
            steps.append(MoveStep(moved))
        return steps

    return plan


@dataclass
class MergedPeriods:
    """A period row that survives the merge, with its changes and the rows that it replaces."""

    row: Model
    changes: dict
    dropped: list

    def value(self, name: str) -> object:
        """Return the value of a column after the merge."""
        return self.changes.get(name, getattr(self.row, name))


def merge_periods(
    sides: MergeSides, key: Callable[[Model], object], fill: Iterable[str] = ()
) -> list[MergedPeriods]:
    """Merge the overlapping periods of the two records, and return every surviving row.

    Overlapping rows with the same key become one, from the earliest start to the latest end, if they come
    from both records. Overlaps within a single record are left unchanged.

    Args:
        fill: The columns to copy from a deleted row when they are empty in the surviving one.
    """
    by_key: dict[object, list] = {}
    for row in [*sides.survivor_rows, *sides.absorbed_rows]:
        by_key.setdefault(key(row), []).append(row)
    merged = []
    survivor_ids = {row.pk for row in sides.survivor_rows}
    for rows in by_key.values():
        for group in rules.group_overlapping_periods([(row.start_on, row.end_on) for row in rows]):
            overlapping = [rows[position] for position in group]
            survivor_side = [row for row in overlapping if row.pk in survivor_ids]
            if len(survivor_side) in (0, len(overlapping)):
                merged += [MergedPeriods(row, {}, []) for row in overlapping]
                continue
            kept = survivor_side[0]
            others = [row for row in overlapping if row is not kept]
            merged.append(_combine_periods(kept, others, fill))
    return merged


def _combine_periods(row: Model, others: list[Model], fill: Iterable[str]) -> MergedPeriods:
    start_on, end_on = rules.get_covering_period(
        [(period.start_on, period.end_on) for period in (row, *others)]
    )
    new_values = {"start_on": start_on, "end_on": end_on}
    for name in fill:
        other_values = (getattr(other, name) for other in others)
        new_values[name] = getattr(row, name) or next(filter(None, other_values), None)
    changes = {
        name: value
        for name, value in new_values.items()
        if value != getattr(row, name) and (value is not None or name == "end_on")
    }
    return MergedPeriods(row, changes, others)


def get_period_steps(
    sides: MergeSides, merged_periods: list[MergedPeriods]
) -> list[DropStep | ChangeStep | MoveStep]:
    """Return the steps that apply merged periods. Deletions come first, to violate no constraint."""
    survivor_ids = {row.pk for row in sides.survivor_rows}
    drops = [DropStep(row, into=period.row) for period in merged_periods for row in period.dropped]
    changed = [
        ChangeStep(period.row, period.changes, joins_periods=True)
        for period in merged_periods
        if period.changes and period.row.pk in survivor_ids
    ]
    unchanged_rows = [
        period.row for period in merged_periods if period.row.pk not in survivor_ids and not period.changes
    ]
    moves = [
        MoveStep([period.row], period.changes, joins_periods=True)
        for period in merged_periods
        if period.row.pk not in survivor_ids and period.changes
    ]
    if unchanged_rows:
        moves.insert(0, MoveStep(unchanged_rows))
    return [*drops, *changed, *moves]
