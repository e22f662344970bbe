"""Background tasks that repair the search index, every night and on demand."""

from django.dispatch import receiver
from django.tasks import task

from cms.core.modules import modules_changed
from cms.ops.jobs.recovery import resumable
from cms.ops.jobs.registry import periodic
from cms.site.search import document_texts, failed_searches, index_rebuild


@periodic("rebuild_search", label="Vérification de la recherche du site", cron="0 5 * * *")
def rebuild_search() -> None:
    index_rebuild.rebuild()
    failed_searches.delete_obsolete_searches()


@periodic("read_documents", label="Lecture des documents pour la recherche", cron="* * * * *")
def read_documents() -> None:
    document_texts.read_new_documents()


@resumable
@task(backend="background")
def rebuild_later() -> None:
    """Repair the index after a change that sends no signal, such as redacting names in texts."""
    index_rebuild.rebuild()


@receiver(modules_changed)
def rebuild_after_modules_change(**kwargs) -> None:
    rebuild_later.enqueue()
