"""Cookie name prefixes and options that browsers enforce, and the message storage that uses them.

Without HTTPS, names get no prefix.
"""

from typing import Any

from django.conf import settings
from django.contrib.messages.storage import cookie, fallback, session


def add_host_prefix(name: str) -> str:
    """Add "__Host-" to the name of a site-wide cookie, so that only this host can set it."""
    return f"__Host-{name}" if settings.SESSION_COOKIE_SECURE else name


def add_secure_prefix(name: str) -> str:
    """Add "__Secure-" to the name of a cookie that has a path, so that it can only be set over HTTPS."""
    return f"__Secure-{name}" if settings.SESSION_COOKIE_SECURE else name


def get_secure_options() -> dict[str, Any]:
    """Return the `set_cookie()` arguments HttpOnly, SameSite=Lax and, if the site uses HTTPS, Secure."""
    return {"secure": settings.SESSION_COOKIE_SECURE, "httponly": True, "samesite": "Lax"}


class CookieStorage(cookie.CookieStorage):
    """A storage for Django's messages whose cookie name starts with "__Host-"."""

    @property
    def cookie_name(self) -> str:  # type: ignore[override]
        return add_host_prefix("messages")


class MessageStorage(fallback.FallbackStorage):
    """The MESSAGE_STORAGE backend, which uses the prefixed cookie and falls back to the session."""

    storage_classes = (CookieStorage, session.SessionStorage)
