"""The beacon endpoint that pages call to count a visit or a failed search. It sets no cookie."""

import re
from urllib.parse import urlsplit

from django.http import HttpRequest, HttpResponse, UnreadablePostError
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST

from cms.site.search.failed_searches import clean_failed_search
from cms.site.traffic import buffer, monthly_visitors
from cms.site.traffic.rules import has_tracking_opt_out, is_prefetch, is_robot
from cms.site.traffic.visit_filters import VisitRateLimiter, get_visitor_ip, is_staff

BODY_PATTERN = re.compile(rb"page=([1-9]\d{0,9})|search=(.+)")
MAX_BODY_BYTES = 512

rate_limiter = VisitRateLimiter()


# Cached pages are the same for everyone, so they carry no CSRF token. The Sec-Fetch-Site or Origin header is
# checked instead.
@csrf_exempt
@require_POST
@never_cache
def record_visit_beacon(request: HttpRequest) -> HttpResponse:
    """Record a page visit, or a search that found nothing.

    The status is 204 whether or not the visit is counted, and 4xx for a request that is cross-origin,
    malformed or over the rate limit.
    """
    if not _is_same_origin(request):
        return HttpResponse(status=403)
    if _get_content_length(request) > MAX_BODY_BYTES:
        return HttpResponse(status=413)
    try:
        match = BODY_PATTERN.fullmatch(request.body)
    except UnreadablePostError:
        match = None
    if not match:
        return HttpResponse(status=400)
    user_agent = request.headers.get("User-Agent", "")
    ip_address = get_visitor_ip(request)
    if _is_excluded(request, user_agent):
        return HttpResponse(status=204)
    if rate_limiter.is_exceeded_by(ip_address):
        return HttpResponse(status=429)
    if match[1]:
        buffer.record_visit(int(match[1]))
        monthly_visitors.count_visitor(ip_address, user_agent)
    elif text := clean_failed_search(match[2].decode(errors="ignore")):
        buffer.record_failed_search(text)
    return HttpResponse(status=204)


def _is_excluded(request: HttpRequest, user_agent: str) -> bool:
    return (
        is_robot(user_agent)
        or has_tracking_opt_out(request.headers)
        or is_prefetch(request.headers)
        or is_staff(request)
    )


def _is_same_origin(request: HttpRequest) -> bool:
    """Return whether the request comes from a page of this site, not from another site's form or script."""
    if fetch_site := request.headers.get("Sec-Fetch-Site"):
        return fetch_site == "same-origin"
    try:
        return urlsplit(request.headers.get("Origin", "")).netloc == request.get_host()
    except ValueError:
        return False


def _get_content_length(request: HttpRequest) -> int:
    try:
        return int(request.META.get("CONTENT_LENGTH") or 0)
    except ValueError:
        return MAX_BODY_BYTES + 1
