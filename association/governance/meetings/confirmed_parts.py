"""The attendance of a member at the meetings of governing bodies."""

from typing import Any

from django.db.models import QuerySet
from django.db.models.functions import TruncDate

from association.governance.models import Participant


def get_participations(organisation_id: Any) -> QuerySet[Any]:
    """Return the entries of an organisation on the rolls of the meetings that were held.

    Args:
        organisation_id: A primary key, or an OuterRef to one.
    """
    rows = Participant.objects.filter(organisation=organisation_id).of_held_meetings()
    return rows.with_attendance().annotate(day=TruncDate("meeting__starts_at"))
