"""The setup checklist step for a new network: invite a second administrator."""

from django.db.models import Q

from association.people.models import User
from cms.backoffice import first_steps
from cms.backoffice.roles import Role


@first_steps.register(
    "Inviter un deuxième administrateur",
    "staff_invite",
    rank=110,
    permission="people.manage_roleassignment",
    description="Cette personne pourra rétablir votre accès si vous perdez votre téléphone. "
    "Attribuez-lui le rôle "
    f"« {Role.NETWORK_ADMINISTRATOR.label} ».",
)
def has_second_administrator() -> bool:
    administrators = Q(is_superuser=True) | Q(groups__name=Role.NETWORK_ADMINISTRATOR.label)
    return User.objects.filter(administrators, is_active=True).distinct().count() > 1
