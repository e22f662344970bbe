"""Deployment check: e-mails must go to a real server."""

from email.utils import parseaddr

from django.conf import settings
from django.core.checks import CheckMessage, Error, Tags, Warning, register

from cms.mail.rules import to_envelope_address

#: The placeholder value of DEFAULT_FROM_EMAIL in the base settings.
PLACEHOLDER_FROM_EMAIL = "reseau@localhost"


@register(Tags.security, deploy=True)
def check_mail_settings(app_configs: object, **kwargs: object) -> list[CheckMessage]:
    """Check that a deployed site has a mail server and a valid sender, and exposes no message locally."""
    errors: list[CheckMessage] = []
    if settings.OUTBOX_TRANSPORT != "smtp" or not settings.SMTP_HOST:
        errors.append(
            Error(
                "No mail server: messages would never leave.",
                hint="Set EMAIL_URL=smtp+tls://user:password@host:587.",
                id="outbox.E001",
            )
        )
    if settings.OUTBOX_LOCAL_MAILBOX or settings.OUTBOX_KEEP_SECRET_BODIES:
        errors.append(
            Error(
                "The local mailbox lets anybody read every message, sign-in links included.",
                hint="It belongs to cms.settings.dev: use cms.settings.production.",
                id="outbox.E002",
            )
        )
    if to_envelope_address(parseaddr(settings.DEFAULT_FROM_EMAIL)[1]) is None:
        errors.append(Error("DEFAULT_FROM_EMAIL is not an address.", id="outbox.E003"))
    elif settings.DEFAULT_FROM_EMAIL == PLACEHOLDER_FROM_EMAIL:
        errors.append(
            Warning(
                "Messages would come from reseau@localhost, which most servers refuse.",
                hint="Set DEFAULT_FROM_EMAIL to an address of the network.",
                id="outbox.W001",
            )
        )
    return errors
