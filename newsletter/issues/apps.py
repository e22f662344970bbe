from django.apps import AppConfig


class IssuesConfig(AppConfig):
    name = "newsletter.issues"
    label = "letters"
    verbose_name = "Lettres d’information"
