"""The departments the network covers."""

from __future__ import annotations

from django.db.models import QuerySet

from association.organisations.models.reference import Department
from association.organisations.models.territory import TerritorySettings
from association.organisations.rules.places import get_postcode_department


def network_departments() -> QuerySet[Department]:
    """Return the departments of the network's region, by code. It is empty until a region is chosen."""
    region = TerritorySettings.objects.order_by("pk").values("region")[:1]
    return Department.objects.filter(region__in=region)


def department_codes() -> set[str]:
    """Return the codes of the network's departments, such as "29" or "2A"."""
    return set(network_departments().values_list("code", flat=True))


def find_department(postcode: str) -> Department | None:
    """Return the department of a postcode, or None if the postcode is empty or belongs to none."""
    return Department.objects.filter(code=get_postcode_department(postcode)).first() if postcode else None
