"""What a list needs in order to ask which people or organisations have some rows."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date, datetime, time, timedelta
from typing import TYPE_CHECKING, Any

from dateutil.relativedelta import relativedelta
from django.db.models import BigIntegerField, DateTimeField, F, Q, QuerySet
from django.db.models.functions import Coalesce
from django.utils import timezone

from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

PERSON = "people.Person"
ORGANISATION = "organisations.Organisation"
#: Whoever sends newsletters may address the holders of a seat and the people who attended a course.
SEND_NEWSLETTERS = "sending.add_campaign"


class QuestionError(BusinessRuleError):
    """A question that cannot be answered, and so matches nobody. The message says why."""


@dataclass(frozen=True)
class Asking:
    """Who asks a question, of which model, and as of which day.

    Attributes:
        is_workplace: Whether organisations are reached from their people. A site then has what its legal
            entity has, such as a membership.
    """

    model: Any
    user: User
    day: date = field(default_factory=today)
    is_workplace: bool = False

    @property
    def is_person(self) -> bool:
        return self.model._meta.label == PERSON

    @property
    def is_today(self) -> bool:
        return self.day == today()

    @property
    def on(self) -> date | None:
        """The day, for the querysets to which None means today."""
        return None if self.is_today else self.day


@dataclass(frozen=True)
class Period:
    """When a row must hold: now, in the last months, or between two days, both included. Empty means ever."""

    is_now: bool = False
    months: int | None = None
    first_day: date | None = None
    last_day: date | None = None

    def get_bounds(self, day: date) -> tuple[date | None, date]:
        """Return the first day, if there is one, and the last day, for a question that is asked on `day`.

        Raises:
            QuestionError: The period has no last day, and begins after `day`.
        """
        if self.is_now:
            return day, day
        if self.months:
            return day - relativedelta(months=self.months), day
        if self.first_day and not self.last_day and self.first_day > day:
            raise QuestionError(
                f"Une période commence après le {french_date(day)} : indiquez son dernier jour."
            )
        return self.first_day, self.last_day or day


EVER = Period()
NOW = Period(is_now=True)


@dataclass(frozen=True)
class Link:
    """Some rows, and the lookup that leads from each to the primary key of a record of the list.

    Attributes:
        other_path: The lookup of the organisation if the list is of people, and the reverse.
    """

    rows: QuerySet[Any]
    path: str
    other_path: str = ""

    def select_keys(self) -> QuerySet[Any]:
        """Return the subquery of the records' keys. A row without a record gives 0.

        NULL would make NOT IN match nothing. Filtering it out, or DISTINCT on the bare column, makes SQLite
        read the whole table in the order of that column's index.
        """
        rows = self.rows.annotate(record_key=Coalesce(self.path, 0, output_field=BigIntegerField()))
        return rows.order_by().values("record_key").distinct()


def build_days_filter(rows: QuerySet[Any], path: str, first_day: date | None, last_day: date | None) -> Q:
    """Return the filter for the rows whose date, or local time, is between two optional days, included."""
    is_time = isinstance(
        rows.annotate(moment=F(path)).query.annotations["moment"].output_field, DateTimeField
    )
    bounds = {"gte": first_day, "lt": last_day and last_day + timedelta(days=1)}
    return Q(
        *(
            (f"{path}__{lookup}", timezone.make_aware(datetime.combine(day, time.min)) if is_time else day)
            for lookup, day in bounds.items()
            if day
        )
    )
