"""The command that writes one archive of the database and the files. It never leaves a partial archive."""

from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.db import DatabaseError

from cms.ops.backup import offsite
from cms.ops.backup.errors import BackupError
from cms.ops.backup.services import (
    DEMONSTRATION_MESSAGE,
    BackupSummary,
    back_up,
    get_backup_folder,
    prune_archives,
)
from cms.ops.jobs.models import Operation
from cms.ops.jobs.results import recording


class Command(BaseCommand):
    help = "Sauvegarde la base et les fichiers dans une archive ; le site peut rester en service."
    requires_system_checks = ()

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument(
            "--to",
            type=Path,
            metavar="DOSSIER",
            help="écrit seulement dans ce dossier, sans copie hors site ; à défaut, "
            "BACKUP_DIR, sinon backups dans DATA_DIR",
        )

    def handle(self, *, to: Path | None, **options: Any) -> None:
        try:
            outcome = back_up(to=to, is_manual=True) if to else self.back_up_and_prune()
        except BackupError as backup_error:
            raise CommandError(str(backup_error)) from None
        except DatabaseError as error:
            raise CommandError(f"La base ne répond pas : {error}") from None
        except OSError as error:
            raise CommandError(f"La sauvegarde n’a pas pu être écrite : {error.strerror or error}.") from None
        self.stdout.write(f"Sauvegarde écrite : {outcome.path}")
        self.stdout.write(str(outcome))
        if outcome.is_demonstration:
            self.stdout.write(DEMONSTRATION_MESSAGE)
        elif (key_file := settings.DATA_DIR / "secret_key").exists():
            self.stdout.write(f"Gardez aussi une copie de {key_file} : la restauration exige cette clé.")
        if settings.BACKUP_OFFSITE_URL and not to:
            self.copy_offsite(outcome.path)

    def back_up_and_prune(self) -> BackupSummary:
        """Make the regular backup. Its result is recorded, so that a daily backup by cron counts too."""
        folder = get_backup_folder()
        with recording(Operation.BACKUP):
            outcome = back_up(to=folder, is_manual=True)
            prune_archives(folder)
        return outcome

    def copy_offsite(self, archive: Path) -> None:
        try:
            with recording(Operation.OFFSITE_COPY):
                offsite.upload_archive(archive)
        except BackupError as error:
            raise CommandError(str(error)) from None
        self.stdout.write("Archive copiée hors site.")
