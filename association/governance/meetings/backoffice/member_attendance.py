"""The attendance of a member at the meetings of governing bodies, on its detail page and in the list."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import OuterRef, QuerySet

from association.governance.meetings.confirmed_parts import format_attendance, get_participations
from association.governance.models import Participant
from association.membership.backoffice import activities
from association.organisations.backoffice import sections
from cms.backoffice.display import link_to_record
from cms.backoffice.views.inspection import TableSection
from cms.core.french import french_date

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import User

#: Membership administrators have this permission, although they cannot open a meeting.
VIEW_PERMISSION = "governance.view_mandate"
MAX_MEETINGS_SHOWN = 20


@activities.register("meeting", "Dernière présence en séance", "Aucune présence en séance", VIEW_PERMISSION)
def get_attended_meetings(organisation_id: OuterRef) -> QuerySet[Participant]:
    return get_participations(organisation_id).filter(was_present=True)


@sections.register_section(tab=activities.ATTENDANCE_TAB, permission=VIEW_PERMISSION)
def build_meetings_section(organisation: Organisation, user: User) -> TableSection | None:
    participations = get_participations(organisation.pk).select_related("meeting__body").order_by("-day")
    rows = [
        [link_to_record(row.meeting, str(row.meeting.body)), french_date(row.day), format_attendance(row)]
        for row in participations[:MAX_MEETINGS_SHOWN]
    ]
    headings = ["Instance", "Date", "Participation"]
    return TableSection("Dernières séances", headings, rows, "Aucune séance.", tab=activities.ATTENDANCE_TAB)
