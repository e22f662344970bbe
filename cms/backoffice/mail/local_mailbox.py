"""The warning and the menu item that lead to the local mailbox on a site without a mail server."""

from __future__ import annotations

from datetime import datetime

from django.http import HttpRequest
from django.urls import reverse
from wagtail import hooks
from wagtail.admin import messages

from cms.backoffice.menu import PermissionMenuItem
from cms.mail.models import Message
from cms.mail.transports import is_sending_disabled


def warn_if_emails_not_sent(request: HttpRequest, *, since: datetime) -> None:
    """Show a warning if the site has no mail server and e-mails were queued since the given time."""
    if is_sending_disabled() and Message.objects.filter(created_at__gte=since).exists():
        button = messages.button(reverse("local_mailbox"), "Voir les e-mails")
        text = "L’envoi d’e-mails est désactivé : aucun serveur d’e-mail n’est configuré."
        messages.warning(request, text, buttons=[button])


class LocalMailboxItem(PermissionMenuItem):
    def is_shown(self, request):
        return is_sending_disabled() and super().is_shown(request)


@hooks.register("register_admin_menu_item")
def register_local_mailbox() -> LocalMailboxItem:
    """Add the local mailbox to the menu, next to « Messages envoyés »."""
    return LocalMailboxItem(
        "Boîte locale", "local_mailbox", permission="outbox.view_message", icon_name="mail", order=851
    )
