"""The command that checks that errors reach the administrators."""

import logging

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError

from cms.ops.monitoring.error_reports import SentryHandler, build_email, send_to_administrators


class Command(BaseCommand):
    help = "Sends a test error to ADMIN_EMAILS and to SENTRY_DSN."

    def handle(self, **options):
        if not settings.ADMIN_EMAILS and not settings.SENTRY_DSN:
            raise CommandError("Nobody is notified of errors: set ADMIN_EMAILS or SENTRY_DSN.")
        record = logging.LogRecord(__name__, logging.ERROR, __file__, 0, "Test of error reports", (), None)
        if settings.SENTRY_DSN:
            handler = SentryHandler(settings.SENTRY_DSN)
            handler.handle(record)
            handler.flush()
            self.stdout.write(f"Look for “{record.msg}” in Sentry.")
        if settings.ADMIN_EMAILS:
            accepted = send_to_administrators(build_email(record))
            if refused := [email for email in settings.ADMIN_EMAILS if email not in accepted]:
                raise CommandError(f"No e-mail could be sent to {', '.join(refused)}: check EMAIL_URL.")
            self.stdout.write(f"An e-mail was sent to {', '.join(accepted)}.")
