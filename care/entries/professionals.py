"""Who may read the contacts that are for professionals only."""

from django.db.models import Q

from association.people.accounts.middleware import role_opens
from association.people.models import Affiliation, Person
from care.entries.models.keepers import Keeper


def is_professional(request):
    """Whether who asks is somebody the network vouches for as working in care, or of its staff.

    Anybody may open an account and call themselves a doctor: what they alone say is not enough.
    """
    user = request.user
    if not user.is_authenticated:
        return False
    works = (
        Q(professions__isnull=False)
        | Q(pk__in=Affiliation.objects.active().values("person"))
        | Q(pk__in=Keeper.objects.active().values("person"))
    )
    known = Person.objects.filter(works, user=user, to_confirm="", gone_on=None)
    return known.exists() or (user.has_perm("care.view_tumorboard") and role_opens(request))
