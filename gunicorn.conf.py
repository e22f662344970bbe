"""The gunicorn configuration. The values that depend on the server come from environment variables."""

import gc
import os
import shutil
import sys
import tempfile
import time

bind = os.environ.get("BIND", f"127.0.0.1:{os.environ.get('PORT', '8000')}")

worker_class = "gthread"
# A 1 GB server gets a single worker: a second one costs about 100 MB with its database connections.
memory_bytes = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE")
workers = int(os.environ.get("WEB_CONCURRENCY", "2" if memory_bytes > 1.5 * 1024**3 else "1"))
threads = int(os.environ.get("WEB_THREADS", "4"))
# The master process imports the site once, and the workers share that memory. A single worker is smaller
# without this. SIGHUP does not reload a preloaded site: restart gunicorn to load new code or settings.
preload_app = workers > 1
# Collecting while the site loads would leave holes in the shared pages, which each worker would then fill.
gc.disable()
# A page allocates thousands of objects that die with it. By default, they are scanned every 700 allocations.
gc.set_threshold(20_000)

# Each start invalidates the page cache, because the code or the data may have been replaced.
raw_env = [f"STARTED_AT={time.time_ns()}"]
# PostgreSQL's statement timeout applies to web requests only, not to the worker or to commands.
raw_env.append(f"QUERY_SECONDS={os.environ.get('QUERY_SECONDS', '30')}")

# Resizing images fragments memory, so workers are recycled, at different times thanks to the jitter.
# The limit is high because cached pages count too, and there may be a thousand of them a second.
max_requests = 50_000
max_requests_jitter = 5_000
timeout = 60
# This must exceed the reverse proxy's idle timeout (nginx: 60 s), or a POST may hit a closed connection.
keepalive = 75
graceful_timeout = 30
# The address of a list holds its question. This is nginx's own default limit.
limit_request_line = 8190

# There is no access log: URLs may contain tokens, and the reverse proxy has its own log.
accesslog = None
logconfig_dict = {
    "version": 1,
    "disable_existing_loggers": False,
    "formatters": {"json": {"()": "cms.ops.logs.JSONFormatter"}},
    "handlers": {"stderr": {"class": "logging.StreamHandler", "formatter": "json"}},
    "root": {"handlers": ["stderr"], "level": "INFO"},
    "loggers": {
        "gunicorn.error": {"handlers": ["stderr"], "level": "INFO", "propagate": False},
        "gunicorn.access": {"handlers": [], "level": "CRITICAL", "propagate": False},
    },
}

# The processes add up their Prometheus metrics through files, in a folder that lasts until gunicorn stops.
if os.environ.get("METRICS_TOKEN"):
    if "PROMETHEUS_MULTIPROC_DIR" not in os.environ:
        os.environ["PROMETHEUS_MULTIPROC_DIR"] = tempfile.mkdtemp(prefix="maillage-metrics-")

    def on_exit(server):
        shutil.rmtree(os.environ["PROMETHEUS_MULTIPROC_DIR"], ignore_errors=True)


# The control socket is unused, and two sites on one server would share its path.
control_socket_disable = True


def pre_fork(server: object, worker: object) -> None:
    """Hide the preloaded objects from the garbage collector, which would copy them by writing to them."""
    gc.freeze()
    gc.enable()


def post_worker_init(worker: object) -> None:
    from django.apps import apps  # The application is loaded by now.

    if apps.is_installed("cms.site.traffic"):  # The bare view of the benchmarks is served without the site.
        from cms.site.traffic.web_nodes import start_counting

        start_counting()


def worker_exit(server: object, worker: object) -> None:
    # gunicorn also calls this in the master, and in a worker that could not load the site.
    if web_nodes := sys.modules.get("cms.site.traffic.web_nodes"):
        web_nodes.finish_counting()
