"""The qualifiers that the conditions on working groups share."""

from django.db.models import Q, QuerySet

from association.groups.models import GroupMeeting, Invitee, WorkingGroup
from association.involvements.asking import Asking
from association.involvements.qualifiers import Case, Cases, Records
from cms.core.french import french_date

ANSWER = Cases(
    "answer",
    "Réponse",
    {
        "yes": Case("Vient", Q(answer__in=(Invitee.Answer.ON_SITE, Invitee.Answer.REMOTE))),
        "no": Case("Ne vient pas", Q(answer=Invitee.Answer.NO)),
        "none": Case("Sans réponse", Q(answer="")),
    },
)


def _get_groups(asking: Asking) -> QuerySet[WorkingGroup]:
    """Return every group. Closed ones are offered too, since a condition may be about the past."""
    return WorkingGroup.objects.all()


def build_group_qualifier(path: str) -> Records:
    return Records("group", "Groupe", path, _get_groups)


def build_meeting_qualifier(*offered_states: str) -> Records:
    """Return the qualifier of the meeting of an `Invitee`."""
    return Records(
        "meeting",
        "Réunion",
        "meeting",
        lambda asking: GroupMeeting.objects.select_related("group").only("starts_at", "group__name"),
        offered=Q(state__in=offered_states),
        get_label=lambda meeting: f"{meeting.group}, {french_date(meeting.day)}",
    )
