"""The retention periods: each rule's default, unless the network has overridden it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from association.privacy.models import RetentionPeriod
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.privacy import retention

if TYPE_CHECKING:
    from association.people.models import User


MAX_PERIOD_LENGTH = 1200


def get_periods() -> dict[str, RetentionPeriod]:
    """Return the period of every retention rule, by code. A default one is not saved."""
    rules = retention.get_retention_rules()
    defaults = {rule.code: RetentionPeriod(code=rule.code, length=rule.default) for rule in rules}
    return defaults | RetentionPeriod.objects.in_bulk(defaults, field_name="code")


def get_period_lengths() -> dict[str, int]:
    """Return {rule code: chosen period}, each in its own unit. A shortened one may not be in force yet."""
    return {code: period.length for code, period in get_periods().items()}


def get_retention_rule(code: str) -> retention.RetentionRule:
    """Return the retention rule with this code, or raise LookupError."""
    matches = [rule for rule in retention.get_retention_rules() if rule.code == code]
    if not matches:
        raise LookupError(code)
    return matches[0]


@transaction.atomic
def set_retention_period(*, code: str, length: int, by: User | None) -> RetentionPeriod:
    """Override the period of a retention rule. A shorter one comes into force after NOTICE_DAYS.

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
    if length < before:
        period.former_length = period.length_in_force
        period.shortened_at = timezone.now()
    period.length = length
    period.save()
    if before != length:
        audit.record(period, "privacy.change_period", user=by, changes={"length": [before, length]})
    return period
