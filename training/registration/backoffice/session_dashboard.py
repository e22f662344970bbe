"""Dashboard panels for training managers: this week's sessions and those with attendance to close."""

from django.urls import reverse

from cms.backoffice import dashboard
from cms.core.dated import today
from training.catalogue.models import CourseSession
from training.registration.backoffice.attendance_views import SessionTask, get_pending_session_tasks

#: The number of sessions shown in the "this week" panel and in the "attendance to close" panel.
MAX_WEEK_SESSIONS = 4
MAX_SESSIONS_TO_CLOSE = 5


@dashboard.register(permission="registration.change_registration", priority=dashboard.Priority.HIGH)
def sessions_this_week_panel(user):
    """List this week's sessions, each with its remaining tasks."""
    sessions = CourseSession.objects.this_week()
    rows = sessions.select_related("course__provider").prefetch_related("slots__trainers__person")
    return dashboard.DashboardPanel(
        "Sessions de la semaine",
        sessions.count(),
        reverse("coursesession:index", query={"when": "week"}),
        entries=[_build_entry(session) for session in rows.order_by("starts_at")[:MAX_WEEK_SESSIONS]],
    )


@dashboard.register(permission="registration.change_registration")
def attendance_to_close_panel(user):
    """List the sessions with attendance to close, oldest first because people await their certificates."""
    sessions = CourseSession.objects.to_conclude().order_by("ends_at")
    return dashboard.DashboardPanel(
        "Présences à clôturer",
        sessions.count(),
        reverse("coursesession:index", query={"when": "to_conclude"}),
        [
            (str(session), reverse("registration:roll", args=[session.pk]))
            for session in sessions.select_related("course")[:MAX_SESSIONS_TO_CLOSE]
        ],
    )


def _build_entry(session):
    provider = session.course.provider
    if provider.is_network:
        tasks = get_pending_session_tasks(session) + _get_preparation_tasks(session)
        summary = f"Places : {session.seats_display}"
    else:
        tasks = []
        summary = str(provider)
    return dashboard.PanelEntry(
        str(session.course),
        session.get_backoffice_url(),
        " · ".join([*session.timetable.lines, summary]),
        [(task.label, reverse(task.url_name, args=[session.pk])) for task in tasks],
    )


def _get_preparation_tasks(session: CourseSession) -> list[SessionTask]:
    if not session.taken:
        return [SessionTask("Annuler la session (aucun inscrit)", "coursesession:annuler")]
    if today() not in session.on_site_days:
        return _get_attendance_tasks(session)
    door = SessionTask("Accueil des participants", "registration:check_in")
    return [door, *_get_attendance_tasks(session)] if session.course.is_training else [door]


def _get_attendance_tasks(session: CourseSession) -> list[SessionTask]:
    if session.has_started():
        return [SessionTask("Saisir les présences", "registration:roll")]
    if session.course.is_training and session.has_on_site_slot:
        return [SessionTask("Imprimer la feuille à signer (PDF)", "registration:attendance_sheet_pdf")]
    return []
