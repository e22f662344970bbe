"""The onboarding steps in which a new network enters its identity and region, then its organisations."""

from django.urls import reverse

from association.organisations.models import Organisation, TerritorySettings
from cms.backoffice import first_steps
from cms.site.pages.models import NetworkSettings


@first_steps.register(
    "Renseigner l’identité du réseau",
    lambda: reverse("wagtailsettings:edit", args=["pages", "networksettings"]),
    rank=10,
    permission="pages.change_networksettings",
    description="Nom, région et adresse. Le logo et la couleur se choisissent dans « Apparence ».",
)
def has_network_identity() -> bool:
    default_name = NetworkSettings._meta.get_field("name").default
    is_named = NetworkSettings.objects.exclude(name=default_name).exists()
    return is_named and TerritorySettings.objects.exclude(region=None).exists()


@first_steps.register(
    "Enregistrer les organisations",
    "organisation:index",
    rank=40,
    permission="organisations.add_organisation",
    description="Saisissez les hôpitaux, cliniques et associations, ou importez votre tableur ou le fichier "
    "FINESS.",
)
def has_organisations() -> bool:
    return Organisation.objects.exists()
