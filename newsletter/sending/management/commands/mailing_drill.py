"""Command that runs the crash drill on a temporary database. No e-mail leaves the machine."""

import json
import os
import tempfile
from dataclasses import asdict
from pathlib import Path
from urllib.parse import quote

from django.core.management.base import BaseCommand, CommandError
from django.db import connection
from django.test.utils import setup_databases, teardown_databases

from newsletter.sending.drill import campaign as drill_campaign
from newsletter.sending.drill.exercise import CrashDrill


class Command(BaseCommand):
    help = "Interrompt des processus d’envoi et vérifie qu’aucun e-mail n’est perdu ni doublé."

    def add_arguments(self, parser):
        parser.add_argument("--recipients", type=int, default=2000, help="nombre d’e-mails")
        parser.add_argument("--kills", type=int, default=20, help="processus d’envoi interrompus")
        parser.add_argument("--senders", type=int, help="processus d’envoi simultanés (3 ; 1 avec SQLite)")

    def handle(self, *, recipients, kills, senders, **options):
        with tempfile.TemporaryDirectory() as folder:
            folder = Path(folder)
            if connection.vendor == "sqlite":
                connection.settings_dict["TEST"]["NAME"] = str(folder / "exercice.sqlite3")
            old_config = setup_databases(verbosity=0, interactive=False)
            try:
                result = self.exercise(folder, recipients, kills, senders)
            finally:
                teardown_databases(old_config, verbosity=0)
        self.stdout.write(json.dumps(asdict(result)))
        if result.lost or result.doubled or result.uncertain > result.kills:
            raise CommandError("Des e-mails ont été perdus ou doublés, ou trop d’e-mails sont à vérifier.")

    def exercise(self, folder, recipients, kills, senders):
        drill_campaign.start_drill_campaign(recipients)
        environment = os.environ | {"DATABASE_URL": get_database_url(), "DATA_DIR": str(folder)}
        with CrashDrill(folder, environment) as exercise:
            return exercise.run(kills=kills, senders=senders or (1 if connection.vendor == "sqlite" else 3))


def get_database_url() -> str:
    """Return the URL of the current database."""
    server = connection.settings_dict
    if connection.vendor == "sqlite":
        return f"sqlite:///{server['NAME']}"
    credentials = f"{quote(server['USER'])}:{quote(server['PASSWORD'])}"
    return (
        f"postgres://{credentials}@{quote(server['HOST'], safe='')}:{server['PORT'] or 5432}/{server['NAME']}"
    )
