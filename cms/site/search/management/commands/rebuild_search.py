from django.core.management.base import BaseCommand, CommandParser

from cms.site.search import index_rebuild
from cms.site.search.models import SearchEntry


class Command(BaseCommand):
    help = "Compares the search of the site with what can be found there, and mends it."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument(
            "--if-outdated",
            action="store_true",
            help="Do nothing unless a migration has asked for it, by emptying the entries' fingerprints.",
        )

    def handle(self, **options):
        if options["if_outdated"] and not SearchEntry.objects.filter(fingerprint="").exists():
            return
        for source, totals in index_rebuild.rebuild().items():
            counts = ", ".join(f"{totals[outcome]} {outcome}" for outcome in ("added", "changed", "removed"))
            if options["verbosity"]:
                self.stdout.write(f"{source}: {counts}")
