from django.apps import AppConfig


class BackupConfig(AppConfig):
    name = "cms.backup"
    label = "backup"
    verbose_name = "Sauvegarde"

    def ready(self):
        # They join by being imported.
        from cms.backup import bucket as bucket
        from cms.backup import database_log as database_log
        from cms.backup import exposed_files as exposed_files
