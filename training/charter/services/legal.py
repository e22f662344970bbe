"""The filings that companies must make for their funding lines, under the legal figures in force."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING

from django.utils import timezone

from training.charter.models import Funder, FundingLine, LegalFigure
from training.charter.rules.legal_filing import FilingFigures, FilingKind, RequiredFiling, get_required_filing

if TYPE_CHECKING:
    from training.catalogue.models import CourseSession


Use = LegalFigure.Use
Category = FundingLine.Category
#: The legal limit that applies to each category. The law considers what a benefit pays for, not its name.
LIMIT_BY_CATEGORY: dict[str, LegalFigure.Use] = {
    Category.GRANT: Use.GIVEN,
    Category.SPONSORSHIP: Use.GIVEN,
    Category.STAND: Use.GIVEN,
    Category.ROOM: Use.TRAINING,
    Category.EQUIPMENT: Use.TRAINING,
    Category.REGISTRATION: Use.TRAINING,
    Category.HOSPITALITY: Use.HOSPITALITY,
    Category.SPEAKER: Use.SPEAKER,
}
DECLARATION_DAYS = 8
AUTHORISATION_MONTHS = 2


def get_required_filings(lines: Sequence[FundingLine]) -> list[tuple[FundingLine, RequiredFiling]]:
    """Pair each funding line of one charter with the filing that it requires.

    A company's lines that fall under the same limit are added up. A line without a date takes that of the
    next session, or else of the last one held in the charter's year. Only companies have to file. If
    LegalFigure has no notice periods, those of 1 October 2020 apply: 8 working days and 2 months.
    """
    if not lines:
        return []
    sums: dict[tuple[int, str], Decimal] = defaultdict(Decimal)
    figures = {}
    for line in lines:
        sums[line.funder_id, LIMIT_BY_CATEGORY[line.category]] += line.amount
    sessions = list(lines[0].charter.course.sessions.not_cancelled().dated().order_by("starts_at"))
    default_day = _get_default_day(sessions, lines[0].charter.year)
    filings = []
    for line in lines:
        if line.funder.kind != Funder.Kind.INDUSTRY:
            filings.append((line, RequiredFiling(FilingKind.NONE)))
            continue
        use = LIMIT_BY_CATEGORY[line.category]
        day = line.given_on or default_day
        if day not in figures:
            figures[day] = LegalFigure.objects.get_values_by_use(day)
        department = _get_department(sessions, day)
        total = sums[line.funder_id, use]
        filing = get_required_filing(total, day, _get_figures(figures[day], use), department)
        filings.append((line, filing))
    return filings


def _get_default_day(sessions: Sequence[CourseSession], year: int) -> date | None:
    """Return the first day of the next of some sorted sessions, or else of the last one held in a year."""
    for session in sessions:
        if not session.has_started():
            return session.starts_on
    days = [timezone.localdate(session.starts_at) for session in sessions]
    return max((day for day in days if day.year == year), default=None)


def _get_figures(in_force: Mapping[str, Decimal], use: str) -> FilingFigures:
    return FilingFigures(
        in_force.get(use),
        int(in_force.get(Use.DECLARATION, DECLARATION_DAYS)),
        int(in_force.get(Use.AUTHORISATION, AUTHORISATION_MONTHS)),
    )


def _get_department(sessions: Sequence[CourseSession], day: date | None) -> str | None:
    """Return the department code of the first session on or after a day, or else of the last session."""
    if not (sessions and day):
        return None
    later = (session for session in sessions if timezone.localdate(session.starts_at) >= day)
    return next(later, sessions[-1]).department_id
