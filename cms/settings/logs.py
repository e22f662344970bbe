"""Logging configuration: JSON lines on stderr, and optionally error reports and a SIEM."""


def get_logging_config(*, level: str, security_syslog: str, has_admin_emails: bool, sentry_dsn: str) -> dict:
    """Return the LOGGING setting. `security_syslog` is the URL of a syslog server, or ""."""
    handlers = {
        "stderr": {"class": "logging.StreamHandler", "formatter": "json", "filters": ["reference"]},
    }
    if has_admin_emails:
        handlers["email"] = {"()": "cms.ops.monitoring.error_reports.EmailHandler"}
    if sentry_dsn:
        handlers["sentry"] = {"()": "cms.ops.monitoring.error_reports.SentryHandler", "dsn": sentry_dsn}
    root_handlers = list(handlers)
    if security_syslog:
        handlers["siem"] = {
            "()": "cms.ops.logs.make_syslog_handler",
            "address": security_syslog,
            "filters": ["reference"],
        }
    return {
        "version": 1,
        "disable_existing_loggers": False,
        "filters": {"reference": {"()": "cms.ops.logs.ReferenceFilter"}},
        "formatters": {"json": {"()": "cms.ops.logs.JSONFormatter"}},
        "handlers": handlers,
        "root": {"handlers": root_handlers, "level": level},
        "loggers": {
            "django.server": {"handlers": ["stderr"], "level": "INFO", "propagate": False},
            # A rejected upload or a wrong URL is not an incident.
            "django.request": {"level": "ERROR"},
            # The task queue logs each start and stop, which cron would e-mail every minute.
            "django.tasks": {"level": "WARNING"},
            "django_tasks": {"level": "WARNING"},
            "django_tasks_db": {"level": "WARNING"},
            # This library logs each bounce detector that it tries.
            "flufl.bounce": {"level": "WARNING"},
            # Wagtail logs page titles, which may be somebody's name.
            "wagtail": {"level": "WARNING"},
            # Sign-ins and exports are always logged, regardless of LOG_LEVEL.
            "maillage.security": {"level": "INFO", "handlers": ["siem"] if security_syslog else []},
        },
    }
