"""Which organisations should have a sentinel, and have none."""

from django.db.models import Q

from association.organisations.models import Organisation
from observatory.models import Sentinel

#: Besides the authorised facilities: hospitals at home, and the committees of the Ligue contre le cancer.
TYPES = ("had", "comite-ligue")


def without_a_sentinel():
    concerned = Q(pk__in=Organisation.objects.authorised().values("pk")) | Q(type__code__in=TYPES)
    watched = Sentinel.objects.serving().values("organisation")
    return Organisation.objects.open().filter(concerned).exclude(pk__in=watched)
