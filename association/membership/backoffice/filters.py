"""The filter by college, for the lists of rows that belong to a member."""

from association.membership.models import College
from cms.backoffice.filters import RelatedRecordsFilter


def college_filter() -> RelatedRecordsFilter:
    """Return a filter by college, for a queryset annotated by `with_college()`."""
    return RelatedRecordsFilter(
        label="Collège",
        field_name="college_id",
        queryset=lambda request: College.objects.all(),
        distinct=False,
    )
