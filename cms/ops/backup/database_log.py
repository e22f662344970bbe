"""A deployment check (`manage.py check --deploy`) of the settings of PostgreSQL's own log."""

from typing import Any

from django.core.checks import Tags, Warning, register
from django.db import OperationalError, connection

#: Without these settings, PostgreSQL logs a failed statement with its values: names, addresses and the
#: personal links of e-mails. Failed statements, such as unique violations, are normal in this application.
REQUIRED_LOG_SETTINGS = {"log_min_error_statement": "panic", "log_error_verbosity": "terse"}


@register(Tags.security, deploy=True)
def check_database_log_settings(app_configs: object, **kwargs: Any) -> list[Warning]:
    """Warn if PostgreSQL may write personal data or tokens to its log."""
    if connection.vendor != "postgresql":
        return []
    try:
        with connection.cursor() as cursor:
            cursor.execute(
                "SELECT name, setting FROM pg_settings WHERE name = ANY(%s)", [list(REQUIRED_LOG_SETTINGS)]
            )
            current_settings = dict(cursor.fetchall())
    except OperationalError:
        return []  # The command that needs the database reports the error.
    if current_settings == REQUIRED_LOG_SETTINGS:
        return []
    role = connection.settings_dict["USER"] or "maillage"
    commands = "; ".join(
        f"ALTER ROLE {role} SET {name} = {value}" for name, value in REQUIRED_LOG_SETTINGS.items()
    )
    return [
        Warning(
            "PostgreSQL writes names, addresses and personal links in its log when a statement fails.",
            hint=f'sudo -u postgres psql -c "{commands}"',
            id="backup.W001",
        )
    ]
