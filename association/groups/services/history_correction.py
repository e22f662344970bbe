"""The service that corrects wrongly entered status periods of a group."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import timedelta
from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from association.groups.models import StatusPeriod, WorkingGroup
from association.groups.rules.periods import Period, exists_throughout, find_history_problem, is_active_on
from association.groups.services.groups import get_meetings_convened_from, lock_group
from cms.core import audit
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.people.models import User


#: An error message names at most this many people.
MAX_NAMES_IN_ERROR = 5


@transaction.atomic
def correct_history(
    *, group: WorkingGroup, periods: Mapping[int, Period | None], reason: str, user: User | None = None
) -> WorkingGroup:
    """Replace all the status periods of a group.

    Args:
        periods: Maps the id of every StatusPeriod of the group to its corrected value, or to None to delete
            it.
        reason: Why the history is corrected, for the audit log.

    Raises:
        BusinessRuleError: Periods were added or deleted concurrently; the reason is empty; nothing changes;
            periods overlap, end before they start or are all deleted; a past or current role would fall
            outside them; or a meeting is convened for a day on which the group would no longer be active.
    """
    group = lock_group(group)
    rows = {row.pk: row for row in group.periods.all()}
    if rows.keys() != periods.keys():
        raise BusinessRuleError("L’historique du groupe a été modifié entre-temps : rechargez la page.")
    if not reason.strip():
        raise BusinessRuleError("Indiquez le motif de la correction.")
    before = [row.as_period for row in rows.values()]
    corrected = {key: period for key, period in periods.items() if period is not None}
    if len(corrected) == len(rows) and all(
        rows[key].as_period == period for key, period in corrected.items()
    ):
        raise BusinessRuleError("Rien ne change.")
    if problem := find_history_problem(corrected.values()):
        raise BusinessRuleError(problem.label)
    _check_roles_are_covered(group, list(corrected.values()))
    _check_meetings_are_covered(group, before, list(corrected.values()))
    _replace_periods(group, rows, corrected)
    after = sorted(corrected.values(), key=lambda period: period.start_on)
    changes = {
        "periods": [format_status_periods(before), format_status_periods(after)],
        "reason": ["", reason.strip()],
    }
    audit.record(group, "groups.correct_history", user=user, changes=changes)
    return group


def format_status_periods(periods: Iterable[Period]) -> str:
    """Format periods: « Actif du 01/01/2020 au 03/02/2024 ; Suspendu à partir du 03/02/2024 »."""
    return " ; ".join(_format_period(period) for period in periods)


def _format_period(period: Period) -> str:
    label = StatusPeriod.Status(period.status).label
    if period.end_on is None:
        return f"{label} à partir du {period.start_on:%d/%m/%Y}"
    return f"{label} du {period.start_on:%d/%m/%Y} au {period.end_on - timedelta(days=1):%d/%m/%Y}"


def _check_roles_are_covered(group: WorkingGroup, history: Sequence[Period]) -> None:
    rows = group.roles.select_related("person").order_by("person__search_text", "start_on")
    outside = [row for row in rows if not exists_throughout(history, row.start_on, row.end_on)]
    if not outside:
        return
    names = ", ".join(
        f"{row.person} ({row.get_role_display().lower()})" for row in outside[:MAX_NAMES_IN_ERROR]
    )
    more = f" et {len(outside) - MAX_NAMES_IN_ERROR} de plus" if len(outside) > MAX_NAMES_IN_ERROR else ""
    raise BusinessRuleError(
        f"Les rôles de ces personnes sortiraient des périodes du groupe : {names}{more}. Corrigez d’abord "
        "ces rôles."
    )


def _check_meetings_are_covered(
    group: WorkingGroup, before: Sequence[Period], after: Sequence[Period]
) -> None:
    for meeting in get_meetings_convened_from(group, timezone.localdate()):
        day = meeting.day
        if is_active_on(before, day) and not is_active_on(after, day):
            raise BusinessRuleError(
                f"Le groupe ne serait pas actif le {day:%d/%m/%Y}, où « {meeting.title} » est "
                "convoquée : annulez d’abord cette réunion."
            )


def _replace_periods(
    group: WorkingGroup, rows: Mapping[int, StatusPeriod], corrected: Mapping[int, Period]
) -> None:
    """Delete and recreate all the periods.

    Updating them one by one could make two overlap temporarily, which a PostgreSQL constraint forbids.
    """
    group.periods.all().delete()
    for key, period in corrected.items():
        row = rows[key]
        row.status, row.start_on, row.end_on = period.status, period.start_on, period.end_on
    StatusPeriod.objects.bulk_create(rows[key] for key in corrected)
