"""The command that lists or deletes the orphan files."""

from typing import Any

from django.core.management.base import BaseCommand, CommandError, CommandParser

from cms.ops.backup import orphan_files
from cms.ops.backup.errors import BackupError


class Command(BaseCommand):
    help = "List the uploaded files of more than a day that no row names."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("--delete", action="store_true", help="delete them, however many they are")

    def handle(self, *args: Any, delete: bool, **options: Any) -> None:
        if not delete:
            for alias, name in orphan_files.find_orphan_files().orphans:
                self.stdout.write(f"{alias}: {name}")
            return
        try:
            self.stdout.write(f"Fichiers supprimés : {orphan_files.delete_orphan_files(force=True)}.")
        except BackupError as error:
            raise CommandError(str(error)) from None
