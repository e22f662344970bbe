"""The nightly job that empties the trash."""

from cms.backoffice.trash.services import purge_expired_trash
from cms.ops.jobs.registry import periodic


@periodic(
    "empty_bin", label="Suppression des éléments dans la corbeille depuis trente jours", cron="0 5 * * *"
)
def empty_bin():
    purge_expired_trash()
