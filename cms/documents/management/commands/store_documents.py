"""The command by which an upgrade stores the documents that were issued and have no file."""

from django.core.management.base import BaseCommand

from cms.core.french import format_count
from cms.documents.services import store_missing_documents


class Command(BaseCommand):
    help = "Archive les documents émis qui n’ont pas encore de fichier."

    def handle(self, *, verbosity: int, **options: object) -> None:
        count = store_missing_documents()
        if verbosity:
            self.stdout.write(format_count(count, "document archivé"))
