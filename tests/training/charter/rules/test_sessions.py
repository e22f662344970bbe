"""The year in which a course counts, and the budget that its sessions explain."""

from decimal import Decimal

import pytest

from training.charter.rules.sessions import choose_funding_year, get_max_plausible_budget


@pytest.mark.parametrize(
    ("years", "expected"),
    [([], 2025), ([2023], 2025), ([2024], 2024), ([2024, 2025, 2026], 2025), ([2027, 2026], 2026)],
)
def test_course_counts_in_its_next_year_or_else_in_the_last_one(years, expected):
    assert choose_funding_year(years, 2025) == expected


def test_plausible_budget_grows_with_hours_and_seats():
    assert get_max_plausible_budget([(Decimal(2), 10), (Decimal(1), None)]) == 2 * 1900 + 5500
