"""The command that prints a schema snapshot, for the slow tests."""

from django.core.management.base import BaseCommand

from cms.ops.installation import snapshot


class Command(BaseCommand):
    help = "Print every table, index and row of the database in use as SQL."
    requires_system_checks = []

    def handle(self, **options: object) -> None:
        self.stdout.write(snapshot.dump(), ending="")
