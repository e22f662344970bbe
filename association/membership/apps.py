from django.apps import AppConfig
from django.core import checks


class MembershipConfig(AppConfig):
    name = "association.membership"
    label = "membership"
    verbose_name = "Adhérents"

    def ready(self):
        from association.membership.checks import check_installation
        from association.membership.directory import maps as maps  # It registers the agenda's base map.

        checks.register(check_installation, "installation")
