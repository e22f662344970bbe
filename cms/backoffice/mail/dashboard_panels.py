"""The dashboard panels for uncertain, blocked and rejected e-mails."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import QuerySet
from django.urls import reverse

from cms.backoffice import dashboard
from cms.mail.models import Message, State

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


@dashboard.register(permission="outbox.resolve_message", priority=dashboard.Priority.HIGH)
def uncertain_messages_panel(user: AbstractUser) -> dashboard.DashboardPanel:
    messages = Message.objects.filter(state=State.UNCERTAIN)
    return dashboard.DashboardPanel(
        "E-mails dont l’envoi est à vérifier",
        messages.count(),
        reverse("message:index", query={"state": State.UNCERTAIN}),
        _get_links(messages),
        is_urgent=True,
    )


@dashboard.register(permission="outbox.resolve_message", priority=dashboard.Priority.HIGH)
def blocked_messages_panel(user: AbstractUser) -> dashboard.DashboardPanel:
    messages = Message.objects.blocked()
    return dashboard.DashboardPanel(
        "E-mails bloqués par une erreur technique",
        messages.count(),
        reverse("message:index", query={"state": State.QUEUED}),
        _get_links(messages),
        is_urgent=True,
    )


@dashboard.register(permission="outbox.resolve_message")
def rejected_messages_panel(user: AbstractUser) -> dashboard.DashboardPanel:
    messages = Message.objects.filter(state=State.REJECTED)
    return dashboard.DashboardPanel(
        "E-mails non distribués",
        messages.count(),
        reverse("message:index", query={"state": State.REJECTED}),
        _get_links(messages),
    )


def _get_links(messages: QuerySet[Message]) -> list[tuple[str, str]]:
    return [
        (f"{message} ({message.address})", message.get_backoffice_url())
        for message in messages.defer("text", "html")[:5]
    ]
