"""The nightly job that empties the trash."""

from cms.backoffice.trash.services import purge_expired_trash
from cms.ops.jobs.registry import periodic


@periodic("purge_trash", label="Oubli de ce qui est depuis trente jours dans la corbeille", cron="0 5 * * *")
def purge_trash():
    purge_expired_trash()
