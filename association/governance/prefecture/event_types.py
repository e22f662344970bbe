"""What the declaration of officers adds to a change of address."""

from typing import Any

from association.governance.prefecture import services
from association.involvements.events import EventKind
from association.involvements.resending import Resend
from association.life_events.registry import add_action
from association.people.models import Person
from association.people.resending import find_live_request


class ResendDetailsRequest(Resend[Person]):
    code = "resend_officer_details"
    subject = "la demande d’informations pour la préfecture"

    def is_due(self, row: Person, person: Person) -> bool:
        if not find_live_request(person, services.DETAILS_REQUEST_KIND, services.OfficerDetailsLink):
            return False
        return any(
            officer.person == person and not officer.is_complete for officer in services.get_officers()
        )

    def send(self, row: Person, person: Person, user: Any) -> None:
        services.request_details(person, user)


add_action([EventKind.EMAIL], ResendDetailsRequest())
