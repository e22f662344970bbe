"""Prometheus metrics. Labels are names from the code, never values from a request or about a person."""

import os
from collections.abc import Iterator

from django.db.models import Count
from django.http import HttpRequest, HttpResponse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe
from django_tasks_db.models import DBTaskResult
from prometheus_client import CollectorRegistry, Histogram
from prometheus_client.core import GaugeMetricFamily
from prometheus_client.exposition import choose_encoder
from prometheus_client.multiprocess import MultiProcessCollector

from cms.ops.jobs.health import run_health_checks
from cms.ops.jobs.late_jobs import get_job_states

REQUEST_DURATION = Histogram(
    "maillage_http_request_duration_seconds",
    "Time taken to answer a request, by class of status code.",
    ["status"],
    buckets=(0.01, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 10),
    registry=None,
)


class SiteCollector:
    """A collector that reads the health checks, the periodic jobs and the task queue at each scrape."""

    def collect(self) -> Iterator[GaugeMetricFamily]:
        checks = run_health_checks()["checks"]
        statuses = {name: result["ok"] for name, result in checks.items()}
        yield make_gauge("health_check_ok", "Whether a health check passes.", "check", statuses)
        for name, result in checks.items():
            for key, value in result.items():
                if type(value) in (int, float):
                    yield GaugeMetricFamily(f"maillage_{name}_{key}", f"From the {name} check.", value=value)
        if not statuses["database"]:
            return
        failures = {name: bool(job.last_error) for name, job in get_job_states().items()}
        yield make_gauge("job_failed", "Whether the last run of a periodic job failed.", "name", failures)
        counts = dict(DBTaskResult.objects.order_by().values_list("status").annotate(Count("pk")))
        yield make_gauge("tasks", "Background tasks of the last two weeks.", "status", counts)


def make_gauge(name: str, description: str, label: str, values: dict[str, float]) -> GaugeMetricFamily:
    gauge = GaugeMetricFamily(f"maillage_{name}", description, labels=[label])
    for label_value, value in values.items():
        gauge.add_metric([label_value], value)
    return gauge


@require_safe
@never_cache
def render_metrics(request: HttpRequest) -> HttpResponse:
    """Render the site's state, and the requests of all the web processes of this machine."""
    registry = CollectorRegistry()
    registry.register(SiteCollector())
    if "PROMETHEUS_MULTIPROC_DIR" in os.environ:  # gunicorn.conf.py sets it.
        MultiProcessCollector(registry)
    else:
        registry.register(REQUEST_DURATION)
    encode, content_type = choose_encoder(request.headers.get("Accept", ""))
    return HttpResponse(encode(registry), content_type=content_type)
