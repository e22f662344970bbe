"""Tests of a change of the texts that members must sign."""

import pytest

from association.membership.models import MembershipRules
from association.membership.services.membership_rules import (
    RuleChangeEffects,
    change_rules,
    preview_rule_change,
)
from tests import factories
from tests.association.membership.rows import SINCE, create_membership, reload
from tests.effects import record_effects

pytestmark = pytest.mark.django_db


def test_new_rules_are_previewed_then_change_the_status_of_those_who_sign_or_not():
    joining = create_membership("admitted")
    joining.signatures.create(text=factories.FoundingTextFactory(kind="statutes"), signed_on=SINCE)
    leaving = create_membership()
    create_membership("admitted")
    create_membership("candidate")
    expected = RuleChangeEffects([joining], [leaving])
    assert (preview_rule_change(["statutes"]), reload(leaving).status) == (expected, "active")
    with record_effects() as effects:
        assert change_rules(required_texts=["statutes"]) == expected
    assert [reload(row).status for row in (joining, leaving)] == ["active", "admitted"]
    assert MembershipRules.current().required_texts == ["statutes"]
    assert (effects.actions, effects.emails) == (
        ["membership.change_rules", *["membership.follow_rules"] * 2],
        [],
    )
    assert effects.entries[0].values == {"required_texts": ["aucun", "Statuts"]}


def test_change_has_effects_if_anybody_joins_or_leaves():
    assert [bool(RuleChangeEffects(*lists)) for lists in (([1], []), ([], [1]), ([], []))] == [
        True,
        True,
        False,
    ]
