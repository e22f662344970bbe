from django.apps import AppConfig


class CareConfig(AppConfig):
    name = "care"
    verbose_name = "Annuaires de l’offre de soins"
