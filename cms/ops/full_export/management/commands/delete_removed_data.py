"""The command that deletes the files of the dropped tables."""

from django.core.management.base import BaseCommand

from cms.ops.full_export import removed_data


class Command(BaseCommand):
    help = "Deletes the files that the full export has under « Données retirées ». They may name people."

    def handle(self, *args: object, **options: object) -> None:
        names = removed_data.list_files()
        removed_data.delete_files()
        for name in names:
            self.stdout.write(f"Supprimé : {name}")
