"""A command that checks each frozen report and dashboard against its checksums."""

from django.core.management.base import BaseCommand, CommandError

from observatory.models import Edition
from observatory.reports.services.editions import get_integrity_error


class Command(BaseCommand):
    help = "Compares each edition, its PDF and its annexes with the checksums taken when it was frozen."

    def handle(self, **options):
        faults = [
            (edition, get_integrity_error(edition)) for edition in Edition.objects.iterator(chunk_size=20)
        ]
        wrong = [f"{edition}: {fault}" for edition, fault in faults if fault]
        if wrong:
            self.stdout.write("\n".join(wrong))
            raise CommandError(f"{len(wrong)} of {len(faults)} editions are not what was frozen.")
        self.stdout.write(f"{len(faults)} editions are what was frozen.")
