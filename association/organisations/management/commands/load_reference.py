"""The command that loads the shipped reference data. It runs at every upgrade and preserves staff edits."""

from django.core.management.base import BaseCommand

from association.reference.loading import load_vocabularies


class Command(BaseCommand):
    help = "Charge les listes de valeurs fournies, sans modifier les valeurs personnalisées par le réseau."

    def handle(self, **options):
        result = load_vocabularies()
        if options["verbosity"]:
            self.stdout.write(
                f"Listes de valeurs : {result.rows} lignes livrées, {result.added} ajoutées, "
                f"{result.updated} mises à jour, "
                f"{result.customised} gardées telles que le réseau les a changées."
            )
