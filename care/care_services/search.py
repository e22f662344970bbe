"""The public search of care services, which ranks the most useful results first."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from operator import attrgetter

from django.db.models import Case, Q, QuerySet, Value, When

from association.organisations.models import TumourSite
from association.organisations.towns import Town, normalize_town_name
from care.boards.rules.sites import EVERY_ORGAN, NOT_ORGANS
from care.care_services import areas
from care.care_services.kinds import SERVICE_KINDS_BY_CODE
from care.care_services.models import CareService
from care.care_services.needs import (
    CHEMOTHERAPY_AT_HOME,
    EVERYDAY_SITE_LABELS,
    NEED_GROUPS,
    NEEDS_BY_CODE,
    Need,
)
from care.facilities.rules import distance_km
from care.territories import DirectorySearch
from cms.core.dated import today
from cms.core.query_filters import get_chosen

#: Within this distance, being open to all, then free, ranks a service higher than being close.
NEARBY_RADIUS_KM = 30


def get_public_services() -> QuerySet[CareService]:
    """Return the public services, with their organisations and their announced changes."""
    return CareService.objects.public().with_announced_changes().select_related("organisation")


def get_similar_services(service: CareService) -> QuerySet[CareService]:
    """Return the public services of the same kind that share one of its cares, if it lists any.

    Those of a service for children take children too. The result is empty if the service's town is unknown.
    """
    same_kind = get_public_services().filter(kind=service.kind)
    if service.for_children:
        same_kind = same_kind.filter(for_children=True)
    if not service.known_town:
        same_kind = same_kind.none()
    care_types = list(service.care_types.all())
    return same_kind.filter(care_types__in=care_types).distinct() if care_types else same_kind


def get_need_condition(need: Need, *, professional: bool = False) -> Q:
    """Return the filter that selects the services meeting a need.

    Professionals also see home care teams that are trained for chemotherapy but not yet authorised.
    """
    if need.code == CHEMOTHERAPY_AT_HOME:
        authorised = Q(chemo_authorised_on__lte=today())
        return authorised | Q(chemo_trained_on__lte=today()) if professional else authorised
    offering = CareService.care_types.through.objects.filter(supportivecare__code__in=need.care_types)
    return Q(kind__in=need.kinds) | Q(pk__in=offering.values("careservice"))


def get_site_condition(site: TumourSite) -> Q:
    """Return the filter that selects the services for a tumour site. One that names no site covers all."""
    site_links = CareService.sites.through.objects.values("careservice")
    links = site_links.filter(tumoursite=site)
    if site.code not in NOT_ORGANS:
        links |= site_links.filter(tumoursite__code=EVERY_ORGAN)
    return Q(pk__in=links) | ~Q(pk__in=site_links)


@dataclass
class ServiceResult:
    """A care service in the search results.

    Attributes:
        distance: Straight-line distance in kilometres, or None if unknown.
        serves_town: Whether the town searched for is among those that the service serves.
    """

    service: CareService
    distance: float | None = None
    serves_town: bool = False

    @property
    def rank(self) -> tuple[float, ...]:
        """The sort key: availability, then distance. Among nearby services, openness and price come first."""
        service = self.service
        distance = 0 if self.serves_town else self.distance
        unavailable = service.is_suspended or service.is_reported_closed
        if distance is not None and distance > NEARBY_RADIUS_KM:
            return (unavailable, 1, distance)
        price = {service.Price.FREE: 0, service.Price.PAID: 2}.get(service.price, 1)
        band = 2 if distance is None else 0
        return (unavailable, band, not service.open_to_all, price, distance or 0)


def rank_services(services: Iterable[CareService], town: Town | None = None) -> list[ServiceResult]:
    """Return the services as search results, best first.

    With a town, distances are measured from it, and territorial services that do not serve it are left out.
    """
    results = [ServiceResult(service) for service in services]
    if town:
        names = areas.get_parts_covering(town)
        for result in results:
            result.serves_town = not names.isdisjoint(areas.split_area(result.service.towns_served))
            if position := result.service.map_position:
                result.distance = distance_km((town.latitude, town.longitude), position)
        results = [
            result
            for result in results
            if result.serves_town or not result.service.kind_definition.is_territorial
        ]
    return sorted(results, key=lambda result: result.rank)


def is_everything_far(results: Iterable[ServiceResult]) -> bool:
    """Return whether the nearest located service is beyond NEARBY_RADIUS_KM, and none serves the town."""
    distances = (0 if result.serves_town else result.distance for result in results)
    return min((km for km in distances if km is not None), default=0) > NEARBY_RADIUS_KM


class ServiceSearch(DirectorySearch):
    """A visitor's filters: need, town, kind, department, tumour site, price, home visits."""

    kinds = tuple(kind for kind in SERVICE_KINDS_BY_CODE.values() if kind.is_for_patients)
    professional_kinds = tuple(kind for kind in SERVICE_KINDS_BY_CODE.values() if not kind.is_for_patients)
    needs = tuple(NEEDS_BY_CODE.values())
    need_groups = NEED_GROUPS
    common_needs = tuple(need for need in needs if need.is_common)

    def __init__(self, query: Mapping[str, str], *, professional: bool = False) -> None:
        self.professional = professional
        self.is_asked = bool(query)
        code = attrgetter("code")
        self.need = get_chosen("Besoin", query.get("pour"), self.needs, code)
        self.kind = get_chosen("Type", query.get("type"), SERVICE_KINDS_BY_CODE.values(), code)
        super().__init__(query)
        self.department = get_chosen("Département", query.get("departement"), self.departments, code)
        if not self.town:
            for department in self.departments:
                if normalize_town_name(department.name) == normalize_town_name(self.town_query):
                    self.department = department
                    self.town_query = ""
                    break
        self.sites = []
        if self._is_by_site():
            labels = [When(code=site, then=Value(label)) for site, label in EVERYDAY_SITE_LABELS.items()]
            sites = TumourSite.objects.filter(in_use=True)
            self.sites = list(sites.annotate(everyday_label=Case(*labels, default="label")))
        self.site = get_chosen("Localisation", query.get("localisation"), self.sites, code)
        self.free = bool(get_chosen("Gratuit", query.get("gratuit"), ["oui"]))
        self.at_home = bool(get_chosen("À domicile", query.get("domicile"), ["oui"]))

    def _serves_territory(self, service: CareService) -> bool:
        if self.area_parts & areas.split_area(service.towns_served):
            return True
        town = service.known_town
        return town is not None and self.is_in_territory(town.postcode, town.name)

    def _is_by_site(self) -> bool:
        """Return whether the chosen kind, or else a kind that meets the chosen need, lists tumour sites."""
        if self.kind:
            return "sites" in self.kind.fields
        if self.need:
            return any("sites" in SERVICE_KINDS_BY_CODE[kind].fields for kind in self.need.kinds)
        return False

    def get_results(self) -> list[ServiceResult]:
        """Return the ranked results."""
        services = list(get_public_services().filter(self._condition()))
        if self.department:
            services = [service for service in services if self.department.code in service.departments]
        if self.territory:
            services = [service for service in services if self._serves_territory(service)]
        return rank_services(services, self.town)

    def _condition(self) -> Q:
        condition = get_need_condition(self.need, professional=self.professional) if self.need else Q()
        if self.kind:
            condition &= Q(kind=self.kind.code)
        else:
            condition &= ~Q(kind__in=[kind.code for kind in self.professional_kinds])
        if self.site:
            condition &= get_site_condition(self.site)
        if self.free:
            condition &= Q(price=CareService.Price.FREE)
        if self.at_home:
            condition &= Q(modality=CareService.Modality.AT_HOME) | ~Q(towns_served="")
        return condition

    @property
    def summary(self) -> str:
        """The filters in French, except the town and the kind or need that is the title of the page."""
        criteria = [self.need.label] if self.need and self.kind else []
        if self.site:
            criteria.append(self.site.everyday_label)
        if self.free:
            criteria.append("gratuit")
        if self.at_home:
            criteria.append("à domicile")
        if self.department:
            criteria.append(self.department.name)
        if self.territory:
            criteria.append(self.territory)
        return ", ".join(criteria)
