"""Tests of the charter requirements that a course must meet before publication."""

from decimal import Decimal

import pytest

from training.charter.rules.checksum import compute_checksum
from training.charter.rules.completeness import (
    CharterChecklist,
    CharterRequirement,
    FundingLineStatus,
    IndustryShares,
    TeamMemberStatus,
    find_unmet_requirements,
)
from training.charter.rules.independence import (
    IndustryShare,
    ShareLimit,
)
from training.charter.rules.lifecycle import (
    CHARTER_TRANSITIONS,
    CharterAction,
    CharterState,
    next_state,
)

WHOLE = CharterChecklist(
    text=True, title="Annoncer une maladie grave", team=True,
    budget=Decimal(5000), nothing_received=True,
    team_members=(TeamMemberStatus("Dr Martin", True, True, True),),
)  # fmt: skip
PAID_BY_A_COMPANY = {"industry": True, "nothing_received": False}
FINE = IndustryShare(Decimal(100), Decimal(1000), ShareLimit(blocking_threshold_percent=Decimal(40)))
BLOCKED = IndustryShare(Decimal(459), Decimal(1000), ShareLimit(blocking_threshold_percent=Decimal(40)))


def get_states_reachable_without(skipped_action):
    """Return every state that a charter can reach without the given action or a self-declaration."""
    reached = {CharterState.DRAFT}
    pending = [CharterState.DRAFT]
    while pending:
        state = pending.pop()
        for action in set(CharterAction) - {skipped_action, CharterAction.SELF_DECLARE}:
            target = next_state(state, action)
            if target and target not in reached:
                reached.add(target)
                pending.append(target)
    return reached


@pytest.mark.parametrize(
    "skipped_action",
    [
        CharterAction.SUBMIT,
        CharterAction.SIGN,
        CharterAction.PUBLISH,
    ],
)
def test_no_transition_path_to_publication_skips_a_step(skipped_action):
    assert CharterState.PUBLISHED not in get_states_reachable_without(skipped_action)


def test_every_state_is_reachable():
    assert {target for _, target in CHARTER_TRANSITIONS.values()} | {CharterState.DRAFT} == set(CharterState)


def test_complete_charter_has_no_missing_item():
    assert find_unmet_requirements(WHOLE) == []


@pytest.mark.parametrize(
    ("changes", "requirement"),
    [
        ({"text": False}, CharterRequirement.TEXT),
        ({"team": False}, CharterRequirement.TEAM),
        ({"title": "Les matinées EXEMPLE", "companies": ("Exemple",)}, CharterRequirement.TITLE),
        ({"industry": True}, CharterRequirement.FUNDING),
        ({"commitments": ("Aucun logo",)}, CharterRequirement.COMMITMENT),
        ({"budget": None}, CharterRequirement.BUDGET),
        ({"nothing_received": False}, CharterRequirement.FUNDING),
        (
            {"lines": (FundingLineStatus("Agence", Decimal(6000), True, True),)},
            CharterRequirement.OVER_BUDGET,
        ),
        (
            {"lines": (FundingLineStatus("Exemple", Decimal(10), False, True),)},
            CharterRequirement.UNSIGNED_FUNDER,
        ),
        ({"lines": (FundingLineStatus("Exemple", Decimal(10), True, False),)}, CharterRequirement.AGREEMENT),
        (
            {"team_members": (TeamMemberStatus("Dr Martin", False, False, False),)},
            CharterRequirement.DECLARATION,
        ),
        (
            {"team_members": (TeamMemberStatus("Dr Martin", True, False, True),)},
            CharterRequirement.EXAMINATION,
        ),
        (
            {"team_members": (TeamMemberStatus("Dr Martin", True, True, False),)},
            CharterRequirement.MITIGATION,
        ),
        (
            PAID_BY_A_COMPANY | {"shares": IndustryShares(BLOCKED, FINE, FINE)},
            CharterRequirement.COURSE_SHARE,
        ),
        (PAID_BY_A_COMPANY | {"shares": IndustryShares(FINE, BLOCKED, FINE)}, CharterRequirement.YEAR_SHARE),
        (PAID_BY_A_COMPANY | {"shares": IndustryShares(FINE, FINE, BLOCKED)}, CharterRequirement.PAYER_SHARE),
    ],
)
def test_each_missing_item_is_reported(changes, requirement):
    assert [
        missing_item.requirement
        for missing_item in find_unmet_requirements(CharterChecklist(**vars(WHOLE) | changes))
    ] == [requirement]


def test_excess_funding_is_reported_in_euros():
    assert (FINE.excess, BLOCKED.excess) == (0, 59)


def test_course_without_company_funding_is_not_blocked_by_others():
    assert (
        find_unmet_requirements(
            CharterChecklist(**vars(WHOLE) | {"shares": IndustryShares(FINE, BLOCKED, BLOCKED)})
        )
        == []
    )


def test_company_name_inside_longer_word_is_not_a_match():
    title = {"title": "L’approche palliative", "companies": ("Roche",)}
    assert find_unmet_requirements(CharterChecklist(**vars(WHOLE) | title)) == []


def test_checksum_follows_the_content_and_not_its_order():
    assert (
        compute_checksum({"a": "é", "b": 1})
        == compute_checksum({"b": 1, "a": "é"})
        != compute_checksum({"a": ["é"], "b": 1})
    )


def test_funding_may_take_the_whole_budget():
    lines = (FundingLineStatus("Agence", WHOLE.budget, True, True),)
    assert find_unmet_requirements(CharterChecklist(**vars(WHOLE) | {"lines": lines})) == []


def test_signed_states_are_all_but_the_first_two():
    assert CharterState.signed_states() == {"signed", "published", "amended", "closed"}
    assert CharterState.unpublished_states() == {"draft", "submitted", "signed"}


def test_company_funding_needs_no_share_until_the_shares_are_known():
    assert find_unmet_requirements(CharterChecklist(**vars(WHOLE) | PAID_BY_A_COMPANY)) == []
