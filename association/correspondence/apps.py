from django.apps import AppConfig


class CorrespondenceConfig(AppConfig):
    name = "association.correspondence"
    label = "correspondence"
    verbose_name = "Correspondance"
