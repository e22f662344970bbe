"""The registration of the screens of questionnaires."""

from wagtail import hooks

from association.questionnaires.backoffice import QuestionnaireViewSet


@hooks.register("register_admin_viewset")
def register_viewset() -> QuestionnaireViewSet:
    return QuestionnaireViewSet()
