"""The retention periods that a network chooses."""

import pytest

from association.privacy.services.periods import (
    MAX_PERIOD_LENGTH,
    get_period_lengths,
    get_periods,
    get_retention_rule,
    set_retention_period,
)
from cms.core.errors import BusinessRuleError
from tests.effects import record_effects

CODE = "people.former_contacts"


@pytest.mark.parametrize(("length", "in_force"), [(12, 36), (MAX_PERIOD_LENGTH, MAX_PERIOD_LENGTH)])
def test_longer_period_applies_at_once_and_a_shorter_one_after_notice(user, length, in_force):
    with record_effects() as effects:
        set_retention_period(code=CODE, length=length, by=user)

    assert (get_period_lengths()[CODE], get_periods()[CODE].length_in_force) == (length, in_force)
    assert (effects.actions, effects.emails) == (["privacy.change_period"], [])


def test_unchanged_period_starts_no_notice_and_is_not_logged():
    with record_effects() as effects:
        set_retention_period(code=CODE, length=36, by=None)

    assert (get_periods()[CODE].shortened_at, effects.actions) == (None, [])


@pytest.mark.parametrize("length", [11, MAX_PERIOD_LENGTH + 1])
def test_period_out_of_bounds_is_refused(length):
    with pytest.raises(BusinessRuleError, match="comprise entre"):
        set_retention_period(code=CODE, length=length, by=None)


def test_unknown_rule_is_named_in_the_error():
    with pytest.raises(LookupError, match="no.rule"):
        get_retention_rule("no.rule")
