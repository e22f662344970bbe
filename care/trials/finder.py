"""The public search of clinical trials, and the short lists that boards and cancer pages show.

Nothing that a visitor searches is stored.
"""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from operator import attrgetter
from typing import Any

from django.db.models import Exists, OuterRef, Prefetch, Q, prefetch_related_objects

from association.organisations.models import TumourSite
from care.care_services.needs import EVERYDAY_SITE_LABELS
from care.facilities.rules import distance_km
from care.territories import DirectorySearch
from care.trials import rules
from care.trials.models import Trial, TrialQuerySet, TrialSite
from care.trials.rules import Recruitment
from cms.core import shared_cache
from cms.core.dated import today
from cms.core.query_filters import get_chosen

MAX_QUERY_LENGTH = 100
MAX_NEARBY_TRIALS = 3
MAX_LISTED_SITES = 3
#: The sites within this distance of each other are in the same town, for the order of the trials.
DISTANCE_STEP_KM = 20

Position = tuple[float, float]


@dataclass(frozen=True)
class Choice:
    """An option of a list of the form."""

    value: str
    label: str


ADULT = Choice("adulte", "Adulte")
CHILD = Choice("enfant", "Enfant")
PHASES = tuple(Choice(phase, f"Phase {phase}") for phase in ("I", "II", "III", "IV"))
RADII = tuple(Choice(str(km), f"Moins de {km} km") for km in (30, 60, 100, 150))


def get_distance(origin: Position | None, position: Position | None) -> float | None:
    """Return the distance in kilometres, in a straight line, or None if either end is unknown."""
    return distance_km(origin, position) if origin and position else None


@dataclass(frozen=True)
class SiteResult:
    """A site of a trial, with its distance in kilometres if a place is known."""

    site: TrialSite
    distance: float | None

    @property
    def rank(self) -> tuple[int, float]:
        distance = math.inf if self.distance is None else self.distance
        return Recruitment.values.index(self.site.status), distance


def rank_sites(sites: Iterable[TrialSite], origin: Position | None) -> list[SiteResult]:
    """Return the sites, open ones first, then the nearest. Two that would read the same are given once."""
    results = [SiteResult(site, get_distance(origin, site.map_position)) for site in sites]
    distinct: dict[tuple[str, str], SiteResult] = {}
    for result in sorted(results, key=lambda result: (result.rank, not result.site.contact_phone)):
        distinct.setdefault((str(result.site), result.site.status), result)
    return list(distinct.values())


@dataclass(frozen=True)
class TrialResult:
    """A trial of the results, with the sites that meet the search, best first."""

    trial: Trial
    sites: list[SiteResult]
    excerpt: rules.Criterion | None = None

    @property
    def first_sites(self) -> list[SiteResult]:
        return self.sites[:MAX_LISTED_SITES]

    @property
    def other_site_count(self) -> int:
        return len(self.sites[MAX_LISTED_SITES:])


@dataclass(frozen=True, order=True)
class TrialRank:
    """The place of a trial in the results: its fields are compared in order.

    Attributes:
        status: The index in Recruitment of its best site.
        word_place: 0 if the searched words are in its title, 1 in its inclusion criteria, otherwise 2.
    """

    status: int
    word_place: int
    distance_step: float
    is_for_any_tumour: bool
    negative_pk: int

    @property
    def pk(self) -> int:
        return -self.negative_pk

    @property
    def is_open(self) -> bool:
        return Recruitment.values[self.status] == Recruitment.OPEN


def get_public_trials() -> TrialQuerySet:
    """Return the public trials, with their organs and their listed sites."""
    sites = TrialSite.objects.listed().select_related("organisation")
    return (
        Trial.objects.public().defer("search_text").prefetch_related(Prefetch("sites", sites), "tumour_sites")
    )


def _load_tumour_sites() -> list[TumourSite]:
    return list(TumourSite.objects.filter(in_use=True))


def _names_tumour_sites(sites: Iterable[TumourSite]) -> Exists:
    """Return whether a site's trial names one of these organs, rather than any solid tumour."""
    links = Trial.tumour_sites.through.objects.filter(trial=OuterRef("trial"), tumoursite__in=list(sites))
    return Exists(links)


class TrialSearch(DirectorySearch):
    """A visitor's filters: organ, adult or child, phase, town, distance and words."""

    audiences = (ADULT, CHILD)
    phases = PHASES
    radii = RADII

    def __init__(self, query: Mapping[str, str]) -> None:
        super().__init__(query)
        value = attrgetter("value")
        tumour_sites = shared_cache.cached("care.tumour_sites", _load_tumour_sites)
        self.organs = [
            Choice(site.code, EVERYDAY_SITE_LABELS.get(site.code, site.label)) for site in tumour_sites
        ]
        self.organ = get_chosen("Cancer", query.get("localisation"), self.organs, value)
        self.tumour_sites = [site for site in tumour_sites if self.organ and site.code == self.organ.value]
        self.audience = get_chosen("Âge", query.get("public"), self.audiences, value)
        self.phase = get_chosen("Phase", query.get("phase"), PHASES, value)
        self.radius = get_chosen("Distance", query.get("distance"), RADII, value)
        self.words = " ".join(query.get("mots", "")[:MAX_QUERY_LENGTH].replace("\0", " ").split())
        self.patterns = rules.get_search_patterns(self.words)
        self.origin = (self.town.latitude, self.town.longitude) if self.town else None

    @property
    def has_more_filters(self) -> bool:
        return bool(self.audience or self.phase or self.radius)

    @property
    def is_filtered(self) -> bool:
        return bool(self.organ or self.words or self.has_more_filters)

    @property
    def lacks_town(self) -> bool:
        """Whether a distance was chosen, but no town to measure it from."""
        return bool(self.radius) and not self.town_query

    def get_trials(self) -> TrialQuerySet:
        trials = Trial.objects.public().matching(self.words)
        for site in self.tumour_sites:
            trials = trials.for_tumour_site(site)
        if self.audience:
            trials = trials.filter(Q(for_children=True) if self.audience == CHILD else Q(for_adults=True))
        if self.phase:
            phases = [phase for phase in rules.Phase.values if self.phase.value in phase.split("/")]
            trials = trials.filter(phase__in=phases)
        return trials

    def is_in_radius(self, distance: float | None) -> bool:
        if not (self.radius and self.origin):
            return True
        return distance is not None and distance <= int(self.radius.value)

    def get_ranks(self) -> list[TrialRank]:
        """Return the rank of each trial that meets the search, in order, without loading the trials."""
        trials = self.get_trials()
        word_places = self._get_word_places(trials)
        sites = TrialSite.objects.listed().filter(trial__in=trials)
        sites = sites.annotate(names_organ=_names_tumour_sites(self.tumour_sites))
        ranks = defaultdict(list)
        columns = ("trial", "status", "latitude", "longitude", "names_organ")
        for pk, status, latitude, longitude, names_organ in sites.order_by().values_list(*columns):
            distance = get_distance(self.origin, None if latitude is None else (latitude, longitude))
            if self.is_in_radius(distance):
                step = math.inf if distance is None else distance // DISTANCE_STEP_KM
                status_rank = Recruitment.values.index(status)
                ranks[pk].append(TrialRank(status_rank, word_places.get(pk, 0), step, not names_organ, -pk))
        return sorted(min(site_ranks) for site_ranks in ranks.values())

    def _get_word_places(self, trials: TrialQuerySet) -> dict[int, int]:
        if not self.patterns:
            return {}
        return {
            pk: rules.get_word_place(text, self.patterns)
            for pk, text in trials.values_list("pk", "search_text")
        }

    def load_results(self, ranks: Sequence[TrialRank]) -> list[TrialResult]:
        """Return the results for one page of ranks."""
        rows = TrialSite.objects.listed().filter(trial__in=[rank.pk for rank in ranks])
        sites_by_trial = defaultdict(list)
        for site in rows.select_related("trial", "organisation").defer("trial__search_text"):
            sites_by_trial[site.trial_id].append(site)
        trials = [sites_by_trial[rank.pk][0].trial for rank in ranks if rank.pk in sites_by_trial]
        prefetch_related_objects(trials, "tumour_sites")
        results = []
        for trial in trials:
            ranked_sites = rank_sites(sites_by_trial[trial.pk], self.origin)
            sites = [result for result in ranked_sites if self.is_in_radius(result.distance)]
            excerpt = rules.find_excerpt(trial.criteria, self.patterns) if self.patterns else None
            results.append(TrialResult(trial, sites, excerpt))
        return results


@dataclass(frozen=True)
class NearbyTrials:
    """How many trials are open in the region for some organs, and the first few, each at its nearest site."""

    count: int
    first: list[SiteResult]


def _load_open_sites(tumour_sites: Sequence[TumourSite], for_children: bool | None) -> list[Any]:
    """Return the open sites for `get_nearby_trials()`, with `names_organ`, their trial and facility."""
    public = Trial.objects.public()
    trials = public.none() if tumour_sites else public
    for tumour_site in tumour_sites:
        trials |= public.for_tumour_site(tumour_site)
    if for_children is not None:
        trials = trials.filter(Q(for_children=True) if for_children else Q(for_adults=True))
    sites = TrialSite.objects.recruiting().filter(trial__in=trials).select_related("trial", "organisation")
    sites = sites.defer("trial__criteria", "trial__search_text").annotate(
        names_organ=_names_tumour_sites(tumour_sites)
    )
    return list(sites)


def get_nearby_trials(
    tumour_sites: Sequence[TumourSite], *, origin: Position | None, for_children: bool | None
) -> NearbyTrials:
    """Return the open trials for any of these organs, the nearest first, in one query.

    Args:
        tumour_sites: If there is none, every trial counts.
        for_children: True for the trials that take children, False for those that take adults, None for all.
    """
    key = f"care.open_trials.{today()}.{[site.pk for site in tumour_sites]}.{for_children}"
    sites = shared_cache.cached(key, lambda: _load_open_sites(tumour_sites, for_children), copy=False)
    ranked = []
    for site in sites:
        distance = get_distance(origin, site.map_position)
        step = math.inf if distance is None else distance // DISTANCE_STEP_KM
        ranked.append(
            (TrialRank(0, 0, step, not site.names_organ, -site.trial_id), SiteResult(site, distance))
        )
    by_trial: dict[int, SiteResult] = {}
    for rank, result in sorted(ranked, key=lambda pair: pair[0]):
        by_trial.setdefault(rank.pk, result)
    return NearbyTrials(len(by_trial), list(by_trial.values())[:MAX_NEARBY_TRIALS])
