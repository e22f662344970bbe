"""The command that verifies a restore now, as the worker does each month."""

from typing import Any

from django.core.management.base import BaseCommand, CommandError

from cms.ops.backup.errors import BackupError
from cms.ops.backup.verification import verify_restore


class Command(BaseCommand):
    help = "Restaure une sauvegarde à l’écart du site, qui reste en service, et compare la copie hors site."
    requires_system_checks = ()

    def handle(self, **options: Any) -> None:
        try:
            result = verify_restore()
        except BackupError as error:
            raise CommandError(str(error)) from None
        if result.error:
            raise CommandError(result.error)
        self.stdout.write(f"Restauration vérifiée : {result.summary}")
