"""Dashboard panels for guidelines that need revising, reviewing or publishing, and for reader feedback."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import QuerySet
from django.urls import reverse

from cms.backoffice import dashboard
from knowledge.guidelines.backoffice.guidelines import (
    OVERDUE_FILTER_VALUE,
    due_within_condition,
    overdue_condition,
)
from knowledge.guidelines.models.versions import GuidelineLifecycle
from knowledge.guidelines.rules import State
from knowledge.models import GuidelineFeedback

if TYPE_CHECKING:
    from association.people.models import User


MAX_PANEL_ROWS = 5
#: Matches the first reminder, which is sent this many months before the review date.
DUE_SOON_MONTHS = 6


def get_panel_links(records: QuerySet) -> list[tuple[str, str]]:
    return [
        (str(record), record.get_backoffice_url())
        for record in records.select_related("page")[:MAX_PANEL_ROWS]
    ]


@dashboard.register(permission="knowledge.submit_guidelinelifecycle")
def overdue_guidelines(user: User) -> dashboard.DashboardPanel:
    rows = GuidelineLifecycle.objects.filter(overdue_condition()).order_by(
        "current_version__review_due", "pk"
    )
    url = reverse("guideline:index", query={"due": OVERDUE_FILTER_VALUE})
    return dashboard.DashboardPanel(
        "Référentiels à réviser", rows.count(), url, get_panel_links(rows), is_urgent=True
    )


@dashboard.register(permission="knowledge.submit_guidelinelifecycle", priority=dashboard.Priority.LOW)
def guidelines_due_soon(user: User) -> dashboard.DashboardPanel:
    rows = GuidelineLifecycle.objects.filter(due_within_condition(DUE_SOON_MONTHS)).order_by(
        "current_version__review_due", "pk"
    )
    url = reverse("guideline:index", query={"due": DUE_SOON_MONTHS})
    return dashboard.DashboardPanel(
        "Référentiels à réviser dans les six mois", rows.count(), url, get_panel_links(rows)
    )


@dashboard.register(permission="knowledge.decide_guidelinelifecycle")
def guidelines_to_review_or_publish(user: User) -> dashboard.DashboardPanel:
    rows = GuidelineLifecycle.objects.filter(state__in=[*State.review_states(), State.VALIDATED])
    rows = rows.order_by("state_since", "pk")
    url = reverse("guideline:index", query={"state": [*sorted(State.review_states()), State.VALIDATED]})
    return dashboard.DashboardPanel(
        "Référentiels en relecture ou à publier", rows.count(), url, get_panel_links(rows)
    )


@dashboard.register(permission="knowledge.change_guidelinefeedback")
def unhandled_feedback(user: User) -> dashboard.DashboardPanel:
    rows = GuidelineFeedback.objects.filter(handled_at=None).order_by("received_at", "pk")
    url = reverse("guidelinefeedback:index", query={"handled": "no"})
    return dashboard.DashboardPanel("Avis de lecteurs à traiter", rows.count(), url, get_panel_links(rows))
