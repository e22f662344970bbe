"""Dashboard panel that warns administrators when no daily backup is set up."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.urls import reverse

from cms.backoffice import dashboard, first_steps

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


@dashboard.register(permission="jobs.view_periodicjob", priority=dashboard.Priority.HIGH)
def daily_backup_panel(user: AbstractUser) -> dashboard.DashboardPanel | None:
    if first_steps.has_daily_backup():
        return None
    help_url = reverse("launch_checklist")
    lines = [("Aucune sauvegarde automatique : voir la marche à suivre", help_url)]
    return dashboard.DashboardPanel("Sauvegarde quotidienne à configurer", 1, help_url, lines, is_urgent=True)
