"""What stops if the read confirmations are switched off."""

from django.db.models import QuerySet

from cms.backoffice import module_effects
from steering.acknowledgements.models import AcknowledgementRound


@module_effects.register("Prises de connaissance ouvertes, que personne ne pourra plus confirmer")
def get_open_rounds() -> QuerySet[AcknowledgementRound]:
    return AcknowledgementRound.objects.filter(closed_on=None)
