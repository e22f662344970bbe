"""Dashboard panels for pending accessibility requests, complaints and improvement actions."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.urls import reverse
from django.utils.text import Truncator

from cms.backoffice import dashboard
from training.quality.models import Complaint
from training.quality.services import get_improvements_due_soon, get_unanswered_needs

if TYPE_CHECKING:
    from association.people.models import User


@dashboard.register(permission="registration.change_registration")
def needs_to_answer(user: User) -> dashboard.DashboardPanel:
    registrations = get_unanswered_needs().select_related("person", "session__course")
    return dashboard.DashboardPanel(
        "Aménagements à prévoir",
        registrations.count(),
        reverse("training_needs"),
        [
            (
                f"{Truncator(registration.needs).chars(60)} : {registration.person}, {registration.session}",
                reverse("training_needs_answer", args=[registration.pk]),
            )
            for registration in registrations[:5]
        ],
        is_urgent=True,
    )


@dashboard.register(permission="quality.change_complaint", priority=dashboard.Priority.HIGH)
def complaints_to_answer(user: User) -> dashboard.DashboardPanel:
    waiting = Complaint.objects.filter(answered_on=None).order_by("received_on")
    oldest = list(waiting[:5])
    return dashboard.DashboardPanel(
        "Réclamations sans réponse",
        waiting.count(),
        f"{reverse('complaint:index')}?waiting=yes",
        [(str(complaint), complaint.get_backoffice_url()) for complaint in oldest],
        is_urgent=any(complaint.is_late for complaint in oldest),
    )


@dashboard.register(permission="quality.change_improvement")
def improvements_due(user: User) -> dashboard.DashboardPanel:
    due = list(get_improvements_due_soon())
    return dashboard.DashboardPanel(
        "Actions d’amélioration à réaliser",
        len(due),
        f"{reverse('improvement:index')}?open=yes",
        [(str(improvement), improvement.get_backoffice_url()) for improvement in due[:5]],
        is_urgent=any(improvement.is_overdue for improvement in due),
    )


dashboard.register_quick_link(
    "Qualiopi", "training_quality", icon="clipboard-list", permission="quality.change_addedproof"
)
