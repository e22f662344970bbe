from django.apps import AppConfig


class InvolvementsConfig(AppConfig):
    name = "association.involvements"
    label = "involvements"
    verbose_name = "Participations"

    def ready(self) -> None:
        from association.involvements import checks as checks  # The import registers the system check.
