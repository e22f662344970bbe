"""A signed cookie that identifies the browsers in which an account has already signed in.

The cookie is not a credential: the password is still required. It distinguishes new browsers from known ones,
and lets a known browser sign in while somebody else is guessing passwords. It is sent only to the account
pages.
"""

from __future__ import annotations

import secrets
import time
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Any

from django.core import signing
from django.http import HttpRequest, HttpResponseBase

from cms.security import cookies
from cms.security.models import SecurityEvent

if TYPE_CHECKING:
    from association.people.models import User


Kind = SecurityEvent.Kind
KNOWN_BROWSER_SALT = "maillage.known_browser.dated"
MAX_AGE_SECONDS = 365 * 24 * 3600
#: On a shared computer, the cookie remembers only this many of the most recent accounts.
MAX_ACCOUNTS_PER_BROWSER = 20
COOKIE_NAME = "known_browser"


@dataclass(frozen=True)
class BrowserCookie:
    browser_id: str
    #: User id → Unix time of the last sign-in from this browser, most recent first.
    sign_ins: dict[int, float]


def read_browser_cookie(request: HttpRequest) -> BrowserCookie:
    """Return the content of the cookie, which is empty if the cookie is missing or invalid."""
    try:
        browser, accounts = signing.loads(
            request.COOKIES.get(cookies.add_secure_prefix(COOKIE_NAME), ""),
            salt=KNOWN_BROWSER_SALT,
            max_age=MAX_AGE_SECONDS,
        )
    except signing.BadSignature:
        return BrowserCookie(browser_id="", sign_ins={})
    return BrowserCookie(browser_id=browser, sign_ins=dict(accounts))


def is_known_browser(request: HttpRequest, user: User) -> bool:
    """Return whether the account has signed in from this browser since its second factors last changed.

    Before that change, an attacker may have had one of the factors, or needed only the password.
    """
    return _has_signed_in_since(request, user, [Kind.FACTOR_ADDED, Kind.FACTOR_REMOVED])


def has_used_current_password(request: HttpRequest, user: User) -> bool:
    """Return whether the account has signed in from this browser since its password last changed."""
    return _has_signed_in_since(request, user, [Kind.PASSWORD_CHANGED, Kind.PASSWORD_RESET_DONE])


def _has_signed_in_since(request: HttpRequest, user: User, event_kinds: list[str]) -> bool:
    signed_in_at = read_browser_cookie(request).sign_ins.get(user.pk, 0)
    later_events = SecurityEvent.objects.filter(
        user=user, kind__in=event_kinds, created_at__gt=datetime.fromtimestamp(signed_in_at, UTC)
    )
    return time.time() - signed_in_at < MAX_AGE_SECONDS and not later_events.exists()


def set_browser_cookie(request: HttpRequest, response: HttpResponseBase, user: User) -> None:
    """Set the cookie that marks this browser as known to the account."""
    cookie = read_browser_cookie(request)
    browser_id = cookie.browser_id or secrets.token_urlsafe(12)
    others = [(pk, signed_in_at) for pk, signed_in_at in cookie.sign_ins.items() if pk != user.pk]
    latest = [(user.pk, time.time()), *others][:MAX_ACCOUNTS_PER_BROWSER]
    response.set_cookie(
        cookies.add_secure_prefix(COOKIE_NAME),
        signing.dumps([browser_id, latest], salt=KNOWN_BROWSER_SALT),
        max_age=MAX_AGE_SECONDS,
        path="/compte/",
        **cookies.get_secure_options(),
    )


def keep_browser_known(request: HttpRequest, user: User, **kwargs: Any) -> None:
    """Keep this browser known after it changes a factor, which makes all other browsers unknown."""
    request.stays_known_to = user  # type: ignore[attr-defined]


def keep_known_after_password_change(request: HttpRequest, user: User, **kwargs: Any) -> None:
    """Keep a known browser known after it sets a password. A reset link alone never makes one known."""
    if is_known_browser(request, user):
        keep_browser_known(request, user)


def refresh_browser_cookie(request: HttpRequest, response: HttpResponseBase) -> None:
    """Set the cookie again if keep_browser_known() was called during the request."""
    if user := getattr(request, "stays_known_to", None):
        set_browser_cookie(request, response, user)
