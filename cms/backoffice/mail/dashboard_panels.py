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
    return _build_panel("E-mails dont l’envoi est à vérifier", messages, State.UNCERTAIN, is_urgent=True)


@dashboard.register(permission="outbox.resolve_message", priority=dashboard.Priority.HIGH)
def blocked_messages_panel(user: AbstractUser) -> dashboard.DashboardPanel:
    messages = Message.objects.blocked()
    return _build_panel("E-mails bloqués par une erreur technique", messages, State.QUEUED, is_urgent=True)


@dashboard.register(permission="outbox.resolve_message")
def rejected_messages_panel(user: AbstractUser) -> dashboard.DashboardPanel:
    return _build_panel(
        "E-mails non distribués", Message.objects.filter(state=State.REJECTED), State.REJECTED
    )


def _build_panel(
    title: str, messages: QuerySet[Message], state: str, is_urgent: bool = False
) -> dashboard.DashboardPanel:
    return dashboard.build_panel(
        title,
        messages.defer("text", "html"),
        reverse("message:index", query={"state": state}),
        is_urgent,
        lambda message: f"{message} ({message.address})",
        max_lines=5,
    )
