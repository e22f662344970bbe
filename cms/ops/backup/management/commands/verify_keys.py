"""The command that checks a copy of the secrets file, which it reads from its standard input."""

import sys
from typing import Any

from django.core.management.base import BaseCommand, CommandError, CommandParser

from cms.ops.backup.encryption import derive_public_keys
from cms.ops.backup.key_proof import verify_keys


class Command(BaseCommand):
    help = "Vérifie que la copie des clés lue sur l’entrée standard permet de restaurer les sauvegardes."
    requires_system_checks = ()

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument(
            "--derived",
            action="append",
            default=[],
            metavar="CLÉ",
            help="réservé à « maillage verify-keys », qui garde la clé privée et en déduit la clé publique",
        )

    def handle(self, *, derived: list[str], **options: Any) -> None:
        secrets = sys.stdin.read()
        if not secrets.strip():
            raise CommandError("Aucune clé n’a été donnée.")
        result = verify_keys(secrets=secrets, public_keys=[*derived, *derive_public_keys(secrets)])
        if result.error:
            raise CommandError(result.error)
        self.stdout.write("Clés vérifiées : cette copie permet de restaurer le site. À refaire dans un an.")
