"""The sessions that the people of an organisation attended. Only dates and counts are given."""

from datetime import date

from django.db.models import Count, F, Max, OuterRef, Q, QuerySet, Subquery

from association.membership.confirmations.confirmed_parts import ParticipationPart, register_participation
from association.organisations.models import Organisation
from cms.core.french import format_count, french_date
from training.catalogue.models import CourseSession
from training.registration.models import AttendanceMark


def get_present_marks(organisation_id: int | OuterRef) -> QuerySet[AttendanceMark]:
    """Return the marks in force that show somebody from an organisation, or from its sites, as present."""
    marks = AttendanceMark.objects.filter(registration=OuterRef("registration"), slot=OuterRef("slot"))
    return AttendanceMark.objects.filter(
        Q(registration__organisation=organisation_id) | Q(registration__organisation__parent=organisation_id),
        pk=Subquery(marks.order_by("-pk").values("pk")[:1]),
        present=True,
    ).annotate(day=F("slot__day"))


def count_by_session(
    marks: QuerySet[AttendanceMark], limit: int | None = None
) -> list[tuple[CourseSession, date, int]]:
    """Return each session of get_present_marks(), its last day and the number of people, the latest first."""
    by_session = marks.values_list("registration__session")
    totals = by_session.annotate(last_day=Max("day"), count=Count("registration", distinct=True))
    latest = list(totals.order_by("-last_day")[:limit])
    sessions = CourseSession.objects.select_related("course").in_bulk([key for key, _, _ in latest])
    return [(sessions[key], day, count) for key, day, count in latest]


def describe_attendance(organisation: Organisation, since: date) -> list[str]:
    """Describe in French the sessions attended from an organisation or from its sites."""
    marks = get_present_marks(organisation.pk).filter(slot__day__gte=since)
    return [
        f"{session.course}, le {french_date(day)} : {format_count(count, 'participant')}"
        for session, day, count in count_by_session(marks)
    ]


register_participation(ParticipationPart("Formations et événements", describe_attendance, is_training=True))
