"""The year of a course's first charter, which follows the dates of its sessions until it is signed."""

from django.utils import timezone

from association.finance.models import Invoice
from association.finance.services.income import move_income
from cms.core.dated import today
from training.catalogue.models import CourseSession
from training.charter.models import FundingCharter
from training.charter.rules.lifecycle import CharterState
from training.charter.rules.sessions import choose_funding_year


def get_funding_year(course_id: int) -> int:
    """Return the year in which the first charter of a course counts."""
    return choose_funding_year(_get_session_years(course_id), today().year)


def _get_session_years(course_id: int) -> set[int]:
    sessions = CourseSession.objects.not_cancelled().dated().filter(course=course_id)
    return set(sessions.values_list("starts_at__year", flat=True))


def get_income_year(charter: FundingCharter) -> int:
    """Return the year of the income of a charter's lines: its own, or that to which its event is put off."""
    years = _get_session_years(charter.course_id)
    return min((year for year in years if year >= charter.year), default=charter.year)


def move_funding_income(*, course_id: int, from_year: int, to_year: int) -> None:
    """Make the invoices of a course's funders follow a session that was its last one in a year."""
    if from_year not in _get_session_years(course_id):
        invoices = Invoice.objects.filter(funding__line__charter__course=course_id, income_year=from_year)
        move_income(invoices=invoices, year=to_year)


def update_funding_year(course_id: int) -> None:
    """Move the first charter of a course, if it is unsigned, to the year in which the course takes place.

    The year is part of the content, so a signer who has read another year must read the charter again.
    """
    year = get_funding_year(course_id)
    unsigned = FundingCharter.objects.filter(version=1, state__in=CharterState.unsigned_states())
    unsigned.filter(course=course_id).exclude(year=year).update(year=year)


def get_next_session_year(course_id: int) -> int:
    """Return the year of a course's next session, or the current year if it has none."""
    upcoming = CourseSession.objects.not_cancelled().filter(course=course_id, starts_at__gt=timezone.now())
    return upcoming.values_list("starts_at__year", flat=True).first() or today().year


def is_premature(charter: FundingCharter) -> bool:
    """Return whether a charter is for a later year than the course's next session.

    Publishing it would replace the funding of the sessions that take place before then.
    """
    return charter.year > today().year and charter.year > get_next_session_year(charter.course_id)
