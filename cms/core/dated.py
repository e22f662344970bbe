"""Rows with a validity period, which includes `start_on` and excludes `end_on`.

Wherever a function takes `on`, None means today.
"""

from datetime import date, timedelta
from typing import Protocol, Self

from django.db import models
from django.db.models import Q
from django.utils import timezone

from cms.core.errors import BusinessRuleError
from cms.core.querysets import BaseQuerySet


def today() -> date:
    return timezone.localdate()


def check_not_future(day: date, subject: str = "La date") -> None:
    """Raise BusinessRuleError if a day is after today. `subject` names the day in the French message."""
    if day > today():
        raise BusinessRuleError(f"{subject} ne peut pas être dans le futur.")


def active_on_q(on: date | None = None, start: str = "start_on", end: str = "end_on") -> Q:
    """Return the filter for rows whose period includes a day. `start` and `end` are field lookups."""
    on = on or today()
    return Q(**{f"{start}__lte": on}) & ends_after_q(on, end)


def ends_after_q(day: date, end: str = "end_on") -> Q:
    """Return the filter for rows that have not ended on a day, including those that start later."""
    return Q(**{f"{end}__isnull": True}) | Q(**{f"{end}__gt": day})


class HasEndDate(Protocol):
    @property
    def end_on(self) -> date | None: ...


def has_ended(row: HasEndDate, on: date | None = None) -> bool:
    """Return whether a period is over on a day. This is the opposite of `ends_after_q()`, for one row."""
    return row.end_on is not None and row.end_on <= (on or today())


class DatedQuerySet(BaseQuerySet):
    """A queryset for models that have `start_on` and `end_on`."""

    def active(self, on: date | None = None) -> Self:
        return self.filter(active_on_q(on))

    def open(self) -> Self:
        """Return the rows that have no end date, including those that start in the future."""
        return self.filter(end_on__isnull=True)


def get_last_day(end_on: date) -> date:
    """Return the last day included of a period, given its exclusive end."""
    return end_on - timedelta(days=1)


class ExclusiveEndMixin:
    """A mixin for a model whose period is stored with an exclusive end, which no reader must see.

    Lists, detail pages, exports and texts show `last_day`. Forms use `LastDayField` or `LastDayPanel`.
    """

    exclusive_end_field = "end_on"

    @property
    def last_day(self) -> date | None:
        """The last day of the period, which is the day before the stored end."""
        end_on = getattr(self, self.exclusive_end_field)
        return get_last_day(end_on) if end_on else None


def is_exclusive_end(model: object, name: str) -> bool:
    """Return whether a field of a model, or of a record, is the exclusive end of its period."""
    return name == getattr(model, "exclusive_end_field", None)


class Dated(ExclusiveEndMixin, models.Model):
    """An abstract model that is valid from `start_on` (included) to `end_on` (excluded)."""

    start_on = models.DateField("à partir du", default=today)
    end_on = models.DateField("jusqu’au", null=True, blank=True)

    objects = DatedQuerySet.as_manager()

    class Meta:
        abstract = True

    def is_active(self, on: date | None = None) -> bool:
        """Return whether the period includes a day."""
        on = on or today()
        return self.start_on <= on and not has_ended(self, on)


def end_after_start_constraint(name: str) -> models.CheckConstraint:
    """Return the constraint that `end_on` is after `start_on`. The name must be unique in the database."""
    return models.CheckConstraint(
        condition=Q(end_on__isnull=True) | Q(end_on__gt=models.F("start_on")),
        name=name,
        violation_error_message="La fin ne peut pas précéder le début.",
    )
