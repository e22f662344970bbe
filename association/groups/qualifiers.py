"""The qualifiers that the conditions on working groups share."""

from django.db.models import QuerySet

from association.groups.models import WorkingGroup
from association.involvements.asking import Asking
from association.involvements.qualifiers import Records


def _get_groups(asking: Asking) -> QuerySet[WorkingGroup]:
    """Return every group. Closed ones are offered too, since a condition may be about the past."""
    return WorkingGroup.objects.all()


def build_group_qualifier(path: str) -> Records:
    return Records("group", "Groupe", path, _get_groups)
