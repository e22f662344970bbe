"""The attendance of a member at the meetings of governing bodies, in the list of members."""

from django.db.models import OuterRef, QuerySet

from association.governance.meetings.confirmed_parts import get_participations
from association.governance.models import Participant
from association.membership.backoffice import activities

#: Membership administrators have this permission, although they cannot open a meeting.
VIEW_PERMISSION = "governance.view_mandate"


@activities.register("meeting", "Dernière présence en séance", "Aucune présence en séance", VIEW_PERMISSION)
def get_attended_meetings(organisation_id: OuterRef) -> QuerySet[Participant]:
    return get_participations(organisation_id).filter(was_present=True)
