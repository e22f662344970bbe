"""Setup checklist steps for a new network: its members, then their representatives."""

from django.urls import reverse

from association.membership.dues import first_steps as dues_first_steps  # noqa: F401
from association.membership.models import Membership
from association.membership.representatives import services
from cms.backoffice import first_steps


@first_steps.register(
    "Importer vos adhérents",
    lambda: reverse("imports:upload", args=["memberships"]),
    rank=50,
    permission="membership.add_membership",
    description="Un seul tableur suffit : organisations, collèges, dates d’adhésion, représentants et "
    "cotisations. Sans tableur, cliquez sur « Ajouter un adhérent » dans Adhérents › Organisations.",
)
def has_active_memberships() -> bool:
    return Membership.objects.active().exists()


@first_steps.register(
    "Inviter les représentants",
    "representative:inviter",
    rank=70,
    permission="membership.add_representative",
    description="Invitez-les tous en une fois à créer leur compte, pour suivre leur "
    "adhésion et leurs factures.",
)
def has_onboarded_representatives() -> bool:
    return services.has_onboarding_started()
