"""Writing to the security log: sign-ins, failed attempts, account and role changes, and exports.

    security_log.record(Kind.SIGNED_IN, user=user)

It is separate from the audit log (cms.core.audit), which is the permanent history of each record. Security
events hold an IP address, often concern no record (a wrong password), arrive by the hundred during an attack,
and are deleted after a year.
"""

from __future__ import annotations

import logging
from functools import partial
from ipaddress import ip_address
from typing import TYPE_CHECKING, Any

from allauth.account.adapter import get_adapter
from allauth.core import context
from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.http import HttpRequest

from cms.security import alerts
from cms.security.models import SecurityEvent

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


logger = logging.getLogger("maillage.security")


def record(
    kind: str,
    *,
    user: User | None = None,
    request: HttpRequest | None = None,
    rows: int | None = None,
    people: int | None = None,
    **details: Any,
) -> SecurityEvent:
    """Record a security event, and alert the administrators if such events are too frequent.

    Args:
        kind: A `SecurityEvent.Kind`.
        user: The account concerned, or None if it is unknown.
        request: Provides the IP address and the acting user. It defaults to the current request.
        rows: The number of rows in an export.
        people: The number of distinct people in an export.
        details: Identifiers and numbers only.
    """
    request = request or context.request
    actor = getattr(request, "user", None)
    is_other_user = actor is not None and actor.is_authenticated and actor != user
    event = SecurityEvent.objects.create(
        kind=kind,
        user=user,
        actor=actor if is_other_user else None,
        ip=get_request_ip(request) if request else None,
        row_count=rows,
        person_count=people,
        details=details,
    )
    transaction.on_commit(partial(write_log_line, event))
    alerts.alert_if_burst(event)
    return event


def get_request_ip(request: HttpRequest) -> str | None:
    """Return the client's IP address, or None if there is none, as behind a Unix socket."""
    try:
        return str(ip_address(get_adapter().get_client_ip(request)))
    except PermissionDenied, ValueError:
        return None


def write_log_line(event: SecurityEvent) -> None:
    """Write an event to the server log, with user ids and the IP address as its only personal data.

    Names, e-mail addresses and list filters are omitted, because logs are copied to places that an erasure
    cannot reach.
    """
    values = {
        "event": str(event.kind),
        "event_id": event.pk,
        "account": event.user_id,
        "by": event.actor_id,
        "ip": event.ip,
        "rows": event.row_count,
        "people": event.person_count,
        **event.details,
    }
    fields = {name: value for name, value in values.items() if value is not None and name != "filters"}
    logger.info("security event", extra={"fields": fields})
