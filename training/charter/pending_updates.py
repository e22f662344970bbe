"""What the public is told of an amendment while it awaits its signature."""

from dataclasses import dataclass
from decimal import Decimal

from training.catalogue.models import Course
from training.charter.register import PublishedCharter, get_pending_industry_lines
from training.charter.rules.lifecycle import CharterState
from training.charter.services.years import is_premature


@dataclass(frozen=True)
class PendingUpdate:
    """An update of a published charter that is not signed yet.

    Attributes:
        new_money: The (company, euros) pairs of the contributions that are new or have risen.
    """

    new_money: list[tuple[str, Decimal]]


def get_pending_update(course: Course, dossier: PublishedCharter | None) -> PendingUpdate | None:
    """Return what the page of a course must say of the version that follows its dossier, or None.

    A draft is announced only if it brings a company's money. A file for a later year is not, until it covers
    the next session.
    """
    unpublished = course.charters.filter(state__in=CharterState.unpublished_states())
    # A course has at most one such version, so the default order, which joins the course, is of no use.
    pending = unpublished.only("course", "state", "year").order_by("pk").first()
    if dossier is None or pending is None or is_premature(pending):
        return None
    signed = {line.reference: line.counted for line in dossier.lines}
    new_money = [
        (line.funder.name, line.amount)
        for line in get_pending_industry_lines().filter(charter=pending)
        if line.amount > signed.get(line.reference, 0)
    ]
    if new_money or pending.state == CharterState.SUBMITTED:
        return PendingUpdate(new_money)
    return None
