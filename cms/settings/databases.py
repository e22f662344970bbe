"""Database and cache configuration: SQLite by default, or PostgreSQL with DATABASE_URL."""

from pathlib import Path

import environ
from django.core.exceptions import ImproperlyConfigured


def get_database_config(url: str, data_dir: Path, query_seconds: int = 0) -> dict:
    """Return the DATABASES entry for a URL. An empty URL means SQLite under `data_dir`.

    Args:
        query_seconds: PostgreSQL's statement timeout. 0 disables it, as in the worker and in commands.
    """
    if not url:
        return get_sqlite_config(data_dir / "maillage.sqlite3", query_seconds)
    database = environ.Env.db_url_config(url)
    if database["ENGINE"].endswith("sqlite3"):
        return get_sqlite_config(database["NAME"], query_seconds)
    database["CONN_MAX_AGE"] = 60
    database["CONN_HEALTH_CHECKS"] = True
    # An unresponsive server must raise an error rather than hang the request.
    options = database.setdefault("OPTIONS", {})
    options.setdefault("connect_timeout", 10)
    # JIT would spend two seconds compiling a query over all page types that runs in a millisecond.
    options.setdefault("options", f"-c jit=off -c statement_timeout={query_seconds}s")
    return database


def get_shared_cache_config(url: str) -> dict:
    """Return the CACHES entry for a Valkey or Redis server. A silent server is given up after a second."""
    if not url.startswith(("redis://", "rediss://")):
        raise ImproperlyConfigured("CACHE_URL s’écrit redis://serveur:6379/0, ou rediss://… avec TLS.")
    return {
        "BACKEND": "django.core.cache.backends.redis.RedisCache",
        "LOCATION": url,
        "OPTIONS": {"socket_connect_timeout": 1, "socket_timeout": 1},
    }


def get_sqlite_config(path: Path | str, query_seconds: int) -> dict:
    """Return a SQLite configuration for several processes: write-ahead log and immediate write locks.

    With Django's defaults, concurrent writers get "database is locked". IMMEDIATE transactions and a busy
    timeout make them queue instead. With synchronous=FULL, a committed transaction survives a power cut.

    An import is one transaction, which may last minutes. The worker and commands wait ten minutes for it. A
    web request waits a little longer than `query_seconds`, and answers before the proxy gives up.
    """
    path = Path(path)
    # SQLite creates its file, but not the parent folder.
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    return {
        "ENGINE": "django.db.backends.sqlite3",
        "NAME": str(path),
        "CONN_MAX_AGE": 60,
        "OPTIONS": {
            "transaction_mode": "IMMEDIATE",
            "timeout": query_seconds + 15 if query_seconds else 600,
            "init_command": (
                "PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL;"
                "PRAGMA cache_size=-20000; PRAGMA temp_store=MEMORY;"
            ),
        },
        # Tests that use several threads or processes need a file, not an in-memory database.
        "TEST": {"NAME": str(path.parent / "test.sqlite3")},
    }
