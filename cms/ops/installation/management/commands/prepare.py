"""The command that prepares a new installation or an upgrade, in a single process, before the site starts."""

import sys
import time

from django.conf import settings
from django.core.management import call_command
from django.core.management.base import BaseCommand

from cms.ops.installation.progress import StepReporter
from cms.ops.installation.quiet import suppress_info_logs
from cms.ops.jobs.data_time_zone import adopt_time_zone

STEP_LABELS = {
    "create_tables": "Tables de la base",
    "createcachetable": "Cache partagé",
    "sync_roles": "Rôles du personnel",
    "load_reference": "Listes de valeurs",
}


class Command(BaseCommand):
    help = (
        "Met la base à jour : tables, rôles, listes de valeurs, premières pages (DEMO=1 : la démonstration)."
    )

    def get_check_kwargs(self, options: dict) -> dict:
        """Check no database, so as not to warn of what this command is about to create."""
        return {"databases": []}

    def handle(self, **options):
        """Write the progress to stderr, so that stdout has only what is worth saving: the demo accounts."""
        started = time.monotonic()
        steps = StepReporter()
        for command, name in STEP_LABELS.items():
            steps.begin(name)
            call_command(command, verbosity=0)
        # The permissions and trash items of the models that an upgrade removed. Their log entries stay.
        call_command("remove_stale_contenttypes", interactive=False, verbosity=0)
        adopt_time_zone()
        steps.end()
        with suppress_info_logs():
            call_command("load_demo" if settings.DEMO else "init_site", stdout=self.stdout)
        call_command("store_documents", verbosity=0)
        call_command("rebuild_search", if_outdated=True, verbosity=0)
        sys.stderr.write(f"  Prêt en {time.monotonic() - started:.0f} s.\n")
