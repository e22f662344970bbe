"""The nightly purge of expired data. It is idempotent, and can be previewed."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from association.privacy.models import Purge
from association.privacy.services.periods import get_periods
from cms.core import audit
from cms.privacy import retention

if TYPE_CHECKING:
    from association.people.models import User


@dataclass(frozen=True)
class ExpiredRows:
    """The queryset of expired rows of one retention rule, with the period in force in the rule's unit."""

    rule: retention.RetentionRule
    length: int
    rows: QuerySet

    @property
    def period(self) -> str:
        return self.rule.format_period(self.length)

    @property
    def default_period(self) -> str:
        return self.rule.format_period(self.rule.default)

    @property
    def is_overridden(self) -> bool:
        return self.length != self.rule.default

    @property
    def row_count(self) -> int:
        return self.rows.count()


def get_expired_rows() -> list[ExpiredRows]:
    """Return the expired rows of each retention rule, without changing anything."""
    now = timezone.localtime()  # Some rules take the day of their cutoff.
    lengths = {code: period.length_in_force for code, period in get_periods().items()}
    return [
        ExpiredRows(rule, lengths[rule.code], rule.find_expired(rule.cutoff(now, lengths[rule.code])))
        for rule in retention.get_retention_rules()
    ]


def purge(*, by: User | None = None) -> Purge | None:
    """Delete or anonymise the expired rows, with one transaction per retention rule.

    A failing rule does not stop the others. The first error is raised after all of them have run.

    Args:
        by: The user who started the purge, or None for the nightly job.

    Returns:
        The record of the run, or None if `by` is None and nothing was purged.
    """
    counts = {}
    failures = []
    purge_run = None
    for expired in get_expired_rows():
        try:
            with transaction.atomic():
                if number := expired.rule.purge_rows(expired.rows):
                    counts[expired.rule.code] = number
        except Exception as failure:  # noqa: BLE001 (raised below)
            failures.append(failure)
    if counts or by is not None:
        with transaction.atomic():
            purge_run = Purge.objects.create(ran_by=by, counts=counts)
            audit.record(purge_run, "privacy.purge", user=by, data={"counts": counts})
    if failures:
        raise failures[0]
    return purge_run
