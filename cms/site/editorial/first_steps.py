"""The onboarding step in which a new network decides whether one person may publish without a review."""

from django.conf import settings
from django.urls import reverse

from cms.backoffice import first_steps
from cms.site.editorial.models import PublishingRules


@first_steps.register(
    "Définir les droits de publication",
    lambda: reverse("wagtailsettings:edit", args=["editorial", "publishingrules"]),
    rank=75,
    permission="editorial.change_publishingrules",
    description="Choisissez si les pages doivent être relues par une autre personne avant publication.",
)
def has_publishing_rules() -> bool:
    return settings.DEMO or PublishingRules.objects.exclude(reviewed_by="").exists()
