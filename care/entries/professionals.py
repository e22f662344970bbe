"""Access to the contact details that are reserved for health professionals."""

from django.db.models import Q
from django.http import HttpRequest

from association.people.accounts.middleware import can_use_roles
from association.people.models import Affiliation, Person
from care.entries.models.contacts import DirectoryContact


def is_professional(request: HttpRequest) -> bool:
    """Return whether the user is a verified health professional or a staff member.

    Anyone can create an account and claim to be a doctor, so an unverified profile is not enough.
    """
    user = request.user
    if not user.is_authenticated:
        return False
    works_in_care = (
        Q(professions__isnull=False)
        | Q(pk__in=Affiliation.objects.active().values("person"))
        | Q(pk__in=DirectoryContact.objects.active().values("person"))
    )
    verified = Person.objects.filter(works_in_care, user=user, to_confirm="", departed_on=None)
    return verified.exists() or (user.has_perm("care.view_tumorboard") and can_use_roles(request))
