"""The setup checklist step in which a new network enters the number that its invoices need."""

from django.urls import reverse

from association.finance.models import FinanceSettings
from cms.backoffice import first_steps


@first_steps.register(
    "Indiquer le SIRET du réseau",
    lambda: reverse("wagtailsettings:edit", args=["finance", "financesettings"]),
    rank=15,
    permission="finance.change_financesettings",
    description="Les hôpitaux publics l’exigent sur vos appels de cotisation. Saisissez aussi votre IBAN.",
)
def has_siret() -> bool:
    return bool(FinanceSettings.current().siret)
