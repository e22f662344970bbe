"""The warning that leads to the local mailbox on a site without a mail server."""

from __future__ import annotations

from datetime import datetime

from django.http import HttpRequest
from django.urls import reverse
from wagtail.admin import messages

from cms.mail.models import Message
from cms.mail.transports import is_sending_disabled


def get_local_mailbox_buttons(*, since: datetime) -> list[tuple]:
    """Return a banner's button to the local mailbox, if e-mails were left there since the given time."""
    if is_sending_disabled() and Message.objects.filter(created_at__gte=since).exists():
        return [messages.button(reverse("local_mailbox"), "Voir les e-mails")]
    return []


def warn_if_emails_not_sent(request: HttpRequest, *, since: datetime) -> None:
    """Show a warning if the site has no mail server and e-mails were queued since the given time."""
    if buttons := get_local_mailbox_buttons(since=since):
        text = "L’envoi d’e-mails est désactivé : aucun serveur d’e-mail n’est configuré."
        messages.warning(request, text, buttons=buttons)
