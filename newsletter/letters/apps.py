from django.apps import AppConfig


class LettersConfig(AppConfig):
    name = "newsletter.letters"
    label = "letters"
    verbose_name = "Newsletters"
