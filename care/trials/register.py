"""The reader of ClinicalTrials.gov's JSON, and the client of its API.

Source: « ClinicalTrials.gov REST API » 2.0.5 (ctg-oas-v2.yaml), operation `listStudies`, schema `Study`.
"""

from __future__ import annotations

import csv
import json
import math
import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from functools import cache, lru_cache
from pathlib import Path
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
#: Far more than the cancer studies that recruit in France need.
MAX_PAGES = 200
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
#: The number that the ANSM gives to a study that is not of a medicine.
ID_RCB_PATTERN = re.compile(r"20[0-9]{2}-A[0-9]{5}-[0-9]{2}")
#: The register may file an overseas department as a country.
OVERSEAS_COUNTRIES_PATH = Path(__file__).with_name("overseas_countries.csv")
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
    id_rcb_numbers: list[str]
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


@dataclass(frozen=True)
class OddRecord:
    """What can be read of a record that lacks a module, or has another shape. `number` may be empty."""

    number: str
    overall_status: str = ""
    updated_on: date = date.min

    @property
    def status(self) -> Recruitment:
        return STATUSES.get(self.overall_status, Recruitment.UNKNOWN)


@dataclass
class Reading:
    """The records of a file or of the API's answers."""

    studies: list[Study] = field(default_factory=list)
    odd_records: list[OddRecord] = field(default_factory=list)

    def add(self, record: Any, departments: Collection[str]) -> None:
        try:
            self.studies.append(read_study(record, departments))
        except SHAPE_ERRORS:
            self.odd_records.append(_read_odd_record(record))

    @property
    def numbers(self) -> set[str]:
        return {study.number for study in self.studies} | {
            odd.number for odd in self.odd_records if odd.number
        }

    @property
    def record_count(self) -> int:
        """The number of distinct records."""
        return len(self.numbers) + sum(not odd.number for odd in self.odd_records)


def _read_odd_record(record: Any) -> OddRecord:
    try:
        protocol = record["protocolSection"]
        number = rules.clean_nct_number(protocol["identificationModule"]["nctId"])
    except SHAPE_ERRORS:
        return OddRecord("")
    try:
        status = protocol["statusModule"]
        updated_on = date.fromisoformat(status["lastUpdatePostDateStruct"]["date"])
        return OddRecord(number, str(status["overallStatus"])[:30], updated_on)
    except SHAPE_ERRORS:
        return OddRecord(number)


def read_study(record: Any, departments: Collection[str]) -> Study:
    """Read one `Study` object, and keep its sites in these departments. It may raise any of SHAPE_ERRORS."""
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
    eu_numbers = _find_numbers(identification, rules.EU_NUMBER_PATTERN)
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
        id_rcb_numbers=_find_numbers(identification, ID_RCB_PATTERN),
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


def _find_numbers(identification: Any, pattern: re.Pattern[str]) -> list[str]:
    """Return the numbers of one form, EU CT before EudraCT. Sponsors file them under any type."""
    identifiers = [identification.get("orgStudyIdInfo", {}), *identification.get("secondaryIdInfos", [])]
    matches = (pattern.search(identifier.get("id", "")) for identifier in identifiers)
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
    is_located_overseas = _is_overseas(departments) and "geoPoint" in location
    return location.get("country") in _get_countries(departments) or is_located_overseas


def _is_overseas(departments: Collection[str]) -> bool:
    return any(code.startswith("97") for code in departments)


def _get_countries(departments: Collection[str]) -> list[str]:
    overseas = [row["country"] for row in _read_overseas_countries() if row["department"] in departments]
    return ["France", *overseas]


@cache
def _read_overseas_countries() -> list[dict[str, str]]:
    with OVERSEAS_COUNTRIES_PATH.open(encoding="utf-8") as file:
        return list(csv.DictReader(file, delimiter=";"))


def _get_site_status(own: str | None, overall: Recruitment) -> Recruitment:
    """Return the recruitment of a site. Its own counts only while the study as a whole recruits."""
    status = STATUSES.get(own or "", Recruitment.UNKNOWN)
    if overall == Recruitment.OPEN or status == Recruitment.CLOSED:
        return status
    return overall


def _find_french_phone(contacts: Any) -> str:
    """Return the first French landline of a site's contacts, else a mobile. Their names are not kept.

    French sponsors often take `phoneExt` for the country code, and then leave out the leading zero.
    """
    phones = []
    for contact in contacts:
        number = re.fullmatch(r"(?:00)?(?:33)?0?([1-9][0-9]{8})", re.sub(r"\D", "", contact.get("phone", "")))
        if number:
            extension = re.sub(r"\D", "", contact.get("phoneExt", ""))[:6]
            is_extension = extension.lstrip("0") not in ("", "33")
            phone = clean_phone(f"0{number[1]}")
            phones.append(f"{phone} poste {extension}" if is_extension else phone)
    return min(phones, key=rules.is_mobile, default="")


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


def read_file(content: bytes, departments: Collection[str]) -> Reading:
    """Read an answer of the API, a list of studies as the register's website downloads it, or one study.

    Raises:
        BusinessRuleError: The file is not whole, or holds no record of the register.
    """
    try:
        document = json.loads(content)
    except ValueError, RecursionError:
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
    reading = Reading()
    for record in records:
        reading.add(record, departments)
    if not reading.numbers:
        raise BusinessRuleError("Ce fichier n’est pas au format du registre.")
    return reading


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


def _get_place_filters(departments: Collection[str]) -> list[dict[str, str]]:
    """Return the filters that together find the region's studies.

    A circle alone would miss the sites that have no coordinates. Overseas, it finds those that the register
    files under a country that we do not know.
    """
    countries = " OR ".join(f'AREA[LocationCountry]"{name}"' for name in _get_countries(departments))
    filters = [{"filter.advanced": countries}]
    if _is_overseas(departments):
        circle = get_enclosing_circle(departments)
        filters.append({"filter.geo": f"distance({circle.latitude},{circle.longitude},{circle.radius_km}km)"})
    return filters


def fetch_studies(departments: Collection[str], followed_numbers: Sequence[str]) -> Reading:
    """Return the cancer studies that recruit in France, or soon will, and the followed ones.

    A followed study is asked for by number once it has left the first list: that is how a closure is seen.

    Raises:
        BusinessRuleError: The register does not answer, or one of its answers is incomplete.
    """
    reading = Reading()
    recruiting = {"query.cond": CANCER_QUERY, "filter.overallStatus": "RECRUITING,NOT_YET_RECRUITING"}
    for place in _get_place_filters(departments):
        _fetch_into(reading, recruiting | place, departments)
    missing = sorted(set(followed_numbers) - reading.numbers)
    for start in range(0, len(missing), PAGE_SIZE):
        _fetch_into(reading, {"filter.ids": ",".join(missing[start : start + PAGE_SIZE])}, departments)
    return reading


def _fetch_into(reading: Reading, query: dict[str, str], departments: Collection[str]) -> None:
    answer = Reading()
    expected_count = None
    for page in _iter_pages(query):
        if expected_count is None:
            expected_count = page.get("totalCount", -1)
        for record in page["studies"]:
            answer.add(record, departments)
    if answer.record_count != expected_count:
        raise BusinessRuleError(INCOMPLETE_MESSAGE)
    reading.studies += [replace(study, read_on=today()) for study in answer.studies]
    reading.odd_records += answer.odd_records


def _iter_pages(query: dict[str, str]) -> Iterator[dict[str, Any]]:
    parameters = query | {"countTotal": "true", "pageSize": str(PAGE_SIZE)}
    tokens: set[str] = set()
    while True:
        page = _get_page(parameters)
        yield page
        token = page.get("nextPageToken")
        if not token:
            return
        if token in tokens or len(tokens) + 1 >= MAX_PAGES:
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
