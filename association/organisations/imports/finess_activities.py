"""The parser for the FINESS+ activities file (finess-activites), which lists the cancer licences of sites.

An activity that a site carries out (activitesExercees) refers to a licence of its legal entity
(activitesAutorisees) through identifiantAutorisation → activiteAeId. That licence supplies any missing
values.

An activity is in service when its state is « A » and its latest event put it into service (ANS, repository
ansforge/finess, use-cases/finess-activites-json-to-table/mapping.md). As in that rule, the licence's term
(dateFinActiviteAutorisee) and its deadline for starting (dateCaduciteAutorisation) end nothing by themselves.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import TYPE_CHECKING

from association.organisations.imports.finess_columns import LicenceResource
from association.organisations.imports.finess_json import JsonNode, iter_legal_entities, read_generation_date
from association.organisations.imports.finess_structures import find_sites_in_latest_file
from association.organisations.imports.finess_values import (
    ACTIVE_STATE,
    INACTIVE_STATE,
    format_file_date_suffix,
    get_finess_department,
)
from association.organisations.imports.site_filter import FinessSiteFilter
from association.organisations.models import TreatmentLicence
from cms.core.dated import ends_after_q, today
from cms.core.errors import BusinessRuleError
from cms.core.french import format_large_count
from cms.imports.reading import FileLine

if TYPE_CHECKING:
    from django.core.files import File


ACTIVITIES_SOURCE = "FINESS+, activités (Agence du numérique en santé)"
#: The codes for « Traitement du cancer » under the regulations of 2022 (nature AMM) and of 2007 (nature AMF).
CANCER_ACTIVITY_CODE = "QA018"
FORMER_CANCER_ACTIVITY_CODE = "18"
#: Modality of 2007 (ANS table TRE_R275) → code in cancer_activities.csv. Nuclear medicine (71) is not listed.
FORMER_MODALITIES = {
    "67": "2007-chimiotherapie",
    "68": "2007-radiotherapie",
    "69": "2007-hors-seuil",
    "70": "2007-curietherapie",
    "71": "",
    "89": "2007-radiotherapie",
    "90": "2007-digestif",
    "91": "2007-sein",
    "92": "2007-urologie",
    "93": "2007-thorax",
    "94": "2007-gynecologie",
    "95": "2007-orl-cmf",
}
#: The events (ANS table TRE_R376) that put an activity into service, or back into it.
STARTING_EVENTS = {"012", "027", "041"}
#: The events that stop, withdraw, close or suspend it.
STOPPING_EVENTS = {"013", "015", "023", "025", "026", "028", "029", "032", "040"}
#: The events that only grant the licence or change its holder.
NEUTRAL_EVENTS = {"010", "021", "022", "024", "030", "031", "033", "037"}
NO_PRACTICE_CODE = "PTS00"
WRONG_FILE_MESSAGE = (
    "Ce fichier JSON n’est pas celui des activités de FINESS+ (« finess-activites ») : aucune activité n’y "
    "est décrite comme attendu."
)


class FinessActivitiesStream:
    """An activities file, read once to validate it and count its rows, then again to produce its lines."""

    headings = [column.column_name for column in LicenceResource.fields.values()]

    def __init__(self, file: File, options: dict) -> None:
        self._file = file
        self._filter = FinessSiteFilter(options)
        self._day = read_generation_date(file, WRONG_FILE_MESSAGE) or today().isoformat()
        site_count = 0
        numbers = set()
        covers_departments = False
        for _, entity in iter_legal_entities(file, WRONG_FILE_MESSAGE):
            if not any(key in entity for key in ("numFiness", "ege", "activitesAutorisees")):
                raise BusinessRuleError(WRONG_FILE_MESSAGE)
            entity_licences = get_entity_licences(entity)
            for site in entity.nodes("ege"):
                site_count += 1
                if self._is_selected_site(site):
                    covers_departments = True
                    if get_site_licences(site, entity_licences, self._day):
                        numbers.add(site.text("numFinessEge"))
        if not covers_departments:  # An extract for another region must not end every licence.
            raise self._filter.build_empty_error()
        self._new_sites = find_sites_in_latest_file(numbers - self._filter.sites)
        self._unlicensed = sorted(
            set(
                TreatmentLicence.objects.filter(ends_after_q(today()))
                .filter(organisation__finess__in=self._filter.open_sites - numbers, source=ACTIVITIES_SOURCE)
                .values_list("organisation__finess", flat=True)
            )
        )
        self.rows = len(numbers) + len(self._unlicensed)
        if not self.rows:
            raise BusinessRuleError(
                f"Aucun site autorisé en cancérologie dans ces départements : {self._filter.description}."
            )
        self.notes = [
            f"Fichier FINESS+{format_file_date_suffix(self._day)} : "
            f"{format_large_count(site_count, 'site lu', 'sites lus')}, "
            f"{format_large_count(len(numbers), 'autorisé', 'autorisés')} "
            "en cancérologie dans les départements choisis. Les activités arrêtées, suspendues ou pas "
            "encore mises en œuvre ne sont pas retenues."
        ]

    def lines(self) -> Iterator[FileLine]:
        """Yield a line for each licensed site, then for each existing site that lost all its licences."""
        number = 0
        for _, entity in iter_legal_entities(self._file, WRONG_FILE_MESSAGE):
            entity_licences = get_entity_licences(entity)
            for site in entity.nodes("ege"):
                number += 1
                if not self._is_selected_site(site):
                    continue
                if site_licences := get_site_licences(site, entity_licences, self._day):
                    yield FileLine(number, self._build_cells(site.text("numFinessEge"), site_licences))
        for offset, finess in enumerate(self._unlicensed, start=1):
            yield FileLine(number + offset, self._build_cells(finess, []))

    def _is_selected_site(self, site: JsonNode) -> bool:
        finess = site.text("numFinessEge")
        if finess in self._filter.sites:
            return finess in self._filter.open_sites
        return get_finess_department(finess) in self._filter.departments

    def _build_cells(self, finess: str, site_licences: list[tuple[str, str, str, str]]) -> dict[str, str]:
        cells = {
            **self._new_sites.get(finess, {}),
            "finess": finess,
            "licences": " | ".join(", ".join(licence) for licence in site_licences),
            "source": ACTIVITIES_SOURCE,
            "source_date": self._day,
        }
        return {column.column_name: cells.get(name, "") for name, column in LicenceResource.fields.items()}


def get_entity_licences(entity: JsonNode) -> dict[str, JsonNode]:
    """Return the licences of a legal entity, by their activiteAeId."""
    pairs = (
        (licence.node("caracteristiquesGeneriques"), licence)
        for licence in entity.nodes("activitesAutorisees")
    )
    return {key: licence for general, licence in pairs if (key := general.text("activiteAeId"))}


def get_site_licences(
    site: JsonNode, entity_licences: dict[str, JsonNode], day: str
) -> list[tuple[str, str, str, str]]:
    """Return the sorted (code, number, start, end) of a site's cancer activities that are in service.

    An unknown state or event is added to the code, so that the import reports it instead of publishing it.

    Args:
        entity_licences: The result of get_entity_licences() for the site's legal entity.
        day: The ISO date on which the activities must be in service.
    """
    site_licences = set()
    for activity in site.nodes("activitesExercees"):
        general = activity.node("caracteristiquesGeneriques")
        licence = entity_licences.get(general.text("identifiantAutorisation"), activity)
        granted = licence.node("caracteristiquesGeneriques")
        code = _get_cancer_activity_code(activity) or _get_cancer_activity_code(licence)
        if not code:
            continue
        states = {general.text("etatObjet"), granted.text("etatObjet")}
        events = _get_events(activity)
        # The file does not always repeat on the activity what stopped its licence.
        latest = _get_latest_event(events, day)
        latest_of_licence = _get_latest_event(_get_events(licence), day)
        is_stopped = INACTIVE_STATE in states or not STOPPING_EVENTS.isdisjoint((latest, latest_of_licence))
        ends = [node.day("dateFinEffectiveActivite") for node in (general, granted)]
        ends += [on for on, event in events if on > day and event in STOPPING_EVENTS]
        end = min(filter(None, ends), default="")
        if is_stopped or latest is None or (end and end <= day):
            continue
        if states != {ACTIVE_STATE} or latest not in STARTING_EVENTS:
            code = f"{code} (état {'/'.join(sorted(states))} ; événement {latest})"
        number = general.text("numAutorisationArhgos") or granted.text("numAutorisationArhgos")
        start = general.day("dateDebutActiviteAutorisee") or granted.day("dateDebutActiviteAutorisee")
        site_licences.add((re.sub("[,|]", " ", code), re.sub("[,|]", " ", number)[:60], start, end))
    return sorted(site_licences)


def _get_latest_event(events: list[tuple[str, str]], day: str) -> str | None:
    """Return the code of the last event up to a day, among (ISO date, code) pairs in date order."""
    return next((event for on, event in reversed(events) if on <= day), None)


def _get_cancer_activity_code(activity: JsonNode) -> str:
    """Return the most specific code (practice, mention, then modality) of a cancer activity, or ""."""
    specific = activity.node("nature").node("caracteristiquesSpecifiques")
    kind = specific.node("typeActiviteAMM")
    former = specific.node("typeActiviteAMF")
    if former.text("activiteAMF") == FORMER_CANCER_ACTIVITY_CODE:
        modality = former.text("modaliteActivite")
        return FORMER_MODALITIES.get(modality, f"AMF-{FORMER_CANCER_ACTIVITY_CODE}-{modality}")
    if kind.text("activiteAMM") != CANCER_ACTIVITY_CODE:
        return ""
    practice = kind.text("ptsAMM")
    return (
        (practice if practice != NO_PRACTICE_CODE else "")
        or kind.text("mentionAMM")
        or kind.text("modaliteAMM")
        or CANCER_ACTIVITY_CODE
    )


def _get_events(activity: JsonNode) -> list[tuple[str, str]]:
    """Return the (ISO date, code) of the events that are not neutral, in the order in which they happened.

    The file's own order means nothing, and the time of recording only separates the events of one day.
    """
    events = sorted(
        (node.day("dateEvenement"), node.text("dateEnregistrement"), node.text("codeEvenement").zfill(3))
        for node in activity.nodes("evenement")
    )
    return [(on, code) for on, _, code in events if code not in NEUTRAL_EVENTS]
