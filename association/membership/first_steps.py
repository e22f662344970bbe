"""Setup checklist steps for a new network: colleges, founding texts, members and representatives."""

from association.membership.models import College, FoundingText, Membership, MembershipRules
from association.membership.representatives import services
from cms.backoffice import first_steps


@first_steps.register(
    "Créer les collèges",
    "college:index",
    rank=20,
    permission="membership.add_college",
    description="Les familles d’adhérents de vos statuts : adhésions, sièges et cotisations en dépendent.",
)
def has_colleges() -> bool:
    return College.objects.exists()


@first_steps.register(
    "Déposer les textes fondateurs",
    "foundingtext:index",
    rank=30,
    permission="membership.add_foundingtext",
    description="Convention, charte : ce que signe une organisation pour devenir membre. Vos statuts n’en "
    "demandent pas ? Dites-le dans Paramètres, « Règles d’adhésion ».",
)
def has_required_founding_texts() -> bool:
    required = set(MembershipRules.current().required_texts)
    return required <= set(FoundingText.objects.values_list("kind", flat=True))


@first_steps.register(
    "Enregistrer les adhésions",
    "membership:index",
    rank=50,
    permission="membership.add_membership",
    description="Qui est membre, dans quel collège et depuis quand : la carte se remplit.",
)
def has_active_memberships() -> bool:
    return Membership.objects.active().exists()


@first_steps.register(
    "Désigner les représentants et les inviter",
    "representative:index",
    rank=70,
    permission="membership.add_representative",
    description="Ils reçoivent lettres et convocations pour leur organisation. Un seul geste leur écrit "
    "à tous comment ouvrir leur espace.",
)
def has_onboarded_representatives() -> bool:
    return services.has_onboarding_started()
