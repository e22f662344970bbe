"""The command that checks that the site's e-mails leave, and that its errors reach Sentry."""

import logging
import re

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError, CommandParser

from cms.mail.refusals import explain_refusal
from cms.mail.rules import to_envelope_address
from cms.mail.transports import is_sending_disabled
from cms.ops.jobs.models import Operation
from cms.ops.jobs.results import record_result
from cms.ops.monitoring.error_reports import SentryHandler, build_email, send_directly

TEXT = "Cet essai vous est parvenu : le site peut envoyer ses e-mails et ses alertes."
#: A mistyped address is no outage (RFC 3463, section 3.2).
UNKNOWN_RECIPIENT_PATTERN = re.compile(r"5\d\d .*\b5\.1\.(1|2|3|10)\b")


class Command(BaseCommand):
    help = "Envoie un e-mail d’essai, et une erreur d’essai à Sentry si SENTRY_DSN est renseigné."
    requires_system_checks = ()

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument(
            "address", nargs="?", metavar="ADRESSE", help="à défaut, la première de ADMIN_EMAILS"
        )

    def handle(self, *, address: str | None, **options: object) -> None:
        if settings.SENTRY_DSN:
            handler = SentryHandler(settings.SENTRY_DSN)
            handler.handle(
                logging.LogRecord(__name__, logging.ERROR, __file__, 0, "Erreur d’essai", (), None)
            )
            handler.flush()
            self.stdout.write("Cherchez « Erreur d’essai » dans Sentry.")
        address = address or next(iter(settings.ADMIN_EMAILS), "")
        if not to_envelope_address(address):
            raise CommandError("Donnez une adresse e-mail valide, ou renseignez ADMIN_EMAILS.")
        if is_sending_disabled():
            raise CommandError("L’envoi d’e-mails est désactivé : renseignez EMAIL_URL.")
        refusal = send_directly(build_email("E-mail d’essai", TEXT, [address]), address)
        if not UNKNOWN_RECIPIENT_PATTERN.match(refusal):
            record_result(Operation.MAIL, refusal)
        if refusal:
            raise CommandError(f"L’e-mail d’essai n’est pas parti. {explain_refusal(refusal)}")
        self.stdout.write(f"{settings.SMTP_HOST} a accepté l’e-mail d’essai pour {address}.")
