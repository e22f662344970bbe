"""The filter through which the record of a facility leads to a list."""

from django import forms

from association.organisations.models import Organisation
from cms.backoffice.filters import RelatedRecordsFilter


def build_facility_filter(field_name: str) -> RelatedRecordsFilter:
    """Return a filter that only links set, because there are too many facilities to offer them."""
    return RelatedRecordsFilter(
        label="Établissement",
        field_name=field_name,
        queryset=Organisation.objects.all(),
        widget=forms.MultipleHiddenInput,
    )
