"""Middleware that logs the files exported from the back office, and the lists exported from Mon espace.

It detects downloads from the response headers, so views do not have to log their own exports.
"""

from django.http import FileResponse, HttpRequest, HttpResponseBase, QueryDict

from cms.security import export_counts, security_log
from cms.security.models import SecurityEvent
from cms.security.rate_limits import is_rate_limited, too_many_requests

#: The content types that count as exports in Mon espace: the member's own data, and lists. Downloading a
#: document of one's own group counts as reading it, not as an export.
EXPORT_CONTENT_TYPES = ("text/csv", "application/json", "application/vnd.openxmlformats")
#: Query parameters that hold free text, which may be a person's name. The log records that they were used,
#: but not their values.
FREE_TEXT_PARAMS = ("q", "label", "name", "next")
#: Limits on what is logged: characters per filter name or value, number of filters, and values per filter.
MAX_FILTER_LENGTH = 60
MAX_LOGGED_FILTERS = 20
MAX_VALUES_PER_FILTER = 30


class ExportLogMiddleware:
    """Middleware that records each export in the security log, with its numbers of rows and people.

    It also rate-limits the exports of users who are not staff.
    """

    def __init__(self, get_response):
        self.get_response = get_response

    def __call__(self, request):
        counts = export_counts.ExportCounter()
        token = export_counts.export_counter.set(counts)
        try:
            response = self.get_response(request)
        finally:
            export_counts.export_counter.reset(token)
        if is_export(request, response) and request.user.is_authenticated:
            if not request.user.works_in_back_office and is_rate_limited(request, "export_list"):
                return too_many_requests(request)
            # The export is logged before any byte is sent, so an export that cannot be logged fails.
            if response.streaming and not isinstance(response, FileResponse):
                response.streaming_content = list(response.streaming_content)  # This counts the rows.
            log_export(request, counts)
        return response


def is_export(request: HttpRequest, response: HttpResponseBase) -> bool:
    """Return whether the response is a download that must be logged.

    In Mon espace, every download by a staff member counts, because staff can read the documents of any group.
    """
    if "Content-Disposition" not in response:
        return False
    if request.path.startswith("/espace/"):
        is_list = response["Content-Type"].startswith(EXPORT_CONTENT_TYPES)
        return is_list or request.user.has_perm("wagtailadmin.access_admin")
    return request.path.startswith("/admin/")


def log_export(request: HttpRequest, counts: export_counts.ExportCounter) -> None:
    """Record an export in the security log, with its path and its filters."""
    query = QueryDict(request.GET.urlencode().replace("%00", ""))  # PostgreSQL cannot store NUL.
    filters = []
    for name, values in query.lists():
        logged = _redact_filter_values(name, values)
        if any(logged):
            filters.append((name, logged))
    left_out = len(filters[MAX_LOGGED_FILTERS:]) + sum(
        len(values[MAX_VALUES_PER_FILTER:]) for _, values in filters
    )
    truncation = {"filters_left_out": left_out} if left_out else {}
    security_log.record(
        SecurityEvent.Kind.EXPORTED,
        user=request.user,
        request=request,
        rows=counts.rows or None,
        people=counts.people or None,
        path=request.path,
        **truncation,
        filters={
            name[:MAX_FILTER_LENGTH]: values[:MAX_VALUES_PER_FILTER]
            for name, values in filters[:MAX_LOGGED_FILTERS]
        },
    )


def _redact_filter_values(name: str, values: list[str]) -> list[str]:
    """Return the values of a filter for the log, without duplicates and with free text replaced by "…".

    The last value stays last, because a single-value filter reads that one. Lists are filtered by keys, codes
    and dates, so a value that contains a space or "@" is treated as free text.
    """
    if name in FREE_TEXT_PARAMS:
        return ["…"] if values[-1] else []
    redacted = [
        "…" if " " in value or "@" in value else value[:MAX_FILTER_LENGTH] for value in reversed(values)
    ]
    return list(dict.fromkeys(redacted))[::-1]
