"""Test factories for trials, and invented records of the shape that ClinicalTrials.gov's API gives."""

import json
from datetime import date

from association.organisations.models import Organisation, TumourSite
from association.organisations.towns import find_town
from care.models import Trial, TrialSite
from care.trials.rules import get_site_key
from care.trials.services import refresh, sites
from cms.core.dated import today

CRITERIA = (
    "Inclusion Criteria:\n\n* Documented EGFR mutation\n* Age \\>= 18 years\n\n"
    "Exclusion Criteria:\n\n* Known ALK fusion\n* Alkaline phosphatase \\> 5 x ULN"
)
TOULOUSE = {"city": "Toulouse", "zip": "31059", "geoPoint": {"lat": 43.60426, "lon": 1.44367}}
RODEZ = {"city": "Rodez", "zip": "12027", "geoPoint": {"lat": 44.35258, "lon": 2.57338}}
PARIS = {"city": "Paris", "zip": "75005", "geoPoint": {"lat": 48.85341, "lon": 2.3488}}


def build_location(name="Institut Exemple", status="RECRUITING", place=TOULOUSE, **others) -> dict:
    location = {"facility": name, "country": "France", **place, **others}
    return location | {"status": status} if status else location


def build_record(
    number: int = 1,
    *locations: dict,
    status: str = "RECRUITING",
    title: str = "A Study of Exemplinib",
    conditions: tuple[str, ...] = ("Non-small Cell Lung Cancer",),
    updated_on: date | None = None,
    study_type: str = "INTERVENTIONAL",
    **eligibility: str,
) -> dict:
    """Return a `Study` object, by default of a lung trial for adults that recruits in Toulouse."""
    return {
        "protocolSection": {
            "identificationModule": {
                "nctId": f"NCT9{number:07}",
                "orgStudyIdInfo": {"id": "EX-001"},
                "secondaryIdInfos": [
                    {"id": "2021-000001-11", "type": "EUDRACT_NUMBER"},
                    {"id": f"2024-5{number:05}-12-00", "type": "OTHER", "domain": "EU CT"},
                ],
                "briefTitle": title,
            },
            "statusModule": {
                "overallStatus": status,
                "lastUpdatePostDateStruct": {"date": str(updated_on or today()), "type": "ACTUAL"},
            },
            "sponsorCollaboratorsModule": {"leadSponsor": {"name": "Example Pharma", "class": "INDUSTRY"}},
            "conditionsModule": {"conditions": list(conditions)},
            "designModule": {"studyType": study_type, "phases": ["PHASE1", "PHASE2"]},
            "armsInterventionsModule": {
                "interventions": [{"type": "DRUG", "name": "Exemplinib"}, {"type": "DRUG"}]
            },
            "eligibilityModule": {"eligibilityCriteria": CRITERIA, "minimumAge": "18 Years"} | eligibility,
            "contactsLocationsModule": {"locations": list(locations) or [build_location()]},
        },
        "derivedSection": {"miscInfoModule": {"versionHolder": str(today())}},
        "hasResults": False,
    }


def load(*records: dict) -> refresh.RefreshResult:
    """Upload these records as one file."""
    return refresh.load_file(content=json.dumps(records).encode(), user=None)


def create_trial(
    title: str = "Essai",
    organs: tuple[str, ...] | list[str] = ("thorax",),
    facility: Organisation | None = None,
    town: tuple[str, str] = ("31000", "Toulouse"),
    status: str = "open",
    **fields,
) -> Trial:
    """Create a published trial that staff typed, with one site."""
    defaults = {"other_number": f"EX-{Trial.objects.count()}", "state": Trial.State.PUBLISHED}
    trial = Trial.objects.create(title=title, **defaults | fields)
    trial.tumour_sites.set(TumourSite.objects.filter(code__in=organs))
    site = (
        sites.build_site_at_facility(facility)
        if facility
        else sites.build_site_in_town("Centre", find_town(*town))
    )
    site.trial = trial
    sites.set_local_status(site, status)
    site.save()
    return trial


def create_site(trial: Trial, name: str = "Institut", town: str = "Toulouse", **fields) -> TrialSite:
    """Create a site of the register if `register_status` is given, or else one that staff typed."""
    defaults = {
        "key": get_site_key(name, town),
        "is_from_register": "register_status" in fields,
        "status": fields.get("local_status") or fields.get("register_status", "unknown"),
    }
    return trial.sites.create(name=name, town=town, **defaults | fields)


def create_bare_trial(**fields) -> Trial:
    """Create a trial that has neither a site nor an organ."""
    return Trial.objects.create(**{"title": "Essai"} | fields)
