"""Yearly reviews, which staff request from each board and its coordinator or secretary fills in."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction

from care.entries.services.contacts import email_entry_contacts
from care.models import TumorBoard, YearlyReview
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.people.models import User
    from care.boards.querysets import BoardQuerySet


def reviewed_year() -> int:
    """Return the year under review, which is the last complete calendar year."""
    return today().year - 1


def filter_unreviewed(boards: BoardQuerySet) -> BoardQuerySet:
    """Select the public boards that already existed in the year under review and have no review for it."""
    year = reviewed_year()
    return boards.public().filter(opened_on__year__lte=year).exclude(reviews__year=year)


@transaction.atomic
def ask_for_reviews() -> None:
    """E-mail the directory contacts of the boards that have no review, at most once a day.

    Raises:
        BusinessRuleError: There is nobody to write to.
    """
    boards = filter_unreviewed(TumorBoard.objects.select_related("organisation"))
    if not email_entry_contacts(
        list(boards), "review", lambda entries: {"year": reviewed_year()}, key=today()
    ):
        raise BusinessRuleError(
            "Aucune demande à envoyer : tous les bilans sont reçus, ou les responsables n’ont pas "
            "d’adresse e-mail."
        )


@transaction.atomic
def save_review(*, board: TumorBoard, user: User | None = None, **answers: str) -> None:
    """Create or update a board's review of last year.

    Args:
        answers: Field values of YearlyReview.
    """
    values = answers | {"answered_on": today(), "answered_by": user}
    YearlyReview.objects.update_or_create(board=board, year=reviewed_year(), defaults=values)
    audit.record(board, "care.review", user=user)
