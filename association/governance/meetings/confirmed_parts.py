"""The attendance of a member at the meetings of governing bodies."""

from datetime import date
from typing import Any

from django.db.models import QuerySet
from django.db.models.functions import TruncDate

from association.governance.models import Participant
from association.membership.confirmations.confirmed_parts import ParticipationPart, register_participation
from association.organisations.models import Organisation
from cms.core.french import french_date


def get_participations(organisation_id: Any) -> QuerySet[Any]:
    """Return the entries of an organisation on the rolls of the meetings that were held.

    Args:
        organisation_id: A primary key, or an OuterRef to one.
    """
    rows = Participant.objects.filter(organisation=organisation_id).of_held_meetings()
    return rows.with_attendance().annotate(day=TruncDate("meeting__starts_at"))


def format_attendance(participant: Any) -> str:
    """Return in French how an entry of get_participations() took part."""
    if participant.was_present:
        return "Présence"
    return "Pouvoir donné" if participant.was_represented else "Absence"


def describe_attendance(organisation: Organisation, since: date) -> list[str]:
    """Describe in French each meeting to which a member was convened."""
    rows: Any = get_participations(organisation.pk).select_related("meeting__body")
    return [
        f"{row.meeting.body}, le {french_date(row.day)} : {format_attendance(row).lower()}"
        for row in rows.filter(day__gte=since).order_by("-day", "pk")
    ]


register_participation(ParticipationPart("Instances", describe_attendance))
