"""The `verify_charters` command, which checks that signed charters have not been altered."""

from django.core.management.base import BaseCommand, CommandError

from training.charter.services.verification import verify_signed_charters


class Command(BaseCommand):
    help = "Compares each signed charter of a course, and its PDF, with the prints taken when it was signed."

    def handle(self, **options):
        report = verify_signed_charters()
        for charter, problem in report.problems.items():
            self.stdout.write(
                f"{charter.course.reference}, {charter.year}, version {charter.version}: {problem}"
            )
        if report.problems:
            raise CommandError(
                f"{len(report.problems)} of {report.checked_count} signed charters are not what was signed."
            )
        self.stdout.write(f"{report.checked_count} signed charters are what was signed.")
