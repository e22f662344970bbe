"""The parser for the FINESS+ activities file (finess-activites), which lists the cancer licences of sites.

An activity that a site carries out (activitesExercees) refers to a licence of its legal entity
(activitesAutorisees) through identifiantAutorisation → activiteAeId. That licence supplies any missing
values.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from association.organisations.imports.finess_columns import LicenceResource
from association.organisations.imports.finess_json import JsonNode, iter_legal_entities, read_generation_date
from association.organisations.imports.finess_values import format_file_date_suffix, get_finess_department
from association.organisations.imports.site_filter import FinessSiteFilter
from association.organisations.models import TreatmentLicence
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import format_large_count
from cms.imports.reading import FileLine

if TYPE_CHECKING:
    from django.core.files import File


ACTIVITIES_SOURCE = "FINESS+, activités (Agence du numérique en santé)"
#: The codes for « Traitement du cancer », an activity licensed under the public health code (nature AMM).
LICENSED_NATURE_CODE, CANCER_ACTIVITY_CODE = "AMM", "QA018"
STOPPED_EVENT_CODE = "15"
NO_PRACTICE_CODE = "PTS00"
WRONG_FILE_MESSAGE = (
    "Ce fichier JSON n’est pas celui des activités de FINESS+ (« finess-activites ») : aucune activité n’y "
    "est décrite comme attendu."
)


class FinessActivitiesStream:
    """An activities file, read once to validate it and count its rows, then again to produce its lines."""

    headings = [column.column_name for column in LicenceResource.fields.values()]

    def __init__(self, file: File, options: dict) -> None:
        self._file, self._filter = file, FinessSiteFilter(options)
        self._day = read_generation_date(file, WRONG_FILE_MESSAGE) or today().isoformat()
        site_count, numbers = 0, set()
        for _, entity in iter_legal_entities(file, WRONG_FILE_MESSAGE):
            if not {"numFiness", "ege", "activitesAutorisees"} & set(
                filter(entity.__contains__, EXPECTED_ENTITY_KEYS)
            ):
                raise BusinessRuleError(WRONG_FILE_MESSAGE)
            entity_licences = get_entity_licences(entity)
            for site in entity.nodes("ege"):
                site_count += 1
                if self._is_selected_site(site) and get_site_licences(site, entity_licences, self._day):
                    numbers.add(site.text("numFinessEge"))
        self._unlicensed = sorted(
            set(
                TreatmentLicence.objects.active()
                .filter(organisation__finess__in=self._filter.open_sites - numbers, source=ACTIVITIES_SOURCE)
                .values_list("organisation__finess", flat=True)
            )
        )
        self.rows = len(numbers) + len(self._unlicensed)
        if not numbers:
            raise BusinessRuleError(
                f"Aucun site autorisé en cancérologie dans ces départements : {self._filter.description}."
            )
        self.notes = [
            f"Fichier FINESS+{format_file_date_suffix(self._day)} : "
            f"{format_large_count(site_count, 'site lu', 'sites lus')}, "
            f"{format_large_count(len(numbers), 'autorisé', 'autorisés')} "
            "en cancérologie dans les départements choisis."
        ]

    def lines(self) -> Iterator[FileLine]:
        """Yield a line for each licensed site, then for each existing site that lost all its licences."""
        number = 0
        for _, entity in iter_legal_entities(self._file, WRONG_FILE_MESSAGE):
            entity_licences = get_entity_licences(entity)
            for site in entity.nodes("ege"):
                number += 1
                if self._is_selected_site(site) and (
                    site_licences := get_site_licences(site, entity_licences, self._day)
                ):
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
            "finess": finess,
            "licences": " | ".join(", ".join(licence) for licence in site_licences),
            "source": ACTIVITIES_SOURCE,
            "source_date": self._day,
        }
        return {column.column_name: cells[name] for name, column in LicenceResource.fields.items()}


EXPECTED_ENTITY_KEYS = ("numFiness", "ege", "activitesAutorisees")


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
    """Return the sorted (code, number, start, end) of a site's cancer activities that have not ended.

    Args:
        entity_licences: The result of get_entity_licences() for the site's legal entity.
        day: The ISO date on which the activities must not have ended.
    """
    site_licences = set()
    for activity in site.nodes("activitesExercees"):
        general = activity.node("caracteristiquesGeneriques")
        licence = entity_licences.get(general.text("identifiantAutorisation"))
        code = _get_cancer_activity_code(activity) or (licence and _get_cancer_activity_code(licence))
        if not code or not _is_ongoing(activity, day) or (licence and not _is_ongoing(licence, day)):
            continue
        licence_general = licence.node("caracteristiquesGeneriques") if licence else general
        number = general.text("numAutorisationArhgos") or licence_general.text("numAutorisationArhgos")
        start = general.first_day("dateDebut") or licence_general.first_day("dateDebut")
        end = general.day("dateFinEffectiveActivite") or licence_general.day("dateFinEffectiveActivite")
        site_licences.add((code, number.replace(",", " ").replace("|", " ")[:60], start, end))
    return sorted(site_licences)


def _get_cancer_activity_code(activity: JsonNode) -> str:
    """Return the most specific code (practice, mention, then modality) of a cancer activity, or ""."""
    nature = activity.node("nature")
    if nature.text("codeNature") != LICENSED_NATURE_CODE:
        return ""
    kind = nature.node("caracteristiquesSpecifiques").node("typeActiviteAMM")
    if kind.text("activiteAMM") != CANCER_ACTIVITY_CODE:
        return ""
    practice = kind.text("ptsAMM")
    return (
        (practice if practice != NO_PRACTICE_CODE else "")
        or kind.text("mentionAMM")
        or kind.text("modaliteAMM")
        or CANCER_ACTIVITY_CODE
    )


def _is_ongoing(activity: JsonNode, day: str) -> bool:
    """Return whether an activity is active, not past its end date, and not stopped by its latest event."""
    general = activity.node("caracteristiquesGeneriques")
    end = general.day("dateFinEffectiveActivite")
    if general.inactive or (end and end <= day):
        return False
    events = [(node.first_day("date"), node.text("codeEvenement")) for node in activity.nodes("evenement")]
    return not events or max(events, key=lambda event: event[0])[1] != STOPPED_EVENT_CODE
