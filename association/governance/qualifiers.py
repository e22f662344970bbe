"""The qualifiers of the conditions on the governing bodies."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from django.db.models import Q, QuerySet

from association.governance.models import Body, Mandate
from association.involvements.asking import Asking
from association.involvements.qualifiers import DateRange, Records
from cms.core.dated import today


def build_body_qualifier(path: str, offered: Q | None = None) -> Records:
    return Records("body", "Instance", path, lambda asking: Body.objects.all(), offered or Q())


@dataclass(frozen=True)
class TermEndRange(DateRange):
    """The last day of a mandate, whose exclusive end is at `path`.

    A term that lasts until an election has only a year, any day of which may be its last. Once that year
    is over, it is the present one.
    """

    def filter(self, rows: QuerySet[Any], values: Sequence[str], asking: Asking) -> QuerySet[Any]:
        first_day, last_day = self.parse(values)
        has_date = Q(end_on__isnull=False) & ~Q(end_reason=Mandate.EndReason.MOVED)
        has_year = Q(end_on=None, renewal_year__isnull=False)
        if first_day:
            has_date &= Q((f"{self.path}__gt", first_day))
        if first_day and first_day.year > today().year:
            has_year &= Q(renewal_year__gte=first_day.year)
        if last_day:
            has_date &= Q((f"{self.path}__lte", last_day + timedelta(days=1)))
            has_year &= Q(renewal_year__lte=last_day.year)
        if last_day and last_day < today():
            return rows.filter(has_date)
        return rows.filter(has_date | has_year)
