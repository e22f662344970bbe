"""Rate-limited views for the shared passwords of pages and collections. Wagtail's allow unlimited tries."""

from collections.abc import Callable
from functools import wraps
from http import HTTPStatus

from allauth.core import ratelimit
from django.http import HttpResponse
from wagtail.documents.views import serve as documents
from wagtail.views import authenticate_with_password

from cms.security import security_log
from cms.security.models import SecurityEvent
from cms.security.rate_limits import get_ip_key, is_rate_limited, too_many_requests


def limit_failed_attempts(view: Callable[..., HttpResponse]) -> Callable[..., HttpResponse]:
    """Wrap a password view to rate-limit failed attempts by IP address and add them to the security log."""

    @wraps(view)
    def wrapper(request, *args, **kwargs):
        is_attempt = request.method == "POST"
        key = get_ip_key(request)
        if is_attempt and is_rate_limited(request, "shared_password_failed", key=key, dry_run=True):
            return too_many_requests(request)
        response = view(request, *args, **kwargs)
        if is_attempt and response.status_code == HTTPStatus.OK:  # A wrong password shows the form again.
            ratelimit.consume(request, action="shared_password_failed", key=key)
            security_log.record(SecurityEvent.Kind.ACCESS_REFUSED, path=request.path)
        return response

    return wrapper


page_password_view = limit_failed_attempts(authenticate_with_password)
collection_password_view = limit_failed_attempts(documents.authenticate_with_password)
