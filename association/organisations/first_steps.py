"""The onboarding step in which a new network enters its identity and region."""

from django.urls import reverse

from association.organisations.models import TerritorySettings
from cms.backoffice import first_steps
from cms.site.pages.models import NetworkSettings


@first_steps.register(
    "Renseigner l’identité du réseau",
    lambda: reverse("wagtailsettings:edit", args=["pages", "networksettings"]),
    rank=10,
    permission="pages.change_networksettings",
    description="Nom, région, adresse et SIREN. Le logo et la couleur se choisissent dans « Apparence ».",
)
def has_network_identity() -> bool:
    default_name = NetworkSettings._meta.get_field("name").default
    is_named = NetworkSettings.objects.exclude(name=default_name).exists()
    return is_named and TerritorySettings.objects.exclude(region=None).exists()
