"""The « Événements avec inscription » tab of the agenda."""

from django.db.models import F
from django.utils.html import strip_tags

from cms.backoffice import reports
from cms.backoffice.display import Tone, link_to_record, status_tag
from cms.backoffice.views.inspection import TableSection
from training.catalogue.availability import get_statuses
from training.catalogue.backoffice.session_status import render_session_status
from training.catalogue.models import Course, CourseSession

COLUMN_HEADINGS = ["Événement", "Date", "Public", "Places", "Statut"]


def get_event_rows() -> list[list]:
    """Return one row per session of an event, latest first. The first cell is the session."""
    sessions = CourseSession.objects.filter(course__kind=Course.Kind.EVENT).select_related("course")
    online = set(Course.objects.online().values_list("pk", flat=True))
    with_page = set(Course.objects.with_page().values_list("pk", flat=True))
    sessions = sessions.order_by(F("starts_at").desc(nulls_first=True), "pk")
    statuses = get_statuses(sessions)
    rows = []
    for session in sessions:
        shown = with_page if session.has_ended() else online
        if session.course_id in shown:
            status = render_session_status(statuses[session.pk])
        else:
            status = status_tag("Pas en ligne", Tone.NEUTRAL)
        audience = session.course.get_audience_display()
        rows.append([session, session.when, audience, session.seats_display, status])
    return rows


class EventsReport(reports.ReportView):
    model = CourseSession
    page_title = "Événements avec inscription"
    header_icon = "date"
    url_name = "training_events"
    template_name = "training/catalogue/backoffice/events.html"

    def get_export_table(self):
        rows = [
            [session.course.title, *cells, strip_tags(status)] for session, *cells, status in get_event_rows()
        ]
        return self.page_title, COLUMN_HEADINGS, rows

    def get_context_data(self, **kwargs):
        rows = [
            [link_to_record(session, session.course.title), *cells] for session, *cells in get_event_rows()
        ]
        section = TableSection("Événements", COLUMN_HEADINGS, rows, "Aucun événement pour l’instant.")
        return super().get_context_data(**kwargs) | {
            "section": section,
            "can_add": self.user_has_permission("add"),
        }


reports.register(EventsReport, "evenements")
