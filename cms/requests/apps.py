from django.apps import AppConfig


class RequestsConfig(AppConfig):
    name = "cms.requests"
    verbose_name = "Demandes"
