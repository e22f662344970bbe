"""The help page « Mettre le site en ligne », which lists what to request from the server administrator."""

from __future__ import annotations

from dataclasses import dataclass

from django.conf import settings
from django.views.generic import TemplateView

from cms.backoffice.breadcrumbs import TopLevelPageMixin
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.mail.refusals import explain_refusal
from cms.ops.jobs import health
from cms.ops.jobs.models import Operation, PeriodicJob
from cms.ops.jobs.results import get_last_result


@dataclass(frozen=True)
class HostingRequirement:
    """One requirement for running the site in production.

    Attributes:
        instructions: What to ask of the server administrator, in words that a director understands.
        status: What was last observed, with its date.
    """

    title: str
    instructions: str
    is_met: bool
    status: str = ""


def is_public() -> bool:
    """Return whether the site has a public address, that is, whether `SITE_URL` uses HTTPS."""
    return settings.SITE_URL.startswith("https://")


def get_requirements() -> list[HostingRequirement]:
    mail_error = get_last_result(Operation.MAIL).error
    if mail_error:
        mail_advice = f"Rétablir l’envoi des e-mails. {explain_refusal(mail_error)}"
    else:
        mail_advice = "Relier le site à la messagerie du réseau, et envoyer un e-mail d’essai."
    return [
        HostingRequirement(
            "Adresse publique",
            "Installer le site sur un serveur, à l’adresse choisie par le réseau, en https, et y transférer "
            "les données déjà saisies.",
            is_public(),
        ),
        _require_success(Operation.MAIL, mail_advice),
        _require_success(Operation.BACKUP, "Sauvegarder le site chaque nuit, et vérifier le résultat."),
        _require_success(
            Operation.OFFSITE_COPY,
            "Copier chaque sauvegarde hors du serveur, pour qu’elle ne disparaisse pas avec lui.",
        ),
        HostingRequirement(
            "Tâches de fond",
            "Laisser tourner en permanence le service des tâches de fond : e-mails, imports, publications "
            "programmées, sauvegardes.",
            health.check_worker()["ok"],
        ),
        HostingRequirement("Espace disque", "Agrandir le disque du serveur.", health.check_disk()["ok"]),
    ]


def _require_success(operation: Operation, instructions: str) -> HostingRequirement:
    result = get_last_result(operation)
    return HostingRequirement(operation.label, instructions, result.is_working, str(result))


class LaunchChecklistView(PermissionCheckedMixin, TopLevelPageMixin, TemplateView):
    model = PeriodicJob
    permission_required = "view"
    template_name = "cms/backoffice/launch_checklist.html"
    page_title = "Mettre le site en ligne"
    header_icon = "site"

    def get_context_data(self, **kwargs):
        requirements = get_requirements()
        return super().get_context_data(
            requirements=requirements,
            unmet=[requirement for requirement in requirements if not requirement.is_met],
            is_public=is_public(),
            **kwargs,
        )
