"""Background tasks that repair the index of the uses of files."""

from django.db.models.signals import post_save
from django.dispatch import receiver
from django.tasks import task
from wagtail.documents.models import Document
from wagtail.images.models import Image

from cms.ops.jobs.recovery import resumable
from cms.ops.jobs.registry import periodic
from cms.site.pages.files.uses import rebuild_index


@periodic("rebuild_file_uses", label="Vérification des fichiers publics", cron="45 4 * * *")
def rebuild_file_uses() -> None:
    rebuild_index()


@resumable
@task(backend="background")
def rebuild_file_uses_later() -> None:
    rebuild_index()


@receiver(post_save, sender=Document)
@receiver(post_save, sender=Image)
def rebuild_after_restore(raw: bool, **kwargs: object) -> None:
    """Check the uses of a file that comes back from the trash, because pages may have changed meanwhile."""
    if raw:
        rebuild_file_uses_later.enqueue()
