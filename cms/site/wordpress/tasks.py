"""The periodic job that deletes the files of the WordPress imports that were never confirmed."""

from cms.ops.jobs.registry import periodic
from cms.site.wordpress import services


@periodic("wordpress.delete_files", label="Effacement des exports WordPress", cron="40 3 * * *")
def delete_unused_files_job() -> None:
    services.delete_unused_files()
