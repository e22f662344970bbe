"""The command that writes the last lines of `make run`, in English like the README."""

from django.conf import settings
from django.core.management.base import BaseCommand

from association.people.services import first_administrator
from cms.core.demonstration import DEMO_PASSWORD, is_demonstration_data

ACCOUNT = "reseau@demo.invalid"


class Command(BaseCommand):
    help = "Print the address of the site and how to sign in."
    requires_system_checks = ()  # System checks would import every view of the site.

    def handle(self, **options: object) -> None:
        self.stdout.write("\nMaillage is running. Ctrl-C stops it.\n\n")
        self.stdout.write(f"  Site         {settings.SITE_URL}/")
        self.stdout.write(f"  Back office  {settings.SITE_URL}/admin/")
        if settings.DEMO and is_demonstration_data():
            self.stdout.write(f"  Sign in as   {ACCOUNT}")
            self.stdout.write(f"  Password     {DEMO_PASSWORD}")
        elif not first_administrator.has_superuser():
            self.stdout.write("\nCreate the first administrator with this link. It works once, within a day:")
            self.stdout.write(first_administrator.make_setup_url())
