"""Recognition of the outage behind an exception, so that its many symptoms are reported as one failure."""

from django.db import InterfaceError, OperationalError, connection

#: The first two names are also those of the health checks.
OUTAGE_TITLES = {
    "database": "La base de données ne répond pas",
    "cache": "Le cache partagé ne répond pas",
    "storage": "Le stockage des fichiers ne répond pas",
}
#: PostgreSQL's codes for a lost connection, a server that stops or starts, and one that has no slot left.
DATABASE_OUTAGE_CODES = ("08", "57P", "53300")
#: These libraries are not always installed, so their exceptions are named.
OUTAGES_BY_EXCEPTION = {
    "redis.exceptions.RedisError": "cache",
    "botocore.exceptions.ConnectionError": "storage",
    "botocore.exceptions.HTTPClientError": "storage",
}


def find_outage(error: BaseException | None) -> str:
    """Return the service whose outage raised an exception, or one that led to it. Return "" if none did.

    The failure of a recorded operation, such as a backup, gives the name of its health check.
    """
    while error:
        if _is_database_outage(error):
            return "database"
        if check := getattr(error, "health_check", ""):
            return check
        for parent in type(error).__mro__:
            if outage := OUTAGES_BY_EXCEPTION.get(f"{parent.__module__}.{parent.__name__}"):
                return outage
        error = error.__context__
    return ""


def _is_database_outage(error: BaseException) -> bool:
    """Tell an outage from a slow query or a deadlock, which are faults of one page."""
    if connection.vendor != "postgresql" or not isinstance(error, OperationalError | InterfaceError):
        return False
    code = getattr(error.__cause__, "pgcode", None)
    return code is None or code.startswith(DATABASE_OUTAGE_CODES)
