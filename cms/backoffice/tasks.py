"""The nightly job that empties the trash."""

from cms.backoffice.trash.services import purge_expired_trash
from cms.ops.jobs.registry import periodic


@periodic(
    "purge_trash", label="Suppression des éléments dans la corbeille depuis trente jours", cron="0 5 * * *"
)
def purge_trash():
    purge_expired_trash()
