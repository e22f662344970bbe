"""The periodic job that stores issued documents."""

from cms.documents.services import store_missing_documents
from cms.ops.jobs.registry import periodic

#: A run stores this many files of each kind, so that it does not hold up the other frequent jobs.
MAX_FILES_PER_RUN = 50


@periodic("documents.store", label="Archiver les documents émis", cron="*/5 * * * *")
def store_documents() -> None:
    store_missing_documents(limit=MAX_FILES_PER_RUN)
