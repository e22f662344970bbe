"""A command that prints the link that creates the first administrator."""

from django.core.management.base import BaseCommand

from association.people.services import first_administrator


class Command(BaseCommand):
    help = "Donne le lien qui ouvre le compte du premier administrateur (une seule fois par installation)."

    def handle(self, *, verbosity, **options):
        if not first_administrator.has_superuser():
            self.stdout.write(
                "Pour ouvrir le compte du premier administrateur (lien d’un jour, à usage unique) :"
            )
            self.stdout.write(first_administrator.make_setup_url())
        elif verbosity:
            self.stdout.write("Il y a déjà un administrateur : il invite les autres depuis le back-office.")
