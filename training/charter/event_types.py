"""What funding files add to a change of address."""

from typing import Any

from django.db.models import QuerySet

from association.involvements.events import Change, EventKind
from association.involvements.resending import Resend
from association.life_events.registry import add_action
from association.people.models import Person
from training.charter.models import ProgrammeInterest
from training.charter.services.interests import request_declaration


def _find_open_requests(person: Person) -> list[ProgrammeInterest]:
    asked = ProgrammeInterest.objects.filter(person=person, answered_at=None, emails_sent__gt=0)
    return [interest for interest in asked.select_related("charter") if interest.charter.accepts_declarations]


class ResendInterestRequests(Resend[Person]):
    code = "resend_programme_interests"
    subject = "la demande de ses liens d’intérêts pour une formation"

    def is_due(self, row: Person, person: Person) -> bool:
        return bool(_find_open_requests(person))

    def get_watched_rows(self, row: Person, change: Change) -> list[QuerySet]:
        return [ProgrammeInterest.objects.filter(person=row)]

    def send(self, row: Person, person: Person, user: Any) -> None:
        for interest in _find_open_requests(person):
            request_declaration(interest=interest, user=user)


add_action([EventKind.EMAIL], ResendInterestRequests())
