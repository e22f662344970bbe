"""The time zone in which the hours of the database were typed. The site does not start in another.

It is kept as the summary of a `LastResult`. An archive has it in its manifest.
"""

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.db import DatabaseError

from cms.core.distribution import MANAGE_COMMAND
from cms.ops.jobs.models import LastResult, Operation
from cms.ops.jobs.results import record_result


def get_data_time_zone() -> str:
    """Return the zone of the data: TIME_ZONE if the database records none, or cannot be read."""
    summaries = LastResult.objects.filter(operation=Operation.TIME_ZONE).values_list("summary", flat=True)
    try:
        return summaries.first() or settings.TIME_ZONE
    except DatabaseError:
        return settings.TIME_ZONE


def set_data_time_zone(zone: str) -> None:
    record_result(Operation.TIME_ZONE, summary=zone)


def adopt_time_zone() -> None:
    """Record TIME_ZONE as the zone of a database that has none yet."""
    if not LastResult.objects.filter(operation=Operation.TIME_ZONE).exists():
        set_data_time_zone(settings.TIME_ZONE)


def describe_mismatch() -> str:
    """Return why the site cannot start with this TIME_ZONE, in French, or an empty string."""
    zone = get_data_time_zone()
    if zone == settings.TIME_ZONE:
        return ""
    return (
        f"Les heures de ce site ont été saisies dans le fuseau {zone}, et TIME_ZONE vaut "
        f"{settings.TIME_ZONE}. Réglez TIME_ZONE={zone} ou, pour changer de fuseau, arrêtez le site et "
        f"lancez « {MANAGE_COMMAND} convert_time_zone » avec les mêmes réglages (sur un serveur : "
        "« maillage convert-time-zone » ; avec make : « make manage DEMO=0 ARGS=convert_time_zone »)."
    )


def require_data_time_zone() -> None:
    """Raise ImproperlyConfigured unless TIME_ZONE is the zone of the data."""
    if mismatch := describe_mismatch():
        raise ImproperlyConfigured(mismatch)
