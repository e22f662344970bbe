"""What the events in the life of an organisation do to its record as a funder."""

from association.involvements.events import Change
from association.involvements.outcomes import Keep
from training.charter.models import Funder


class KeepFunder(Keep):
    """The public register keeps the name and the SIREN that were signed."""

    label = "Reste inchangé"

    def get_details(self, row: Funder, change: Change) -> list[str]:
        return [f"Le registre public garde ses financements sous le nom « {row.name} »."]
