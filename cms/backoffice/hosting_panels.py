"""Dashboard panels that warn administrators when e-mails do not leave, or when backups are not made."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.conf import settings
from django.urls import reverse

from cms.backoffice import dashboard
from cms.mail.refusals import describe_outage
from cms.ops.backup.health_checks import check_backup, check_offsite_copy
from cms.ops.jobs.health import PROBLEMS

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


@dashboard.register(permission="jobs.view_periodicjob", priority=dashboard.Priority.HIGH)
def mail_outage_panel(user: AbstractUser) -> dashboard.DashboardPanel | None:
    outage = describe_outage()
    return _make_panel("Envoi des e-mails à rétablir", outage) if outage else None


@dashboard.register(permission="jobs.view_periodicjob", priority=dashboard.Priority.HIGH)
def daily_backup_panel(user: AbstractUser) -> dashboard.DashboardPanel | None:
    backup = check_backup()
    if "advice" in backup and not settings.DEMO:
        return _make_panel(
            "Sauvegarde quotidienne à configurer", "Aucune sauvegarde automatique : voir la marche à suivre"
        )
    for name, check in (("backup", backup), ("offsite", check_offsite_copy())):
        if not check["ok"]:
            return _make_panel("Sauvegardes à rétablir", PROBLEMS[name])
    return None


def _make_panel(title: str, text: str) -> dashboard.DashboardPanel:
    url = reverse("launch_checklist")
    return dashboard.DashboardPanel(title, 1, url, [(text, url)], is_urgent=True)
