"""The bundled reference lists for organisations: regions, authorities, types, tumour sites and so on."""

from pathlib import Path

from association.organisations.models import (
    Authority,
    CancerActivity,
    Department,
    FinessCategory,
    OrganisationType,
    Region,
    SupportiveCare,
    TumourSite,
)
from association.reference.loading import Vocabulary

REFERENCE_DATA_FOLDER = Path(__file__).resolve().parent / "reference"

VOCABULARIES = [
    Vocabulary(Region, REFERENCE_DATA_FOLDER / "regions.csv"),
    Vocabulary(Department, REFERENCE_DATA_FOLDER / "departments.csv"),
    Vocabulary(Authority, REFERENCE_DATA_FOLDER / "authorities.csv"),
    Vocabulary(OrganisationType, REFERENCE_DATA_FOLDER / "organisation_types.csv"),
    Vocabulary(FinessCategory, REFERENCE_DATA_FOLDER / "finess_categories.csv"),
    Vocabulary(TumourSite, REFERENCE_DATA_FOLDER / "tumour_sites.csv"),
    Vocabulary(CancerActivity, REFERENCE_DATA_FOLDER / "cancer_activities.csv"),
    Vocabulary(SupportiveCare, REFERENCE_DATA_FOLDER / "supportive_care.csv"),
]
