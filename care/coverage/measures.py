"""Coverage by department: the number of services for each care, and of people who live far from one."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from typing import TYPE_CHECKING

from association.organisations.models import SupportiveCare
from association.organisations.territory import network_departments
from association.organisations.towns import get_department_towns
from care.care_services import areas
from care.care_services.kinds import SERVICE_KINDS_BY_CODE
from care.care_services.needs import CHEMOTHERAPY_AT_HOME, NEEDS_BY_CODE
from care.care_services.search import get_public_services
from care.coverage.rules import count_unreached, find_towns_within
from care.trials.models import Trial, TrialSite
from cms.core import shared_cache
from cms.core.dated import today
from cms.core.french import format_list, format_percent

if TYPE_CHECKING:
    from care.models import CareService


NEAR_KM = 30
FAR_KM = 60
MEASURED_CARES = (SupportiveCare.Basket.CORE, SupportiveCare.Basket.COMPLEMENTARY)


@dataclass(frozen=True)
class CoverageMeasure:
    """The coverage of one supportive care or one kind of service.

    Attributes:
        counts: The number of services, by department code.
        population_beyond: The population out of reach, as {distance in km: {department code: inhabitants}}.
        at_home: Whether this is home care. A town is then covered if it is served, whatever the distance.
        reached: The indexes of the towns within reach, by distance in km.
        places: The (latitude, longitude) of the services. Home care has none.
    """

    code: str
    label: str
    counts: Counter
    population_beyond: dict
    at_home: bool
    reached: dict
    places: set


@dataclass(frozen=True)
class CoverageTable:
    headings: list[str]
    rows: list[list[str | int]]


class RegionalCoverage:
    """The coverage of the region by public, unsuspended services, including those outside its borders."""

    def __init__(self):
        self.departments = list(network_departments())
        self.towns = []
        self.people = defaultdict(dict)
        towns = [(town, item.code) for item in self.departments for town in get_department_towns(item.code)]
        for town, code in sorted(towns, key=lambda pair: pair[0].longitude):
            self.people[code][len(self.towns)] = town.population
            self.towns.append(town)
        self.population = {
            department.code: sum(self.people[department.code].values()) for department in self.departments
        }
        positions = [(town.latitude, town.longitude) for town in self.towns]
        self._within = cache(lambda place, limit: find_towns_within(positions, place, limit))
        self.measures = shared_cache.cached(
            f"care.coverage.{today()}.{list(self.population)}",
            lambda: [self._measure(*subject) for subject in _iter_measured_cares()],
        )

    def _measure(
        self, code: str, label: str, services: list[CareService], at_home: bool = False
    ) -> CoverageMeasure:
        if at_home:
            parts = set().union(*(areas.split_area(service.towns_served) for service in services))
            served = {
                index for index, town in enumerate(self.towns) if parts & areas.get_parts_covering(town)
            }
            reached = dict.fromkeys((NEAR_KM, FAR_KM), served)
            places = set()
        else:
            # Positions are rounded to about a kilometre, so that services in the same town count as one
            # place.
            places = {
                tuple(round(degrees, 2) for degrees in service.map_position)
                for service in services
                if service.map_position
            }
            reached = {
                limit: set().union(*(self._within(position, limit) for position in places))
                for limit in (NEAR_KM, FAR_KM)
            }
        population_beyond = {
            limit: {
                department.code: count_unreached(self.people[department.code], indexes)
                for department in self.departments
            }
            for limit, indexes in reached.items()
        }
        return CoverageMeasure(
            code,
            label,
            Counter(code for service in services for code in service.departments),
            population_beyond,
            at_home,
            reached,
            places,
        )

    def format_share_beyond(self, measure: CoverageMeasure, limit: int) -> str:
        """Format the share of the region's population more than `limit` km away, such as « 12,5 % »."""
        return format_percent(sum(measure.population_beyond[limit].values()), sum(self.population.values()))

    def finding(self, measure: CoverageMeasure) -> str:
        """Name in a French sentence the departments where most people are out of reach; empty if none."""
        far = []
        for department in self.departments:
            out_of_reach = measure.population_beyond[FAR_KM][department.code]
            population = self.population[department.code]
            if 2 * out_of_reach > population:
                far.append(f"{department.name} ({format_percent(out_of_reach, population)})")
        predicate = (
            "ne sont pas desservis" if measure.at_home else f"n’ont aucune offre à moins de {FAR_KM} km"
        )
        if far and len(far) == len(self.departments):
            return f"Dans tous les départements, la plupart des habitants {predicate}."
        return f"La plupart des habitants {predicate} : {format_list(far)}." if far else ""

    def distances(self) -> CoverageTable:
        """Return the table of the population share far from each kind of care."""
        rows: list[list[str | int]] = []
        for measure in self.measures:
            far_share = self.format_share_beyond(measure, FAR_KM)
            if measure.at_home:
                rows.append([measure.label, f"Non desservis : {far_share}", ""])
            else:
                rows.append([measure.label, self.format_share_beyond(measure, NEAR_KM), far_share])
        return CoverageTable(["Soin", f"À plus de {NEAR_KM} km", f"À plus de {FAR_KM} km"], rows)

    def grid(self) -> CoverageTable:
        """Return the table of service counts by kind of care and department."""
        codes = [department.code for department in self.departments]
        rows: list[list[str | int]] = []
        for measure in self.measures:
            counts = [measure.counts[code] for code in codes]
            rows.append([measure.label, *counts])
        return CoverageTable(["Soin", *codes], rows)


def _iter_measured_cares() -> Iterator[tuple]:
    """Yield the arguments of RegionalCoverage._measure() for each supportive care and kind of service."""
    # Many services share an organisation, which a join would load again for each.
    services = [
        service
        for service in get_public_services().select_related(None).prefetch_related("organisation")
        if not service.is_suspended
    ]
    offered = set(get_public_services().order_by().values_list("pk", "care_types"))
    for care in SupportiveCare.objects.filter(in_use=True, basket__in=MEASURED_CARES):
        # Fertility centres are measured below, as a kind of service.
        if care.code != "preservation-fertilite":
            yield care.code, care.label, [service for service in services if (service.pk, care.pk) in offered]
    for kind in SERVICE_KINDS_BY_CODE.values():
        if kind.is_measured:
            yield (
                kind.code,
                kind.label,
                [service for service in services if service.kind == kind.code],
                kind.is_territorial,
            )
    yield (
        "essais",
        "Essais cliniques",
        list(TrialSite.objects.recruiting().filter(trial__in=Trial.objects.public())),
    )
    authorised = [service for service in services if service.gives_chemotherapy]
    yield CHEMOTHERAPY_AT_HOME, NEEDS_BY_CODE[CHEMOTHERAPY_AT_HOME].label, authorised, True
