"""How gunicorn serves the site. Everything a machine may want otherwise is read from the environment."""

import os
import shutil
import tempfile
import time

bind = os.environ.get("BIND", f"127.0.0.1:{os.environ.get('PORT', '8000')}")

worker_class = "gthread"
workers = int(os.environ.get("WEB_CONCURRENCY", "2"))
threads = int(os.environ.get("WEB_THREADS", "4"))

# Pages kept by an earlier start are forgotten: the code or the data may have been replaced meanwhile.
raw_env = [f"STARTED_AT={time.time_ns()}"]
# A page that nobody waits for any more must not keep PostgreSQL at work.
raw_env.append(f"QUERY_SECONDS={os.environ.get('QUERY_SECONDS', '30')}")

# Resizing images leaves memory behind: a process is replaced after a while, not all at once.
# A page from the cache counts too, and there may be a thousand of them a second.
max_requests = 50_000
max_requests_jitter = 5_000
timeout = 60
# Longer than a proxy in front keeps an idle connection (nginx: 60 s): a form sent over a closed one is lost.
keepalive = 75
graceful_timeout = 30

# Who visits is nobody's business, and the proxy in front has its own log: no access log.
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


# Nobody steers it while it runs, and two sites on one machine would share the socket.
control_socket_disable = True
