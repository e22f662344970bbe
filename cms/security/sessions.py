"""A database session backend. Anonymous sessions are short, because anybody can create thousands."""

from django.contrib.auth import SESSION_KEY
from django.contrib.sessions.backends import db

#: How long an anonymous session lasts after its last change.
ANONYMOUS_SESSION_SECONDS = 2 * 3600


class SessionStore(db.SessionStore):
    def get_session_cookie_age(self) -> int:
        return super().get_session_cookie_age() if SESSION_KEY in self else ANONYMOUS_SESSION_SECONDS

    def get_expire_at_browser_close(self) -> bool:
        """Always end a signed-in session with the browser, because computers are shared.

        An anonymous session can be given another expiry with `set_expiry()`.
        """
        return SESSION_KEY in self or super().get_expire_at_browser_close()
