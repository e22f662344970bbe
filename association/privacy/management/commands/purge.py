"""The command that purges expired data. With --dry-run, it only counts the expired rows."""

from django.core.management.base import BaseCommand

from association.privacy.services.periods import get_retention_rule
from association.privacy.services.purge import get_expired_rows, purge


class Command(BaseCommand):
    help = "Efface ce qui a été gardé assez longtemps (chaque nuit, le worker le fait de lui-même)."

    def add_arguments(self, parser):
        parser.add_argument(
            "--dry-run", action="store_true", help="dit ce qui serait effacé, sans rien écrire"
        )

    def handle(self, **options):
        if options["dry_run"]:
            for expired in get_expired_rows():
                self.stdout.write(f"{expired.rule.label} ({expired.period}) : {expired.row_count}")
            return
        purge_run = purge()
        for code, number in (purge_run.counts if purge_run else {}).items():
            self.stdout.write(f"{get_retention_rule(code).label} : {number}")
        if purge_run is None:
            self.stdout.write("Rien à effacer.")
