"""The choices of the filters by department."""

from __future__ import annotations

from django.db.models import Exists, OuterRef, QuerySet
from django.http import HttpRequest

from association.organisations.models import Department, Organisation


def get_used_departments(request: HttpRequest) -> QuerySet[Department]:
    """Return the departments that have at least one organisation."""
    organisations = Organisation.objects.filter(department=OuterRef("pk"))
    return Department.objects.filter(Exists(organisations))
