"""The setup checklist step in which a new network calls its first dues."""

from association.membership.models import Due
from cms.backoffice import first_steps


@first_steps.register(
    "Appeler les cotisations",
    "due:call",
    rank=60,
    permission="membership.manage_due",
    description="Fixez le tarif de chaque collège, puis vérifiez les appels avant de les envoyer.",
)
def has_called_dues() -> bool:
    return Due.objects.exclude(invoice=None).exists()
