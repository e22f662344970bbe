"""What the events in the life of an organisation do to a quote or an agreement that awaits its answer."""

from association.involvements.events import Change
from association.involvements.outcomes import Keep
from cms.core.french import euros
from training.billing.models import BillingDocument


class KeepOffer(Keep):
    """An issued document never changes, even if it gave the members' price."""

    label = "Reste tel qu’il a été établi"

    def get_details(self, row: BillingDocument, change: Change) -> list[str]:
        return [f"Son montant ({euros(row.total)}) et son destinataire ({row.payer_name}) ne changent pas."]
