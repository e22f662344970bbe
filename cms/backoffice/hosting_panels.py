"""Dashboard panels that warn administrators about e-mails, backups, the certificate and new versions."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.conf import settings
from django.urls import reverse

from cms.backoffice import dashboard
from cms.mail.refusals import describe_outage
from cms.ops.backup.health_checks import check_backup
from cms.ops.monitoring.site_state import get_backup_lines, get_certificate_lines
from cms.ops.monitoring.updates import get_update_status

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


@dashboard.register(permission="jobs.view_periodicjob", priority=dashboard.Priority.HIGH)
def mail_outage_panel(user: AbstractUser) -> dashboard.DashboardPanel | None:
    outage = describe_outage()
    return _make_panel("Envoi des e-mails à rétablir", outage) if outage else None


@dashboard.register(permission="jobs.view_periodicjob", priority=dashboard.Priority.HIGH)
def daily_backup_panel(user: AbstractUser) -> dashboard.DashboardPanel | None:
    """Build the one task about backups, from the worst of their lines."""
    if settings.DEMO:
        return None
    if "advice" in check_backup():
        return _make_panel(
            "Sauvegarde quotidienne à configurer", "Aucune sauvegarde automatique : voir la marche à suivre"
        )
    line = max(get_backup_lines(), key=lambda line: line.level)
    if line.is_ok:
        return None
    title = "Sauvegardes à rétablir" if line.has_failed else "Sauvegardes à compléter"
    return _make_panel(title, f"{line.title} : {line.status}", is_urgent=line.has_failed)


@dashboard.register(permission="jobs.view_periodicjob", priority=dashboard.Priority.HIGH)
def certificate_panel(user: AbstractUser) -> dashboard.DashboardPanel | None:
    for line in get_certificate_lines():
        if not line.is_ok:
            return _make_panel("Certificat du site à renouveler", f"{line.title} : {line.status}")
    return None


@dashboard.register(permission="jobs.view_periodicjob", priority=dashboard.Priority.HIGH)
def update_panel(user: AbstractUser) -> dashboard.DashboardPanel | None:
    update = get_update_status()
    return _make_panel(update.title, str(update), is_urgent=update.has_security_fix) if update.title else None


def _make_panel(title: str, text: str, *, is_urgent: bool = True) -> dashboard.DashboardPanel:
    url = reverse("launch_checklist")
    return dashboard.DashboardPanel(title, 1, url, [(text, url)], is_urgent=is_urgent)
