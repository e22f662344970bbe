"""Setup checklist steps for a new network: colleges, founding texts, members and representatives."""

from django.urls import reverse

from association.membership.dues import first_steps as dues_first_steps  # noqa: F401
from association.membership.models import College, FoundingText, Membership, MembershipRules
from association.membership.representatives import services
from cms.backoffice import first_steps


@first_steps.register(
    "Créer les collèges",
    "college:index",
    rank=20,
    permission="membership.add_college",
    description="Les catégories d’adhérents prévues par vos statuts. Adhésions, sièges et cotisations en "
    "dépendent. L’import de vos adhérents peut les créer pour vous.",
)
def has_colleges() -> bool:
    return College.objects.exists()


@first_steps.register(
    "Ajouter les textes fondateurs",
    "foundingtext:index",
    rank=30,
    permission="membership.add_foundingtext",
    description="Les textes à signer pour devenir membre (convention, charte). Ils ne sont "
    "pas exigés des adhérents importés. Si vos statuts n’en prévoient pas, indiquez-le "
    "dans Adhérents › Adhésions › Règles d’adhésion.",
)
def has_required_founding_texts() -> bool:
    required = set(MembershipRules.current().required_texts)
    return required <= set(FoundingText.objects.values_list("kind", flat=True))


@first_steps.register(
    "Importer vos adhérents",
    lambda: reverse("imports:upload", args=["memberships"]),
    rank=50,
    permission="membership.add_membership",
    description="Un seul tableur suffit : organisations, collèges, dates d’adhésion, représentants et "
    "cotisations. Sans tableur, saisissez-les dans Adhérents › Adhésions.",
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
