"""The command that creates the initial pages of a site. It is safe to run at every start."""

from django.core.management.base import BaseCommand, CommandParser

from association.membership.services.site import init_site
from cms.site.pages.models import HomePage
from cms.site.pages.restrictions.team_collections import prepare_collections


class Command(BaseCommand):
    help = "Crée les premières pages du site (accueil, adhérents, actualités) si elles manquent."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("--if-new", action="store_true", help="Ne change rien si l’accueil existe.")

    def handle(self, **options):
        if options["if_new"] and HomePage.objects.exists():
            return
        created = init_site()
        prepare_collections()
        if created and options["verbosity"]:
            self.stdout.write("Pages créées : " + ", ".join(page.title for page in created) + ".")
        if options["verbosity"] and any(isinstance(page, HomePage) for page in created):
            self.stdout.write("Les autres se créent dans l’administration : Site › Pages › Rubriques.")
