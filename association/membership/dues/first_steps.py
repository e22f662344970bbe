"""The setup checklist step in which a new network sets the rates of its dues."""

from association.membership.models import DuesRate
from cms.backoffice import first_steps


@first_steps.register(
    "Fixer les tarifs des cotisations",
    "duesrate:index",
    rank=35,
    permission="membership.add_duesrate",
    description="Un montant, ou des tranches, par collège et par année. Ils servent "
    "aux appels de cotisation et à l’import.",
)
def has_dues_rates() -> bool:
    return DuesRate.objects.exists()
