"""The job that deletes the files of forms that were shown again."""

from cms.forms.uploads import purge_kept_uploads
from cms.ops.jobs.registry import periodic


@periodic("purge_kept_uploads", label="Suppression des pièces jointes temporaires", cron="10 5 * * *")
def purge_uploads() -> None:
    purge_kept_uploads()
