"""The reader of ClinicalTrials.gov's JSON, and the client of its API.

Source: « ClinicalTrials.gov REST API » 2.0.5 (ctg-oas-v2.yaml), operation `listStudies`, schema `Study`.
"""

from __future__ import annotations

import json
import math
import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import lru_cache
from typing import Any

from django.conf import settings

from association.organisations.outlines import get_department_outlines
from association.organisations.rules.places import get_postcode_department, is_inside_outline
from association.organisations.towns import (
    Town,
    find_town,
    get_department_towns,
    get_official_town_name,
    normalize_town_name,
    suggest_towns,
)
from care.facilities.rules import distance_km
from care.trials import rules
from care.trials.rules import Phase, Recruitment
from cms.core.cleaners import clean_phone, normalize_line, normalize_multiline
from cms.core.dated import today
from cms.core.errors import BusinessRuleError

PAGE_SIZE = 100
TIMEOUT_SECONDS = 60
CANCER_QUERY = "cancer OR neoplasm OR tumor OR leukemia OR lymphoma OR myeloma OR myelodysplastic"
#: Beyond this distance from the position that the register gives, a town of the same name is another town.
MAX_TOWN_OFFSET_KM = 30
STATUSES = {
    "RECRUITING": Recruitment.OPEN,
    "NOT_YET_RECRUITING": Recruitment.SOON,
    "ENROLLING_BY_INVITATION": Recruitment.BY_INVITATION,
    "SUSPENDED": Recruitment.SUSPENDED,
    "ACTIVE_NOT_RECRUITING": Recruitment.CLOSED,
    "COMPLETED": Recruitment.CLOSED,
    "TERMINATED": Recruitment.CLOSED,
    "WITHDRAWN": Recruitment.CLOSED,
}
PHASES = {
    "EARLY_PHASE1": Phase.ONE,
    "PHASE1": Phase.ONE,
    "PHASE1 PHASE2": Phase.ONE_TWO,
    "PHASE2": Phase.TWO,
    "PHASE2 PHASE3": Phase.TWO_THREE,
    "PHASE3": Phase.THREE,
    "PHASE4": Phase.FOUR,
}
AGE_UNITS = {"Year": "an", "Years": "ans", "Month": "mois", "Months": "mois", "Week": "semaine",
             "Weeks": "semaines", "Day": "jour", "Days": "jours"}  # fmt: skip
ADULT_AGE = 18
MAX_YOUNG_ADULT_AGE = 40
CHILDREN_PATTERN = re.compile(r"child(?!.?pugh)|pa?ediatric|adolescent|infant", re.IGNORECASE)
INCOMPLETE_MESSAGE = "La réponse du registre est incomplète."
#: What reading a value of an unexpected shape raises.
SHAPE_ERRORS = (AttributeError, KeyError, TypeError, ValueError)


@dataclass(frozen=True)
class Location:
    """A site of a study in the region. `name` is empty if the sponsor does not give it."""

    name: str
    town: Town
    status: Recruitment
    phone: str

    @property
    def key(self) -> str:
        return rules.get_site_key(self.name, self.town.name)


@dataclass(frozen=True)
class Study:
    """A record of the register.

    Attributes:
        values: The value of each of Trial.REGISTER_FIELDS.
        overall_status: The register's own word, which `status` translates.
        read_on: The date of the register's data.
        has_locations: Whether it lists any site, in any country. Sponsors often remove them all at the end.
    """

    values: dict[str, Any]
    eu_numbers: list[str]
    overall_status: str
    status: Recruitment
    updated_on: date
    read_on: date
    is_about_cancer: bool
    is_interventional: bool
    organ_codes: list[str]
    has_locations: bool
    locations: list[Location]

    @property
    def number(self) -> str:
        return self.values["nct_number"]


def read_study(record: Any, departments: Collection[str]) -> Study:
    """Read one `Study` object, and keep its sites in these departments.

    Raises:
        BusinessRuleError: The record lacks a module that every study has, or has another shape.
    """
    try:
        return _read_study(record, departments)
    except SHAPE_ERRORS:
        number = rules.NCT_NUMBER_PATTERN.search(str(record)[:300])
        subject = f"La fiche {number[0]}" if number else "Une fiche"
        raise BusinessRuleError(f"{subject} est incomplète, ou n’est pas au format du registre.") from None


def _read_study(record: Any, departments: Collection[str]) -> Study:
    protocol = record["protocolSection"]
    identification = protocol["identificationModule"]
    eligibility = protocol["eligibilityModule"]
    design = protocol["designModule"]
    derived = record.get("derivedSection", {})
    status = STATUSES.get(protocol["statusModule"]["overallStatus"], Recruitment.UNKNOWN)
    updated_on = date.fromisoformat(protocol["statusModule"]["lastUpdatePostDateStruct"]["date"])
    data_date = derived.get("miscInfoModule", {}).get("versionHolder")
    title = normalize_line(identification["briefTitle"])
    conditions = [normalize_line(name) for name in protocol["conditionsModule"].get("conditions", [])]
    mesh_terms = [term["term"] for term in derived.get("conditionBrowseModule", {}).get("ancestors", [])]
    interventions = protocol.get("armsInterventionsModule", {}).get("interventions", [])
    treatments = [normalize_line(intervention.get("name", "")) for intervention in interventions]
    sponsor = protocol.get("sponsorCollaboratorsModule", {}).get("leadSponsor", {})
    locations = protocol.get("contactsLocationsModule", {}).get("locations", [])
    is_about_cancer = "Neoplasms" in mesh_terms or rules.is_about_cancer([title, *conditions])
    eu_numbers = _find_eu_numbers(identification)
    return Study(
        values={
            "nct_number": rules.clean_nct_number(identification["nctId"]),
            "eu_number": eu_numbers[0] if eu_numbers else "",
            "acronym": normalize_line(identification.get("acronym", ""))[:40],
            "title": title[:600],
            "sponsor": normalize_line(sponsor.get("name", ""))[:200],
            "phase": PHASES.get(" ".join(sorted(design.get("phases", []))), ""),
            "conditions": " ; ".join(conditions),
            "treatments": " ; ".join(dict.fromkeys(filter(None, treatments))),
            "for_adults": _takes_adults(eligibility),
            "for_children": _takes_children(eligibility, " ".join([title, *conditions])),
            "ages": _format_ages(eligibility),
            "criteria": _remove_markdown_escapes(eligibility.get("eligibilityCriteria", "")),
        },
        eu_numbers=eu_numbers,
        overall_status=protocol["statusModule"]["overallStatus"][:30],
        status=status,
        updated_on=updated_on,
        read_on=min(date.fromisoformat(data_date) if data_date else updated_on, today()),
        is_about_cancer=is_about_cancer,
        is_interventional=design["studyType"] == "INTERVENTIONAL",
        organ_codes=rules.propose_organs(conditions, title),
        has_locations=bool(locations),
        locations=_read_locations(locations, status, departments),
    )


def _find_eu_numbers(identification: Any) -> list[str]:
    """Return the EU CT numbers, then the EudraCT ones. Sponsors file them under any type."""
    identifiers = [identification.get("orgStudyIdInfo", {}), *identification.get("secondaryIdInfos", [])]
    matches = (rules.EU_NUMBER_PATTERN.search(identifier.get("id", "")) for identifier in identifiers)
    return sorted((match[0] for match in matches if match), key=len, reverse=True)


def _read_years(age: str) -> int | None:
    """Return an age such as "18 Years" in whole years, or None if there is none."""
    number, _, unit = age.partition(" ")
    if not number.isdecimal():
        return None
    if unit.startswith("Year"):
        return int(number)
    return int(number) // 12 if unit.startswith("Month") else 0


def _takes_adults(eligibility: Any) -> bool:
    maximum = _read_years(eligibility.get("maximumAge", ""))
    return maximum is None or maximum >= ADULT_AGE


def _takes_children(eligibility: Any, subject: str) -> bool:
    """Return whether a study is for children. `stdAges` says so of any study that omits its minimum age."""
    minimum = _read_years(eligibility.get("minimumAge", ""))
    maximum = _read_years(eligibility.get("maximumAge", ""))
    if minimum is not None:
        return minimum < ADULT_AGE
    is_for_the_young = maximum is not None and maximum <= MAX_YOUNG_ADULT_AGE
    return is_for_the_young or bool(CHILDREN_PATTERN.search(subject))


def _format_ages(eligibility: Any) -> str:
    minimum = _translate_age(eligibility.get("minimumAge", ""))
    maximum = _translate_age(eligibility.get("maximumAge", ""))
    if minimum and maximum:
        return f"de {minimum} à {maximum}"
    if minimum:
        return f"à partir de {minimum}"
    return f"jusqu’à {maximum}" if maximum else "âge non précisé"


def _translate_age(age: str) -> str:
    number, _, unit = age.partition(" ")
    return f"{int(number)}\u00a0{AGE_UNITS[unit]}" if unit in AGE_UNITS else ""


def _remove_markdown_escapes(text: str) -> str:
    """Return a `markup` field as plain text, with its indentation. The register writes « \\< » for « < »."""
    lines = re.sub(r"\\([^\w\s]|_)", r"\1", text).splitlines()
    indented = [" " * (len(line) - len(line.lstrip(" "))) + normalize_multiline(line) for line in lines]
    return "\n".join(line for line in indented if line.strip())


def _read_locations(locations: Any, overall: Recruitment, departments: Collection[str]) -> list[Location]:
    """Return the sites in these departments. Of two with the same name and town, the more open is kept."""
    by_key: dict[str, Location] = {}
    for item in locations:
        town = _find_regional_town(item, departments) if _may_be_in_france(item, departments) else None
        if town is None:
            continue
        location = Location(
            name=rules.clean_site_name(normalize_line(item.get("facility", "")))[:255],
            town=town,
            status=_get_site_status(item.get("status"), overall),
            phone=_find_french_phone(item.get("contacts", [])),
        )
        twin = by_key.get(location.key)
        if twin is None or rules.get_best_status([twin.status, location.status]) != twin.status:
            by_key[location.key] = location
    return list(by_key.values())


def _may_be_in_france(location: Any, departments: Collection[str]) -> bool:
    """Return whether to look a site up. The register may name an overseas department as a country."""
    is_overseas = any(code.startswith("97") for code in departments)
    return location.get("country") == "France" or (is_overseas and "geoPoint" in location)


def _get_site_status(own: str | None, overall: Recruitment) -> Recruitment:
    """Return the recruitment of a site. Its own counts only while the study as a whole recruits."""
    status = STATUSES.get(own or "", Recruitment.UNKNOWN)
    if overall == Recruitment.OPEN or status == Recruitment.CLOSED:
        return status
    return overall


def _find_french_phone(contacts: Any) -> str:
    """Return the first French number among a site's contacts. Their names and e-mails are not kept.

    French sponsors often take `phoneExt` for the country code, and then leave out the leading zero.
    """
    for contact in contacts:
        number = re.fullmatch(r"(?:00)?(?:33)?0?([1-9][0-9]{8})", re.sub(r"\D", "", contact.get("phone", "")))
        if number:
            extension = re.sub(r"\D", "", contact.get("phoneExt", ""))[:6]
            is_extension = extension.lstrip("0") not in ("", "33")
            phone = clean_phone(f"0{number[1]}")
            return f"{phone} poste {extension}" if is_extension else phone
    return ""


def _find_regional_town(location: Any, departments: Collection[str]) -> Town | None:
    """Return the town of a site if it is in one of these departments.

    Sponsors mistype towns and postcodes, and name towns that have since been merged into others.
    """
    city = normalize_line(location.get("city", ""))
    digits = re.search(r"\b\d{5}\b", location.get("zip", ""), re.ASCII)
    postcode = digits[0] if digits else ""
    has_regional_postcode = bool(postcode) and get_postcode_department(postcode) in departments
    if postcode and (town := find_town(postcode, city)):
        return town if has_regional_postcode else None
    namesakes = list(filter(None, (find_town("", city, department) for department in sorted(departments))))
    point = location.get("geoPoint")
    if point:
        position = (point["lat"], point["lon"])
        for town in namesakes:
            if _get_offset(town, position) <= MAX_TOWN_OFFSET_KM:
                return town
        town = _find_town_at(position, departments)
    elif has_regional_postcode:
        town = next(iter(suggest_towns(postcode, ())), None)
    else:
        town = _find_largest_namesake(city)
        return town if town and get_postcode_department(town.postcode) in departments else None
    return town._replace(name=get_official_town_name("", city)[:100]) if town else None


@lru_cache(maxsize=1024)
def _find_largest_namesake(city: str) -> Town | None:
    """Return the largest town of France whose name holds this one: « Boulogne » is Boulogne-Billancourt."""
    name = f" {normalize_town_name(city)} "
    towns = (town for code in get_department_outlines() for town in get_department_towns(code))
    namesakes = [town for town in towns if name in f" {town.normalized_name} "]
    return max(namesakes, key=lambda town: town.population, default=None)


def _get_offset(town: Town, position: tuple[float, float]) -> float:
    return distance_km((town.latitude, town.longitude), position)


def _find_town_at(position: tuple[float, float], departments: Collection[str]) -> Town | None:
    """Return the town nearest to a (latitude, longitude), if that is inside one of these departments."""
    latitude, longitude = position
    for department in departments:
        if is_inside_outline(longitude, latitude, get_department_outlines().get(department, [])):
            return min(get_department_towns(department), key=lambda town: _get_offset(town, position))
    return None


def read_file(content: bytes, departments: Collection[str]) -> list[Study]:
    """Read an answer of the API, a list of studies as the register's website downloads it, or one study.

    Raises:
        BusinessRuleError: The file is not whole, or one of its records is not.
    """
    try:
        document = json.loads(content)
    except (ValueError, RecursionError):
        raise BusinessRuleError(
            "Ce fichier n’est pas un fichier JSON entier. Téléchargez-le à nouveau, au format JSON, "
            "sans le compresser."
        ) from None
    records = document if isinstance(document, list) else [document]
    if isinstance(document, dict) and isinstance(document.get("studies"), list):
        records = document["studies"]
        if document.get("nextPageToken") or document.get("totalCount", len(records)) != len(records):
            raise BusinessRuleError(
                "Ce fichier ne contient qu’une page des résultats. Sur le site du registre, utilisez le "
                "bouton « Download », qui les donne tous."
            )
    if not records:
        raise BusinessRuleError("Ce fichier ne contient aucun essai.")
    return [read_study(record, departments) for record in records]


@dataclass(frozen=True)
class Circle:
    latitude: float
    longitude: float
    radius_km: int


def get_enclosing_circle(departments: Collection[str]) -> Circle:
    """Return a circle that holds every town of these departments. The API has no filter by French region."""
    points = [(town.latitude, town.longitude) for code in departments for town in get_department_towns(code)]
    latitudes, longitudes = zip(*points, strict=True)
    latitude = round((min(latitudes) + max(latitudes)) / 2, 3)
    longitude = round((min(longitudes) + max(longitudes)) / 2, 3)
    radius = max(distance_km((latitude, longitude), point) for point in points)
    return Circle(latitude, longitude, math.ceil(radius) + 5)


def fetch_studies(departments: Collection[str], followed_numbers: Sequence[str]) -> list[Study]:
    """Return the cancer studies that recruit, or soon will, around these departments, and the followed ones.

    A followed study is asked for by number once it has left the first list: that is how a closure is seen.

    Raises:
        BusinessRuleError: The register does not answer, or one of its answers is incomplete.
    """
    circle = get_enclosing_circle(departments)
    query = {
        "query.cond": CANCER_QUERY,
        "filter.geo": f"distance({circle.latitude},{circle.longitude},{circle.radius_km}km)",
        "filter.overallStatus": "RECRUITING,NOT_YET_RECRUITING",
    }
    studies = _fetch_all_pages(query, departments)
    missing = [number for number in followed_numbers if number not in studies]
    for start in range(0, len(missing), PAGE_SIZE):
        studies |= _fetch_all_pages({"filter.ids": ",".join(missing[start : start + PAGE_SIZE])}, departments)
    return list(studies.values())


def _fetch_all_pages(query: dict[str, str], departments: Collection[str]) -> dict[str, Study]:
    studies = {}
    expected_count = None
    for page in _iter_pages(query):
        if expected_count is None:
            expected_count = page.get("totalCount", -1)
        for record in page["studies"]:
            study = read_study(record, departments)
            studies[study.number] = replace(study, read_on=today())
    if len(studies) != expected_count:
        raise BusinessRuleError(INCOMPLETE_MESSAGE)
    return studies


def _iter_pages(query: dict[str, str]) -> Iterator[dict[str, Any]]:
    parameters = query | {"countTotal": "true", "pageSize": str(PAGE_SIZE)}
    tokens = set()
    while True:
        page = _get_page(parameters)
        yield page
        token = page.get("nextPageToken")
        if not token:
            return
        if token in tokens:
            raise BusinessRuleError(INCOMPLETE_MESSAGE)
        tokens.add(token)
        parameters["pageToken"] = token


def _get_page(parameters: dict[str, str]) -> dict[str, Any]:
    import requests

    try:
        response = requests.get(f"{settings.TRIAL_REGISTER_URL}/studies", parameters, timeout=TIMEOUT_SECONDS)
        response.raise_for_status()
        page = response.json()
    except requests.HTTPError:
        raise BusinessRuleError(f"Le registre répond par une erreur ({response.status_code}).") from None
    except requests.JSONDecodeError:
        raise BusinessRuleError(INCOMPLETE_MESSAGE) from None
    except requests.RequestException:
        raise BusinessRuleError(
            "Le registre ne répond pas, ou le serveur n’a pas accès à Internet."
        ) from None
    if not (isinstance(page, dict) and isinstance(page.get("studies"), list)):
        raise BusinessRuleError(INCOMPLETE_MESSAGE)
    return page
