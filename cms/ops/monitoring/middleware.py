"""The liveness probe, the metrics endpoint and the timing of requests."""

import time

from django.conf import settings
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.utils.crypto import constant_time_compare
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from cms.ops.jobs.health import can_serve


@require_safe
@never_cache
def liveness(request: HttpRequest) -> JsonResponse:
    """Respond with 200 if this process can serve pages, or 503."""
    is_live = can_serve()
    return JsonResponse({"ok": is_live}, status=200 if is_live else 503)


class MonitoringMiddleware:
    """Answer /health/live/ and, if METRICS_TOKEN is set, answer /metrics and time the other requests.

    Load balancers and Prometheus call each machine by its IP address, over plain HTTP. These two URLs are
    therefore answered before the host check, the redirect to HTTPS and the maintenance page.
    """

    def __init__(self, get_response):
        self.get_response = get_response

    def __call__(self, request):
        if request.path == "/health/live/":
            return liveness(request)
        if not settings.METRICS_TOKEN:
            return self.get_response(request)
        from cms.ops.monitoring import metrics  # A site without metrics does not load the library.

        if request.path == "/metrics":
            authorization = request.headers.get("Authorization", "")
            if not constant_time_compare(authorization, f"Bearer {settings.METRICS_TOKEN}"):
                return HttpResponse(status=401, headers={"WWW-Authenticate": "Bearer"})
            return metrics.render_metrics(request)
        started = time.perf_counter()
        response = self.get_response(request)
        metrics.REQUEST_DURATION.labels(f"{response.status_code // 100}xx").observe(
            time.perf_counter() - started
        )
        return response
