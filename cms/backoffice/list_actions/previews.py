"""What a list action would do, as its confirmation page shows it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from hashlib import sha256

from cms.backoffice.display import link_to_record
from cms.backoffice.list_actions.registry import Target

#: How many names a preview shows of those that it keeps, and of those that it leaves out.
MAX_SHOWN_LINES = 200


@dataclass(frozen=True)
class Line:
    """What will happen, or what happened, to one record. Its name may be a link."""

    name: str
    text: str
    is_left_out: bool = False


@dataclass(frozen=True)
class Preview:
    """The targets of an action, split into those that it acts on and those that it leaves out."""

    targets: Sequence[Target]

    @cached_property
    def accepted(self) -> list[Target]:
        return [target for target in self.targets if not target.refusal]

    @cached_property
    def left_out(self) -> list[Target]:
        return [target for target in self.targets if target.refusal]

    @cached_property
    def digest(self) -> str:
        """A hash of whom the action acts on, by which a confirmation knows that the list has not changed."""
        keys = sorted((target.record.pk, target.get_key()) for target in self.accepted)
        return sha256(repr(keys).encode()).hexdigest()

    @cached_property
    def accepted_lines(self) -> list[Line]:
        return [
            Line(link_to_record(target.record), target.note) for target in self.accepted[:MAX_SHOWN_LINES]
        ]

    @cached_property
    def left_out_lines(self) -> list[Line]:
        shown = self.left_out[:MAX_SHOWN_LINES]
        return [Line(link_to_record(target.record), target.refusal, is_left_out=True) for target in shown]
