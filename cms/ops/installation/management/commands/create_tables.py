"""The first step of `prepare`, which the tests also run alone."""

from django.core.management.base import BaseCommand

from cms.ops.installation.database import create_tables


class Command(BaseCommand):
    help = "Create or migrate the tables. Add no role and no page."
    requires_system_checks = []

    def handle(self, **options: object) -> None:
        create_tables()
