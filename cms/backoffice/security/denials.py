"""Logs every page refused to a signed-in user (ASVS 16.3.2)."""

import logging
from functools import wraps

from cms.backoffice.security.journal import address_of
from cms.token_addresses import without_tokens

logger = logging.getLogger("maillage.security")


def note_denied(request):
    """Log that a signed-in user was refused a page. A visitor is only asked to sign in."""
    user = getattr(request, "user", None)
    if user is None or not user.is_authenticated:
        return
    fields = {
        "event": "denied",
        "account": user.pk,
        "ip": address_of(request),
        "method": request.method,
        "path": without_tokens(request.path)[:200],
    }
    logger.warning("access denied", extra={"fields": fields})


def note_wagtail_denials(auth):
    """Log what Wagtail refuses too: it redirects, and raises no error. auth: its module."""
    for name in ("permission_denied", "reject_request"):
        setattr(auth, name, _noted(getattr(auth, name)))


def _noted(refuse):
    @wraps(refuse)
    def noted(request):
        answer = refuse(request)  # raises for a script of the page: the error page notes that
        note_denied(request)
        return answer

    return noted
