from django.apps import AppConfig


class PrivacyConfig(AppConfig):
    name = "association.privacy"
    label = "privacy"
    verbose_name = "Données personnelles"

    def ready(self) -> None:
        from association.privacy import checks as checks  # The import registers the system checks.
