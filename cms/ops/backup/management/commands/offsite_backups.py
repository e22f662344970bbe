"""The command that lists the off-site archives, or downloads one of them for a restore."""

from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError, CommandParser

from cms.ops.backup import offsite
from cms.ops.backup.errors import BackupError


class Command(BaseCommand):
    help = "Liste les archives copiées hors site, ou en télécharge une dans BACKUP_DIR."
    requires_system_checks = ()

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("name", nargs="?", metavar="ARCHIVE", help="le nom de l’archive à télécharger")

    def handle(self, *, name: str | None, **options: Any) -> None:
        try:
            if name:
                self.stdout.write(str(offsite.download_archive(name, to=Path(settings.BACKUP_DIR))))
            else:
                self.stdout.write("\n".join(offsite.list_archives()) or "Aucune archive hors site.")
        except (BackupError, OSError) as error:
            raise CommandError(str(error)) from None
