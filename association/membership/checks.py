"""The system check that names what the database lacks to serve a site. `init_site` is its last step."""

from collections.abc import Iterator
from typing import Any

from django.conf import settings
from django.contrib.auth.models import Group
from django.core import checks
from django.db import DatabaseError, connection

from association.organisations.models import Department
from cms.backoffice.roles import Role
from cms.core.distribution import MANAGE_COMMAND
from cms.site.pages.models import HomePage

HINT = f"Run `{MANAGE_COMMAND} prepare` or `{MANAGE_COMMAND} migrate`."


def check_installation(**kwargs: object) -> list[checks.Warning]:
    """Warn of each missing part. An error would also stop the commands that create it."""
    try:
        problems = list(_find_problems())
    except DatabaseError as error:
        return [checks.Warning(f"The database cannot be read yet: {error}", id="installation.W002")]
    return [checks.Warning(problem, hint=HINT, id="installation.W001") for problem in problems]


def _find_problems() -> Iterator[str]:
    tables = connection.introspection.table_names()
    if HomePage._meta.db_table not in tables:
        yield "The tables of the database are missing."
        return
    cache: Any = settings.CACHES["default"]
    if cache["BACKEND"] == "django.core.cache.backends.db.DatabaseCache" and cache["LOCATION"] not in tables:
        yield "The cache table is missing."
    if Group.objects.filter(name__in=Role.labels).count() < len(Role):
        yield "Roles of the staff are missing."
    if not Department.objects.exists():
        yield "The reference data is missing."
    if not HomePage.objects.exists():
        yield "The home page is missing."
