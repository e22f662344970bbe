"""Tests of the charter requirements that a course must meet before publication."""

from datetime import date, timedelta
from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.records.working_days import is_working_day, working_days_before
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
    FunderContribution,
    IndustryShare,
    ShareLevel,
    ShareLimit,
    get_percentage_rounded_up,
    measure_industry_funding,
)
from training.charter.rules.legal_filing import FilingFigures, FilingKind, get_required_filing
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


amounts = st.decimals(0, 100_000, places=2)


@given(amounts, amounts)
def test_percentage_is_rounded_up(part, whole):
    """Rounding must not hide a share that exceeds a limit by one cent."""
    share = get_percentage_rounded_up(part, whole)
    if whole:
        assert share * whole >= part * 100 > (share - Decimal("0.1")) * whole or part == 0
    assert (share == 0) == (part == 0)


@given(st.lists(st.builds(FunderContribution, st.sampled_from("ABC"), amounts, st.booleans())))
def test_largest_company_share_is_part_of_total_company_share(payments):
    meter = measure_industry_funding(Decimal(200_000), payments)
    assert meter.industry == sum((payment.amount for payment in payments if payment.industry), Decimal(0))
    assert meter.largest_amount <= meter.industry


def test_share_equal_to_limit_is_allowed():
    limit = ShareLimit(Decimal(20), Decimal(30))
    assert [limit.level(Decimal(share)) for share in ("20", "20.1", "30", "30.1")] == [
        ShareLevel.FINE, ShareLevel.WARNING, ShareLevel.WARNING, ShareLevel.BLOCKED,
    ]  # fmt: skip
    assert ShareLimit().level(Decimal(100)) == ShareLevel.FINE


FIGURES = FilingFigures(Decimal(1000), 8, 2)


def test_gift_up_to_limit_is_declared_eight_working_days_before():
    """The count skips Ascension Day (6 May 2027). The 8 May holiday falls on a Saturday."""
    procedure = get_required_filing(Decimal(1000), date(2027, 5, 13), FIGURES)
    assert (procedure.regime, procedure.deadline) == (FilingKind.DECLARATION, date(2027, 4, 30))


def test_gift_above_limit_needs_authorisation_two_months_before():
    procedure = get_required_filing(Decimal("1000.01"), date(2027, 4, 30), FIGURES)
    assert (procedure.regime, procedure.deadline) == (FilingKind.AUTHORISATION, date(2027, 2, 28))


def test_unknown_limit_uses_stricter_procedure():
    assert get_required_filing(Decimal(1), None, FilingFigures(None, 8, 2)).regime == FilingKind.AUTHORISATION


def test_a_filing_after_its_deadline_is_late():
    procedure = get_required_filing(Decimal(10), date(2027, 6, 30), FIGURES)
    assert procedure.is_late(procedure.deadline + timedelta(days=1))
    assert not procedure.is_late(procedure.deadline + timedelta(days=1), filed_on=procedure.deadline)


@given(st.dates(date(2020, 1, 1), date(2040, 12, 31)), st.integers(0, 40))
def test_working_day_count_between_dates_matches(day, count):
    first = working_days_before(day, count)
    between = [first + timedelta(days=n) for n in range((day - first).days)]
    assert sum(map(is_working_day, between)) == count


words = st.text(max_size=9)


@given(st.dictionaries(words, words | st.lists(words, max_size=3), min_size=2, max_size=5))
def test_content_digest_is_independent_of_order(content):
    reversed_content = dict(reversed(content.items()))
    assert compute_checksum(content) == compute_checksum(reversed_content)
    name = next(iter(content))
    assert compute_checksum(content) != compute_checksum(content | {name: [content[name]]})
