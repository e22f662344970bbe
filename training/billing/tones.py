"""The colour of the status of a quote or an agreement."""

from cms.backoffice.display import Tone
from training.billing.models import BillingDocument


def get_status_tone(document: BillingDocument) -> Tone:
    if document.closing_reason:
        return Tone.NEUTRAL
    return Tone.SUCCESS if document.agreed_on else Tone.WARNING
