"""Pure rules for the yearly confirmation of members’ data."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass

from django.db.models import TextChoices


class ConfirmationProgress(TextChoices):
    """The status of one organisation's answer in a confirmation campaign."""

    SILENT = "silent", "Sans réponse"
    EXACT = "exact", "Tout est exact"
    TO_REVIEW = "to_review", "Corrections à examiner"
    REVIEWED = "reviewed", "Corrections examinées"


# The comparison of a change proposal with the current values, field by field.


@dataclass(frozen=True)
class ProposedChange:
    """The proposed change to one field.

    Attributes:
        old: The value when the change was proposed.
        new: The proposed value.
        now: The current value.
    """

    field: str
    old: object
    new: object
    now: object

    @property
    def is_done(self) -> bool:
        """Whether the field already has the proposed value."""
        return self.now == self.new

    @property
    def is_conflict(self) -> bool:
        """Whether the field was given another value since, which accepting the change would overwrite."""
        return self.now != self.old and not self.is_done


def build_proposed_changes(
    values: Mapping[str, Sequence], current_values: Mapping[str, object]
) -> list[ProposedChange]:
    """Return the changes of a proposal, in the order of `current_values`.

    Args:
        values: The stored proposal, as {field name: [old value, new value]}.
    """
    return [
        ProposedChange(field, old=values[field][0], new=values[field][1], now=present)
        for field, present in current_values.items()
        if field in values
    ]


def diff_values(present: Mapping[str, object], wanted: Mapping[str, object]) -> dict[str, list]:
    """Return {field name: [present value, wanted value]} for the fields that differ."""
    return {field: [present[field], value] for field, value in wanted.items() if present[field] != value}


def get_changes_to_apply(proposed: Iterable[ProposedChange], accepted: Collection[str]) -> dict[str, list]:
    """Return {field name: [current value, new value]} for the accepted fields that are not yet applied."""
    return {
        line.field: [line.now, line.new] for line in proposed if line.field in accepted and not line.is_done
    }


def hash_proposed_changes(proposed: Iterable[ProposedChange]) -> str:
    """Return a hash of the old, proposed and current values, to detect a change during a review."""
    rows = sorted([line.field, line.old, line.new, line.now] for line in proposed)
    text = json.dumps(rows, ensure_ascii=False, sort_keys=True)
    return hashlib.sha256(text.encode()).hexdigest()[:32]
