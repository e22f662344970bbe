from django.apps import AppConfig


class IssuesConfig(AppConfig):
    name = "newsletter.issues"
    verbose_name = "Newsletters"
