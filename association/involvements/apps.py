from django.apps import AppConfig


class InvolvementsConfig(AppConfig):
    name = "association.involvements"
    label = "involvements"
    verbose_name = "Participations"
