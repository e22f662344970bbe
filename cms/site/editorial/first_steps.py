"""The onboarding step in which a new network decides whether one person may publish without a review."""

from django.conf import settings
from django.urls import reverse

from cms.backoffice import first_steps
from cms.site.editorial.models import PublishingRules


@first_steps.register(
    "Dire qui publie",
    lambda: reverse("wagtailsettings:edit", args=["editorial", "publishingrules"]),
    rank=75,
    permission="editorial.change_publishingrules",
    description="Une personne peut-elle publier seule ce qu’elle écrit, ou quelqu’un relit-il d’abord ?",
)
def has_publishing_rules() -> bool:
    return settings.DEMO or PublishingRules.objects.exclude(reviewed_by="").exists()
