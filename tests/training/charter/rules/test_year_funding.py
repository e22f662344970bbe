"""A new version of a charter hides nothing that an earlier one of its year published."""

import pytest

from training.charter.rules.year_funding import get_counted_amount, merge_earlier_lines


def build_line(**values):
    line = {"reference": "FI1", "payer": "Alpha", "siren": "", "kind": "", "industry": True, "amount": "90"}
    return line | values


@pytest.mark.parametrize(
    ("was_industry", "is_industry", "payer"),
    [(True, False, "Alpha"), (True, True, "Alpha"), (False, False, "Alpha"), (False, True, "Bêta")],
)
def test_funder_stays_as_first_signed_unless_it_became_a_company(was_industry, is_industry, payer):
    earlier = {"FI1": build_line(industry=was_industry)}
    [line] = merge_earlier_lines([build_line(payer="Bêta", industry=is_industry)], earlier)
    assert (line["payer"], line["industry"]) == (payer, was_industry or is_industry)


def test_lowered_line_keeps_its_highest_amount_and_a_removed_one_stays_as_withdrawn():
    earlier = {"FI1": build_line(highest="100"), "FI2": build_line(reference="FI2", highest="90")}
    lines = merge_earlier_lines([build_line(amount="20")], earlier)
    assert [(line["highest"], line["withdrawn"]) for line in lines] == [("100", False), ("90", True)]


@pytest.mark.parametrize(
    ("withdrawn", "received", "counted"),
    [(True, None, 100), (False, "10", 90), (False, "95", 95), (True, "10", 10)],
)
def test_line_counts_for_its_highest_amount_until_what_was_received_is_confirmed(
    withdrawn, received, counted
):
    assert get_counted_amount(build_line(highest="100", withdrawn=withdrawn), received) == counted
