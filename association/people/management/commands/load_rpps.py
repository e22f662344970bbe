"""A command that loads the RPPS file « Personne activité » from the server's disk."""

from datetime import date
from pathlib import Path

from django.core.management.base import BaseCommand, CommandError

from association.people.services.rpps_loads import load_from_path
from cms.core.errors import BusinessRuleError
from cms.core.french import format_thousands


class Command(BaseCommand):
    help = "Remplace le fichier RPPS par un autre (.txt ou .zip), pour les départements du réseau."

    def add_arguments(self, parser):
        parser.add_argument("file", type=Path, help="PS_LibreAcces_Personne_activite_….txt ou .zip")
        parser.add_argument("--departments", nargs="+", metavar="CODE", help="à défaut, ceux du réseau")
        parser.add_argument("--date", type=date.fromisoformat, help="à défaut, celle du nom du fichier")

    def handle(self, *, file, departments, date, verbosity, **options):
        if not file.is_file():
            raise CommandError(f"{file} n’existe pas.")
        try:
            load = load_from_path(
                path=file,
                departments=departments,
                file_date=date,
                progress=(lambda counts: self.stdout.write(f"{counts.line_count} lignes…"))
                if verbosity > 1
                else None,
            )
        except BusinessRuleError as error:
            raise CommandError(str(error)) from None
        self.stdout.write(
            f"Fichier RPPS du {load.file_date:%d/%m/%Y} : "
            f"{format_thousands(load.professional_count)} professionnels gardés, "
            f"{format_thousands(load.line_count)} lignes lues, "
            f"{format_thousands(load.unreadable_count)} illisibles."
        )
