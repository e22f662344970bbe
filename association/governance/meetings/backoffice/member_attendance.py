"""The attendance of a member at the meetings of governing bodies, on its detail page and in the list."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import Exists, OuterRef, QuerySet
from django.db.models.functions import TruncDate

from association.governance.models import Meeting, Participant, Presence, Proxy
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


def get_participations(organisation_id: int | OuterRef) -> QuerySet[Participant]:
    """Return the entries of an organisation on the rolls of the meetings that were held."""
    proxies = Proxy.objects.filter(giver=OuterRef("pk"), ended_at=None, holder__presences__isnull=False)
    rows = Participant.objects.filter(organisation=organisation_id, meeting__state__in=Meeting.State.held())
    return rows.filter(meeting__is_recorded_afterwards=False, meeting__is_consultation=False).annotate(
        day=TruncDate("meeting__starts_at"),
        was_present=Exists(Presence.objects.filter(participant=OuterRef("pk"))),
        was_represented=Exists(proxies),
    )


@activities.register("meeting", "Dernière présence en séance", "Aucune présence en séance", VIEW_PERMISSION)
def get_attended_meetings(organisation_id: OuterRef) -> QuerySet[Participant]:
    return get_participations(organisation_id).filter(was_present=True)


@sections.register_section
def build_meetings_section(organisation: Organisation, user: User) -> TableSection | None:
    if not user.has_perm(VIEW_PERMISSION):
        return None
    participations = get_participations(organisation.pk).select_related("meeting__body").order_by("-day")
    rows = []
    for row in participations[:MAX_MEETINGS_SHOWN]:
        if row.was_present:
            attendance = "Présence"
        elif row.was_represented:
            attendance = "Pouvoir donné"
        else:
            attendance = "Absence"
        rows.append([link_to_record(row.meeting, str(row.meeting.body)), french_date(row.day), attendance])
    headings = ["Instance", "Date", "Participation"]
    return TableSection("Dernières séances", headings, rows, "Aucune séance.", tab=activities.ATTENDANCE_TAB)
