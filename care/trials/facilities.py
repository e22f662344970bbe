"""The facilities that staff may choose for the names that the register gives to sites."""

from __future__ import annotations

import re
from collections.abc import Collection
from dataclasses import dataclass

from django.db.models import Exists, OuterRef, Q

from association.organisations.models import Organisation
from association.organisations.rules.name_words import (
    COMMON_WORDS,
    LINKING_WORDS,
    normalise_organisation_name,
)
from care.trials.models import TrialSite

SMALL_WORDS = {word.lower() for word in LINKING_WORDS} | {"of", "the"}
#: The words of a name that do not tell one facility from another.
GENERIC_WORDS = {word.lower() for word in COMMON_WORDS} | {
    "saint",
    "st",
    "oncologie",
    "cancerologie",
    "chu",
    "ch",
}
UNIVERSITY_HOSPITAL_PATTERN = re.compile(
    r"\b(chru|uh|university hospital|centre hospitalier (regional )?universitaire)\b"
)


@dataclass(frozen=True)
class SiteName:
    """A name that awaits its facility: the first site that has it, and the number of trials that use it."""

    site: TrialSite
    trial_count: int


def get_names_to_match() -> list[SiteName]:
    """Return the distinct names of the sites to match, by town and in alphabetical order."""
    by_key: dict[str, list[TrialSite]] = {}
    for site in TrialSite.objects.to_match().order_by("pk"):
        by_key.setdefault(site.key, []).append(site)
    names = [SiteName(sites[0], len(sites)) for sites in by_key.values()]
    return sorted(names, key=lambda name: (name.site.town, name.site.key))


class FacilityChoices:
    """The open organisations of the departments of some sites, and those that the sites already have."""

    def __init__(self, sites: Collection[TrialSite]) -> None:
        nearby = Organisation.objects.open().filter(department__in={site.department_code for site in sites})
        chosen_ids = [site.organisation_id for site in sites if site.organisation_id]
        organisations = Organisation.objects.filter(Q(pk__in=nearby) | Q(pk__in=chosen_ids))
        is_authorised = Exists(Organisation.objects.authorised().filter(pk=OuterRef("pk")))
        self.organisations = list(organisations.annotate(is_authorised=is_authorised).order_by("search_text"))

    def get_in_town(self, site: TrialSite) -> list[Organisation]:
        return [organisation for organisation in self.organisations if organisation.town == site.town]

    def get_groups(self, site: TrialSite) -> list[tuple[str, list[tuple[int, str]]]]:
        """Return the option groups for a site: its town, then the rest of its department."""
        in_town = [(organisation.pk, str(organisation)) for organisation in self.get_in_town(site)]
        elsewhere = [
            (organisation.pk, f"{organisation}, {organisation.town}")
            for organisation in self.organisations
            if organisation.town != site.town
            and (
                organisation.department_id == site.department_code or organisation.pk == site.organisation_id
            )
        ]
        groups = [(site.town, in_town), ("Ailleurs dans le département", elsewhere)]
        return [(label, choices) for label, choices in groups if choices]

    def suggest(self, site: TrialSite) -> int | None:
        """Return the id of the facility of the town whose name is clearly the closest, or None.

        Between namesakes, the one that is authorised to treat cancer is preferred.
        """
        words = _get_words(site.name, site.town)
        scores = {}
        for organisation in self.get_in_town(site):
            own = _get_words(str(organisation), site.town)
            distinctive = (words & own) - GENERIC_WORDS
            if distinctive or (own and own <= words):
                is_authorised = vars(organisation)["is_authorised"]
                scores[organisation.pk] = (len(distinctive), is_authorised, len(words & own), -len(own))
        best = [pk for pk, score in scores.items() if score == max(scores.values())]
        return best[0] if len(best) == 1 else None


def _get_words(name: str, town: str) -> set[str]:
    """Return the words of a name, without its town, and with "chu" or "ch" however it spells them."""
    text = UNIVERSITY_HOSPITAL_PATTERN.sub("chu", normalise_organisation_name(name))
    words = set(text.replace("centre hospitalier", "ch").split())
    return words - SMALL_WORDS - set(normalise_organisation_name(town).split())
