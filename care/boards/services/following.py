"""Services that add a tumour board to a person's calendar, or remove it."""

from django.db import transaction

from association.people.models import Person
from care.models import TumorBoard
from cms.core import audit


@transaction.atomic
def follow_board(*, board: TumorBoard, person: Person) -> None:
    """Add the board's sessions to the person's calendar. A repeat does nothing."""
    person = Person.objects.locked(person)
    if not board.followers.contains(person):
        board.followers.add(person)
        audit.record(person, "care.follow")


@transaction.atomic
def unfollow_board(*, board: TumorBoard, person: Person) -> None:
    """Remove the board's sessions from the person's calendar. A repeat does nothing."""
    person = Person.objects.locked(person)
    if board.followers.contains(person):
        board.followers.remove(person)
        audit.record(person, "care.unfollow")
