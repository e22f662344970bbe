"""The organisations that should have a sentinel and have none."""

from __future__ import annotations

from django.db.models import Q, QuerySet

from association.organisations.models import Organisation
from observatory.models import Sentinel

#: The organisation types that need a sentinel besides authorised facilities: hospital-at-home services and
#: the committees of the Ligue contre le cancer.
EXTRA_ORGANISATION_TYPES = ("had", "comite-ligue")


def get_organisations_without_sentinel() -> QuerySet[Organisation]:
    concerned = Q(pk__in=Organisation.objects.authorised().values("pk")) | Q(
        type__code__in=EXTRA_ORGANISATION_TYPES
    )
    covered = Sentinel.objects.in_office().values("organisation")
    return Organisation.objects.open().filter(concerned).exclude(pk__in=covered)
