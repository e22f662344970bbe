"""The dashboard panel of the sessions to invoice."""

from __future__ import annotations

from django.urls import reverse

from cms.backoffice import dashboard
from training.billing.services.fees import fees_to_invoice
from training.catalogue.models import CourseSession

MAX_PANEL_ROWS = 5


@dashboard.register(permission="billing.manage_billingdocument")
@dashboard.until_changed
def sessions_to_invoice() -> dashboard.DashboardPanel:
    """Return the panel of sessions that have seats that are owed and not invoiced yet."""
    sessions = CourseSession.objects.filter(registrations__fee__in=fees_to_invoice()).distinct()
    return dashboard.build_panel(
        "Formations à facturer",
        sessions.select_related("course").order_by("starts_at"),
        reverse("coursesession:index", query={"when": "past"}),
        get_url=lambda session: reverse("billingdocument:session", args=[session.pk]),
        max_lines=MAX_PANEL_ROWS,
    )
