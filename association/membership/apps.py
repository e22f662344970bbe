from django.apps import AppConfig
from django.conf import settings
from django.core import checks


class MembershipConfig(AppConfig):
    name = "association.membership"
    label = "membership"
    verbose_name = "Adhérents"

    def ready(self):
        from association.membership.checks import check_installation
        from association.membership.directory import maps as maps  # It registers the agenda's base map.

        # Django runs a check tagged "database" only when a database is named, as `migrate` does.
        tags = [] if settings.ALWAYS_CHECK_INSTALLATION else [checks.Tags.database]
        checks.register(check_installation, "installation", *tags)
