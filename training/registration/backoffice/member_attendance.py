"""The sessions that the people of an organisation attended, on its detail page and in the list of members."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import Count, F, Max, OuterRef, Q, QuerySet, Subquery

from association.membership.backoffice import activities
from association.organisations.backoffice import sections
from cms.backoffice.display import link_to_record
from cms.backoffice.views.inspection import TableSection
from cms.core.french import french_date
from training.catalogue.models import CourseSession
from training.registration.models import AttendanceMark

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import User

#: Only dates and counts are shown, so no permission on training is needed.
VIEW_PERMISSION = "membership.view_membership"
MAX_SESSIONS_SHOWN = 20


@activities.register("training", "Dernière formation", "Aucune formation suivie", VIEW_PERMISSION)
def get_present_marks(organisation_id: int | OuterRef) -> QuerySet[AttendanceMark]:
    """Return the marks in force that show somebody from an organisation, or from its sites, as present."""
    marks = AttendanceMark.objects.filter(registration=OuterRef("registration"), slot=OuterRef("slot"))
    return AttendanceMark.objects.filter(
        Q(registration__organisation=organisation_id) | Q(registration__organisation__parent=organisation_id),
        pk=Subquery(marks.order_by("-pk").values("pk")[:1]),
        present=True,
    ).annotate(day=F("slot__day"))


@sections.register_section
def build_sessions_section(organisation: Organisation, user: User) -> TableSection | None:
    if not user.has_perm(VIEW_PERMISSION):
        return None
    by_session = get_present_marks(organisation.pk).values_list("registration__session")
    totals = by_session.annotate(last_day=Max("day"), count=Count("registration", distinct=True))
    latest = list(totals.order_by("-last_day")[:MAX_SESSIONS_SHOWN])
    sessions = CourseSession.objects.select_related("course").in_bulk([key for key, _, _ in latest])
    rows = [
        [link_to_record(sessions[key], str(sessions[key].course)), french_date(day), count]
        for key, day, count in latest
    ]
    return TableSection(
        "Dernières formations et événements",
        ["Intitulé", "Date", "Personnes présentes"],
        rows,
        "Aucune présence enregistrée.",
        tab=activities.ATTENDANCE_TAB,
    )
