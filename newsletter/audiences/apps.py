from django.apps import AppConfig


class AudiencesConfig(AppConfig):
    name = "newsletter.audiences"
    label = "audiences"
    verbose_name = "Destinataires des newsletters"
