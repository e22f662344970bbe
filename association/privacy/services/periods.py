"""The retention periods in force: each rule's default, unless the network has overridden it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction

from association.privacy.models import RetentionPeriod
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.privacy import retention

if TYPE_CHECKING:
    from association.people.models import User


MAX_PERIOD_LENGTH = 1200


def get_period_lengths() -> dict[str, int]:
    """Return {rule code: period} for every retention rule, each in its own unit (months or days)."""
    overrides = dict(RetentionPeriod.objects.values_list("code", "length"))
    return {rule.code: overrides.get(rule.code, rule.default) for rule in retention.get_retention_rules()}


def get_retention_rule(code: str) -> retention.RetentionRule:
    """Return the retention rule with this code, or raise LookupError."""
    matches = [rule for rule in retention.get_retention_rules() if rule.code == code]
    if not matches:
        raise LookupError(code)
    return matches[0]


@transaction.atomic
def set_retention_period(*, code: str, length: int, by: User | None) -> RetentionPeriod:
    """Override the period of a retention rule.

    Args:
        length: The period, in the rule's unit (months or days).

    Raises:
        BusinessRuleError: The period is below the rule's minimum or above MAX_PERIOD_LENGTH.
    """
    rule = get_retention_rule(code)
    if not rule.minimum <= length <= MAX_PERIOD_LENGTH:
        raise BusinessRuleError(f"La durée doit être comprise entre {rule.minimum} et 1 200.")
    period, _ = RetentionPeriod.objects.select_for_update().get_or_create(
        code=code, defaults={"length": rule.default}
    )
    before = period.length
    period.length = length
    period.save()
    if before != length:
        audit.record(period, "privacy.change_period", user=by, changes={"length": [before, length]})
    return period
