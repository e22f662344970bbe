"""The models for organisations, licences, partnerships, reference data and the network's territory."""

from association.organisations.models.licences import TreatmentLicence
from association.organisations.models.organisations import Organisation, OrganisationContact
from association.organisations.models.partnerships import Partnership
from association.organisations.models.reference import (
    Authority,
    CancerActivity,
    Department,
    FinessCategory,
    OrganisationType,
    Region,
    SupportiveCare,
    TumourSite,
)
from association.organisations.models.territory import TerritorySettings

__all__ = [
    "Authority",
    "CancerActivity",
    "Department",
    "FinessCategory",
    "Organisation",
    "OrganisationContact",
    "OrganisationType",
    "Partnership",
    "Region",
    "SupportiveCare",
    "TerritorySettings",
    "TreatmentLicence",
    "TumourSite",
]
