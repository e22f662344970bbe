"""Deliverability report (« Domaine d’envoi »): checks of the mail settings and of the DNS records."""

from email.utils import parseaddr
from urllib.parse import urlsplit

from django.conf import settings
from django.views.generic import TemplateView

from cms.backoffice.breadcrumbs import TopLevelPageMixin
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.mail.refusals import explain_refusal
from cms.ops.jobs.models import Operation
from cms.ops.jobs.results import get_last_result
from newsletter.sending.models import RateLimit
from newsletter.sending.rules import DomainCheck


class DomainReport(PermissionCheckedMixin, TopLevelPageMixin, TemplateView):
    """Report that always checks the settings, and queries the DNS only on request (`?verifier=1`)."""

    model = RateLimit
    permission_required = "view"
    page_title = "Domaine d’envoi des newsletters"
    header_icon = "globe"
    url_name = "newsletter_domain"
    template_name = "newsletter/sending/backoffice/domain.html"

    def get_context_data(self, **kwargs):
        address = parseaddr(settings.NEWSLETTER_FROM_EMAIL)[1]
        domain = address.rpartition("@")[2]
        check_requested = "verifier" in self.request.GET
        dns_checks = run_dns_checks(domain) if check_requested else []
        context = {"address": address, "domain": domain, "check_requested": check_requested}
        return (
            super().get_context_data(**kwargs)
            | context
            | {"settings_checks": check_mail_settings(), "dns_checks": dns_checks}
        )


def run_dns_checks(domain: str) -> list[DomainCheck]:
    from newsletter.sending.services import dns

    return dns.check_sending_domain(
        domain, settings.NEWSLETTER_DKIM_SELECTOR, settings.NEWSLETTER_BOUNCE_ADDRESS
    )


def check_mail_settings() -> list[DomainCheck]:
    """Check the settings for the SMTP server, one-click unsubscribing and bounce processing."""
    return [_check_smtp_server(), _check_unsubscribe_links(), _check_bounce_processing()]


def _check_smtp_server() -> DomainCheck:
    title = "Serveur d’envoi"
    if settings.OUTBOX_TRANSPORT != "smtp":
        message = "L’envoi d’e-mails est désactivé : les newsletters sont consultables dans la boîte locale."
        return DomainCheck(title, "warning", message)
    secured = settings.SMTP_USE_TLS or settings.SMTP_USE_SSL
    server = f"{settings.SMTP_HOST}, {'connexion chiffrée' if secured else 'connexion non chiffrée'}"
    if secured or settings.SMTP_HOST in ("localhost", "127.0.0.1"):
        return _check_last_result(title, Operation.MAIL, server)
    return DomainCheck(title, "warning", f"{server}.")


def _check_last_result(title: str, operation: Operation, subject: str) -> DomainCheck:
    result = get_last_result(operation)
    if result.error:
        return DomainCheck(title, "bad", f"{subject} : {result}. {explain_refusal(result.error)}")
    return DomainCheck(title, "good" if result.is_working else "warning", f"{subject} : {result}.")


def _check_unsubscribe_links() -> DomainCheck:
    title = "Désinscription en un clic"
    if urlsplit(settings.SITE_URL).scheme == "https":
        return DomainCheck(
            title, "good", "Le lien est en https : Gmail, Yahoo et Outlook affichent leur bouton."
        )
    return DomainCheck(
        title, "bad", "Le site n’est pas en https : les messageries ignorent le lien (RFC 8058)."
    )


def _check_bounce_processing() -> DomainCheck:
    title = "Traitement des rebonds"
    if settings.NEWSLETTER_BOUNCE_MAILBOX or (
        settings.NEWSLETTER_RELAY and settings.NEWSLETTER_WEBHOOK_SECRET
    ):
        return _check_last_result(title, Operation.BOUNCES, "Réception des rebonds")
    message = (
        "Les rebonds ne sont pas traités : demandez à la personne qui héberge le site de le relier à la "
        "boîte qui les reçoit, ou à votre service d’envoi."
    )
    return DomainCheck(title, "warning", message)
