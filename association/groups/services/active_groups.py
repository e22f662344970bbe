"""Checks shared by the group services: the group is active, and has no more rows than its pages show."""

from __future__ import annotations

from datetime import date, timedelta
from typing import TYPE_CHECKING

from django.db.models import QuerySet
from django.utils import timezone

from association.groups.models import StatusPeriod, WorkingGroup
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from association.people.models import Person


#: The limit per group for each of: actions, meetings and documents created within a year.
MAX_ROWS_PER_GROUP = 300


def lock_active_group(group: WorkingGroup) -> WorkingGroup:
    """Lock a group until the end of the transaction and return it, reloaded.

    Raises:
        BusinessRuleError: The group is suspended or closed today.
    """
    locked_group = lock_record(group)
    period = locked_group.periods.active().first()
    if period is None:
        raise BusinessRuleError("Ce groupe est clos : aucun ajout n’est possible.")
    if period.status == StatusPeriod.Status.SUSPENDED:
        raise BusinessRuleError("Ce groupe est suspendu : son espace est en lecture seule.")
    return locked_group


def filter_last_year(rows: QuerySet, date_field: str = "created_at") -> QuerySet:
    """Keep the rows created in the last 365 days."""
    return rows.filter(**{f"{date_field}__gt": timezone.now() - timedelta(days=365)})


def check_row_limit(rows: QuerySet, label: str) -> None:
    """Raise BusinessRuleError if there are already MAX_ROWS_PER_GROUP rows.

    Args:
        label: The French name of the rows in the message, such as « actions notées en un an ».
    """
    if rows.count() >= MAX_ROWS_PER_GROUP:
        raise BusinessRuleError(f"Ce groupe a déjà {MAX_ROWS_PER_GROUP} {label} : la limite est atteinte.")


def is_group_member(group: WorkingGroup, person: Person, on: date | None = None) -> bool:
    """Return whether a person is a member of the group on a day (today by default). A guest is not."""
    return group.roles.active(on).excluding_guests().filter(person=person).exists()
