"""The filing that each funding line requires."""

from datetime import UTC, date, datetime, timedelta

import pytest

from cms.core.dated import today
from tests.training.factories import create_bare_session, create_funder
from training.charter.services.legal import get_required_filings

DAY = timedelta(days=1)


def test_lines_of_one_company_under_one_limit_are_added_up_and_others_file_nothing(draft):
    alpha, beta = (create_funder(name, signed=False) for name in ("Alpha", "Bêta"))
    agency = create_funder("Agence", "public", signed=False)
    gifts = [(alpha, "grant"), (alpha, "stand"), (alpha, "room"), (beta, "grant"), (agency, "grant")]
    lines = [draft.lines.create(funder=funder, category=category, amount=900) for funder, category in gifts]
    create_bare_session(draft.course, days=None)
    filings = [filing for _, filing in get_required_filings(lines)]
    assert [filing.regime for filing in filings] == ["authorisation"] * 2 + ["declaration"] * 2 + ["none"]
    assert ({filing.deadline for filing in filings}, get_required_filings([])) == ({None}, [])


def test_undated_gift_is_for_the_next_session_or_else_the_last_of_the_year(draft):
    line = draft.lines.create(funder=create_funder(signed=False), category="grant", amount=5000)

    def get_day():
        [(_, filing)] = get_required_filings([line])
        return filing.deadline and (filing.deadline.month, filing.deadline.day)

    for day in ("2025-03-10", "2025-06-10", "2026-01-10"):
        create_bare_session(draft.course, days=(date.fromisoformat(day) - today()).days)
    line.charter.year = 2024
    assert get_day() is None
    line.charter.year = 2025
    assert get_day() == (4, 10)
    create_bare_session(draft.course, days=(date(today().year + 1, 9, 20) - today()).days)
    assert get_day() == (7, 20)


@pytest.mark.parametrize(("session_day", "deadline"), [(26, 12), (25, 15)])
def test_deadline_skips_the_holidays_of_the_department_of_the_next_session(draft, session_day, deadline):
    """Good Friday, 19 April 2030, is a holiday in Alsace."""
    for day, department in ((session_day, "68"), (30, "31")):
        starts_at = datetime(2030, 4, day, 12, tzinfo=UTC)
        create_bare_session(
            draft.course, starts_at=starts_at, ends_at=starts_at + DAY, department_id=department
        )
    line = draft.lines.create(
        funder=create_funder(signed=False), category="grant", amount=100, given_on=date(2030, 4, 26)
    )
    assert get_required_filings([line])[0][1].deadline == date(2030, 4, deadline)
