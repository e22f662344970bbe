"""A monthly limit on wrong second-factor codes. allauth only slows down attempts.

Known browsers have a separate count, so that an attacker cannot lock the owner out.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta
from typing import TYPE_CHECKING

from allauth.account.adapter import get_adapter
from allauth.core import context, ratelimit
from django.core.exceptions import ValidationError
from django.utils import timezone

from association.people.accounts import known_browsers
from cms.security import alerts, security_log
from cms.security.models import SecurityEvent

if TYPE_CHECKING:
    from association.people.models import User


Kind = SecurityEvent.Kind
#: Three codes in a million are valid at any time, so a year of guessing has about a 1 in 1,000 chance.
MAX_WRONG_CODES = 30
WRONG_CODE_WINDOW = timedelta(days=30)
WRONG_CODES_PER_ALERT = 5


def check_wrong_code_limit(user: User) -> None:
    """Raise ValidationError if browsers of this type, known or new, have sent MAX_WRONG_CODES wrong codes."""
    if _count_wrong_codes(user) >= MAX_WRONG_CODES:
        raise ValidationError(
            "Trop de codes incorrects ont été saisis depuis un mois. Utilisez votre navigateur habituel ou "
            "une clé d’accès ; sinon, demandez au réseau de retirer votre second facteur.",
            code="too_many_login_attempts",
        )


@contextmanager
def separate_known_browser_limit(user: User | None) -> Iterator[None]:
    """Give known browsers their own rate limit while allauth checks a code or a passkey.

    allauth limits attempts per account, so an attacker with the password could use up the owner's.

    Raises:
        ValidationError: The known browsers have used up their own attempts.
    """
    if user is None or _is_new_browser(user):
        yield
        return
    request = context.request
    limit_key = f"factor-of-known-browsers:{user.pk}"
    if not ratelimit.consume(request, action="login_failed", key=limit_key):
        raise get_adapter().validation_error("too_many_login_attempts")
    ratelimit.clear(request, action="login_failed", key=f"mfa-auth-user-{user.pk}")
    yield
    ratelimit.clear(request, action="login_failed", key=limit_key)


def record_wrong_code(user: User) -> None:
    """Log a wrong code. Every fifth time, alert the owner and administrators that the password is known."""
    event = security_log.record(Kind.FACTOR_REFUSED, user=user, new_browser=_is_new_browser(user))
    count = _count_wrong_codes(user)
    if count % WRONG_CODES_PER_ALERT == 0:
        alerts.send_alert("wrong_codes", event, f"codes:{user.pk}", {"number": count})


def _is_new_browser(user: User) -> bool:
    return not known_browsers.is_known_browser(context.request, user)


def _count_wrong_codes(user: User) -> int:
    """Count the recent wrong codes from this type of browser since a factor was last added.

    A correct code does not reset the count, because the owner enters one every day. Nor does a new password,
    because an attacker may have access to the mailbox.
    """
    events = SecurityEvent.objects.filter(user=user, created_at__gt=timezone.now() - WRONG_CODE_WINDOW)
    last_factor_event_id = events.filter(kind=Kind.FACTOR_ADDED).values_list("pk", flat=True).first() or 0
    return events.filter(
        kind=Kind.FACTOR_REFUSED, pk__gt=last_factor_event_id, details__new_browser=_is_new_browser(user)
    ).count()
