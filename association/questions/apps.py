from django.apps import AppConfig


class QuestionsConfig(AppConfig):
    name = "association.questions"
    label = "questions"
    verbose_name = "Questions"
