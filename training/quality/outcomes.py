"""What the events in the life of a person or an organisation do to an open complaint."""

from association.involvements.events import DEPARTURES, Change
from association.involvements.outcomes import Keep
from training.quality.models import Complaint


class KeepComplaint(Keep):
    label = "Reste à traiter"

    def get_details(self, row: Complaint, change: Change) -> list[str]:
        return ["La réponse ne partira pas par e-mail."] if change.kind in DEPARTURES else []
