from django.apps import AppConfig


class QuestionsConfig(AppConfig):
    name = "association.questions"
    label = "questions"
    verbose_name = "Questions"

    def ready(self) -> None:
        from association.questions import checks as checks  # The import registers the system check.
