"""The help page « Mettre le site en ligne », which lists what to request from the server administrator."""

from __future__ import annotations

from dataclasses import dataclass

from django.conf import settings
from django.views.generic import TemplateView
from wagtail.admin.views.generic import PermissionCheckedMixin, WagtailAdminTemplateMixin

from cms.mail.transports import is_sending_disabled
from cms.ops.backup.health_checks import is_daily_backup_configured
from cms.ops.jobs import health
from cms.ops.jobs.models import PeriodicJob


@dataclass(frozen=True)
class HostingRequirement:
    """One requirement for running the site in production.

    Attributes:
        instructions: What to ask of the server administrator, with the names of the settings involved.
    """

    title: str
    instructions: str
    is_met: bool


def is_public() -> bool:
    """Return whether the site has a public address, that is, whether `SITE_URL` uses HTTPS."""
    return settings.SITE_URL.startswith("https://")


def get_requirements() -> list[HostingRequirement]:
    return [
        HostingRequirement(
            "Adresse publique",
            "Installer le site sur un serveur, à l’adresse choisie par le réseau, en https (SITE_URL), et "
            "y transférer les données déjà saisies (« Move a trial to production »).",
            is_public(),
        ),
        HostingRequirement(
            "Envoi des e-mails",
            "Relier le site à un serveur d’e-mail (EMAIL_URL), avec une adresse du réseau comme expéditeur "
            "(DEFAULT_FROM_EMAIL).",
            not is_sending_disabled(),
        ),
        HostingRequirement(
            "Sauvegarde quotidienne",
            "Choisir l’emplacement des sauvegardes, de préférence sur un autre disque (BACKUP_DIR).",
            is_daily_backup_configured(),
        ),
        HostingRequirement(
            "Tâches de fond",
            "Laisser tourner en permanence le processus « worker » : imports, publications "
            "programmées, sauvegardes.",
            health.check_worker()["ok"],
        ),
        HostingRequirement("Espace disque", "Agrandir le disque du serveur.", health.check_disk()["ok"]),
    ]


class LaunchChecklistView(PermissionCheckedMixin, WagtailAdminTemplateMixin, TemplateView):
    model = PeriodicJob
    permission_required = "view"
    template_name = "cms/backoffice/launch_checklist.html"
    page_title = "Mettre le site en ligne"
    header_icon = "site"

    def get_breadcrumbs_items(self):
        return [*self.breadcrumbs_items, {"url": "", "label": self.page_title}]

    def get_context_data(self, **kwargs):
        requirements = get_requirements()
        return super().get_context_data(
            done=[requirement for requirement in requirements if requirement.is_met],
            unmet=[requirement for requirement in requirements if not requirement.is_met],
            is_public=is_public(),
            **kwargs,
        )
