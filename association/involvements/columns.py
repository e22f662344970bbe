"""The columns that an involvement gives to the lists. Each sums up the rows that its condition finds.

columns = (LastDate("Dernier prêt"), Names("Matériel prêté", "equipment__name"))
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field
from datetime import date, datetime
from decimal import Decimal
from typing import TYPE_CHECKING, Any, ClassVar

from django.db.models import F, Max, QuerySet, Sum
from django.db.models.expressions import Combinable
from django.utils import timezone

from association.involvements.asking import EVER, NOW, Asking, Period
from cms.core.cleaners import fold_text
from cms.core.french import round_to_cents

if TYPE_CHECKING:
    from association.involvements.criterion import Criterion

#: What follows a heading in the list of another day, if the column only knows today.
TODAY_SUFFIX = " (aujourd’hui)"


@dataclass(frozen=True)
class Summary:
    """The base class of the columns.

    Attributes:
        heading: Its French name. Saved lists know a column by the slug of these words.
        path: The lookup of what it reads on a row.
        where: The values of some qualifiers that a row must have, as in a condition.
        only: PERSON or ORGANISATION, if the other list does not have the column.
    """

    heading: str
    path: str = ""
    _: KW_ONLY
    where: Mapping[str, Sequence[str]] = field(default_factory=dict)
    only: str = ""
    period: ClassVar[Period] = NOW

    def select(self, keys: QuerySet[Any], criterion: Criterion, asking: Asking) -> QuerySet[Any]:
        """Annotate `cell_value` on the rows, of which `keys` selects only the records."""
        return keys.annotate(cell_value=F(self.path)).distinct()

    def combine(self, values: list[Any]) -> object:
        """Return the cell of a record, given the values of its rows and of those of its sites."""
        raise NotImplementedError


@dataclass(frozen=True)
class LastDate(Summary):
    """The day of the latest row. By default, it reads the `start` of the involvement."""

    period = EVER

    def select(self, keys: QuerySet[Any], criterion: Any, asking: Asking) -> QuerySet[Any]:
        return keys.annotate(cell_value=Max(self.path or criterion.start))

    def combine(self, values: list[Any]) -> date | None:
        latest = max(values, default=None)
        return timezone.localdate(latest) if isinstance(latest, datetime) else latest


@dataclass(frozen=True)
class Names(Summary):
    """The distinct texts of the current rows, in alphabetical order."""

    def combine(self, values: list[Any]) -> str:
        return ", ".join(sorted(set(values), key=fold_text))


@dataclass(frozen=True)
class Number(Summary):
    """The number of distinct values among the current rows."""

    def combine(self, values: list[Any]) -> int:
        return len(set(values))


@dataclass(frozen=True)
class Total(Summary):
    """The sum of an amount over the current rows, in euros. Only one link may lead from a row to a record.

    Attributes:
        build_amount: Returns the amount of a row, if no field holds it.
    """

    build_amount: Callable[[Asking], Combinable] | None = field(default=None, kw_only=True)

    def select(self, keys: QuerySet[Any], criterion: Criterion, asking: Asking) -> QuerySet[Any]:
        return keys.annotate(cell_value=Sum(self.build_amount(asking) if self.build_amount else self.path))

    def combine(self, values: list[Any]) -> Decimal | None:
        return round_to_cents(sum(values, Decimal(0))) or None
