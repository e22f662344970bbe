"""Filters for the lists of organisations, some of which other apps reuse."""

from __future__ import annotations

import django_filters
from django.db.models import Exists, OuterRef, QuerySet
from django.http import HttpRequest

from association.custom_fields.lists import CustomFiltersMixin
from association.organisations.models import Department, Organisation, OrganisationType
from cms.backoffice.filters import CHECKBOXES, AsOfDateFilterSet, RelatedRecordsFilter, checkbox_filter


def get_used_departments(request: HttpRequest) -> QuerySet[Department]:
    """Return the departments that have at least one organisation."""
    organisations = Organisation.objects.filter(department=OuterRef("pk"))
    return Department.objects.filter(Exists(organisations))


def get_used_organisation_types(request: HttpRequest) -> QuerySet[OrganisationType]:
    organisations = Organisation.objects.filter(type=OuterRef("pk"))
    return OrganisationType.objects.filter(Exists(organisations))


class OrganisationFilterSet(CustomFiltersMixin, AsOfDateFilterSet):
    kind = django_filters.MultipleChoiceFilter(
        label="Personnalité juridique", choices=Organisation.Kind, widget=CHECKBOXES
    )
    type = RelatedRecordsFilter(label="Type", queryset=get_used_organisation_types)
    department = RelatedRecordsFilter(label="Département", queryset=get_used_departments)
    sector = django_filters.MultipleChoiceFilter(
        label="Secteur", choices=Organisation.Sector, widget=CHECKBOXES
    )
    without_parent = checkbox_filter("Site sans entité juridique", "filter_without_parent")
    without_position = checkbox_filter("Sans position sur la carte", "filter_without_position")

    class Meta:
        model = Organisation
        fields: list[str] = []

    def filter_without_parent(self, queryset, name, value):
        return queryset.filter(kind=Organisation.Kind.SITE, parent__isnull=True) if value else queryset

    def filter_without_position(self, queryset, name, value):
        return queryset.without_map_position() if value else queryset
