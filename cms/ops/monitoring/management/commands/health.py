"""The command that prints the last result of each operation, and the problems that need somebody to act."""

import sys

from django.conf import settings
from django.core.management.base import BaseCommand

from cms.mail.refusals import explain_refusal
from cms.ops.jobs.health import PROBLEMS, run_health_checks
from cms.ops.jobs.models import Operation
from cms.ops.jobs.results import get_last_result


class Command(BaseCommand):
    help = "Affiche l’état du site. Le code de sortie est 1 s’il faut intervenir."
    requires_system_checks = ()

    def handle(self, **options: object) -> None:
        checks = run_health_checks()["checks"]
        failures = [name for name, check in checks.items() if not check["ok"]]
        # These two make the other checks fail, and the results cannot be read.
        blocking = [name for name in ("database", "migrations") if name in failures][:1]
        if not blocking:
            for operation in Operation:
                if operation == Operation.OFFSITE_COPY and not settings.BACKUP_OFFSITE_URL:
                    self.stdout.write(f"{operation.label} : AUCUNE, BACKUP_OFFSITE_URL n’est pas réglé")
                    continue
                result = get_last_result(operation)
                self.stdout.write(f"{operation.label} : {result}")
                if result.error:
                    self.stdout.write(f"  {explain_refusal(result.error)}")
        for name in blocking or failures:
            self.stdout.write(f"À CORRIGER : {PROBLEMS[name]}.")
        if failures:
            sys.exit(1)
        self.stdout.write("Contrôles de santé : aucune panne")
