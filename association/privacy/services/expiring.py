"""The people whom the purge is about to erase, and the decision to keep some of them."""

from __future__ import annotations

from collections.abc import Collection
from datetime import timedelta
from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from association.privacy.models import NOTICE_DAYS
from association.privacy.services.periods import get_period_lengths
from association.privacy.services.purge import ExpiredRows
from cms.core import audit, precomputed
from cms.privacy import retention

if TYPE_CHECKING:
    from association.people.models import User

STORED_COUNTS_NAME = "privacy.expiring"


def get_expiring_people() -> list[ExpiredRows]:
    """Return, for each rule that erases people, those whom it reaches within NOTICE_DAYS."""
    horizon = timezone.localtime() + timedelta(days=NOTICE_DAYS)
    lengths = get_period_lengths()
    return [
        ExpiredRows(rule, lengths[rule.code], rule.find_expiring(rule.cutoff(horizon, lengths[rule.code])))
        for rule in retention.get_retention_rules()
        if rule.find_expiring
    ]


def count_expiring_people() -> dict[str, int]:
    """Return their number by label of rule."""
    return {expiring.rule.label: expiring.row_count for expiring in get_expiring_people()}


def store_expiring_counts() -> None:
    """Keep the day's counts for the home page, because finding them reads every table of personal data."""
    precomputed.store(STORED_COUNTS_NAME, count_expiring_people(), lifetime=timedelta(days=1))


@transaction.atomic
def keep_people(*, code: str, ids: Collection[int] | None, by: User) -> int:
    """Start the period of a rule again for some of those it is about to erase, and return their number.

    Args:
        ids: Their primary keys, or None for all of them.

    Raises:
        LookupError: No rule that erases people has this code.
    """
    rows = {expiring.rule.code: expiring.rows for expiring in get_expiring_people()}[code]
    if ids is not None:
        rows = rows.filter(pk__in=ids)
    records = list(rows)
    rows.update(last_used_at=timezone.now())
    audit.record_all(records, "privacy.keep", user=by)
    store_expiring_counts()
    return len(records)
