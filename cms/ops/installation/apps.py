from django.apps import AppConfig
from django.core import checks
from django.db.models.signals import post_migrate


class InstallationConfig(AppConfig):
    name = "cms.ops.installation"

    def ready(self) -> None:
        from cms.ops.installation.checks import check_time_zone
        from cms.ops.installation.database import set_up_site_after_migrate

        checks.register(check_time_zone)
        post_migrate.connect(set_up_site_after_migrate)
