"""The refusal of invitations, which follows a person to a new address."""

from django.dispatch import receiver

from association.people.models import Person, PersonEmail
from association.people.services.emails import preferred_address_changed
from training.registration.services import invitation_refusals


@receiver(preferred_address_changed)
def keep_refusal_of_invitations(person: Person, former: str, **kwargs: object) -> None:
    """Pass the refusal of the former mailbox on, unless it is shared and may be somebody else's choice."""
    if not (person.preferred_email and invitation_refusals.find_refusing([former])):
        return
    if not PersonEmail.objects.filter(address=former).exclude(person=person).exists():
        invitation_refusals.refuse_invitations(address=person.preferred_email)
