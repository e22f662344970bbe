from django.apps import AppConfig


class BackupConfig(AppConfig):
    name = "cms.ops.backup"
    label = "backup"
    verbose_name = "Sauvegarde"

    def ready(self) -> None:
        # Importing these modules registers their system checks.
        from cms.core import demonstration as demonstration
        from cms.ops.backup import bucket as bucket
        from cms.ops.backup import database_log as database_log
        from cms.ops.backup import exposed_files as exposed_files
