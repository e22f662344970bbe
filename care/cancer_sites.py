"""A summary of what the directories hold for one cancer site."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass

from django.db.models import Exists, Q, Value

from association.organisations.models import Organisation, TreatmentLicence, TumourSite
from association.organisations.territory import network_departments
from care.boards.models import TumorBoard
from care.care_services.kinds import SERVICE_KINDS_BY_CODE, ServiceKind
from care.care_services.models import CareService
from care.care_services.search import ServiceSearch, get_site_condition
from care.facilities.rules import LICENCES_BY_ORGAN, SEPARATELY_LICENSED_ORGANS, Organ


@dataclass(frozen=True)
class CareOffer:
    """The public directory entries for a cancer site.

    Attributes:
        facility_count: The number of facilities licensed for the surgery of the organ.
        separate_organs: The organs of this cancer site whose surgery needs another licence.
        board_departments: The (code, name) of the departments that have a board, by code.
        services: (kind, number of services), for the patients' services that are listed by tumour site.
    """

    facility_count: int
    separate_organs: tuple[Organ, ...]
    board_count: int
    board_departments: list[tuple[str, str]]
    services: list[tuple[ServiceKind, int]]

    common_needs = ServiceSearch.common_needs


def get_care_offer(site: TumourSite | None, organ: str) -> CareOffer:
    """Count the entries that the directories list for a tumour site and an Organ value, in one query."""
    licences = TreatmentLicence.objects.active().filter(activity__code__in=LICENCES_BY_ORGAN.get(organ, ()))
    in_region = Q(department__in=network_departments()) | Q(department=None) | ~Exists(network_departments())
    facilities = Organisation.objects.open().filter(in_region, pk__in=licences.values("organisation"))
    rows = facilities.order_by().values_list(Value("facility"), Value(""), Value(""))
    if site:
        boards = TumorBoard.objects.public().for_tumour_sites(site).order_by()
        services = CareService.objects.public().filter(get_site_condition(site)).order_by()
        rows = rows.union(
            boards.values_list(Value("board"), "organisation__department", "organisation__department__name"),
            services.values_list("kind", Value(""), Value("")),
            all=True,
        ).order_by()
    counts = Counter(kind for kind, _, _ in rows)
    kinds = [kind for kind in SERVICE_KINDS_BY_CODE.values() if "sites" in kind.fields]
    return CareOffer(
        facility_count=counts["facility"],
        separate_organs=SEPARATELY_LICENSED_ORGANS.get(organ, ()),
        board_count=counts["board"],
        board_departments=sorted({(code, name) for _, code, name in rows if code}),
        services=[(kind, counts[kind.code]) for kind in kinds if counts[kind.code] and kind.is_for_patients],
    )
