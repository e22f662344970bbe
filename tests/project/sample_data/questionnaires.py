"""A draft of a questionnaire, and one that a person owes and another has answered."""

from association.questionnaires.models import Questionnaire, Response
from association.questionnaires.request_kinds import QuestionnaireLink
from tests import factories
from tests.association.questionnaires.factories import YES, answer, ask, create_draft


def populate(canary):
    silent = factories.create_person(email="questionne@exemple.invalid")
    create_draft(silent)
    _, response = ask(silent, factories.create_person())
    answer(response, YES)


def get_awaited_response():
    return Response.objects.filter(answered_at=None).earliest("pk")


def get_token():
    return QuestionnaireLink(get_awaited_response()).token


def get_draft_pk():
    return Questionnaire.objects.get(sent_on=None).pk


URL_PARAMETERS = {
    ("/admin/questionnaire/", "pk"): get_draft_pk,
    ("/admin/questionnaire/inspect/", "pk"): lambda: get_awaited_response().questionnaire_id,
    ("/admin/questionnaire/reponses/", "pk"): lambda: get_awaited_response().questionnaire_id,
    ("/votre-reponse/<str:token>/questions/", "token"): get_token,
    ("/votre-reponse/<str:token>/transmettre/", "token"): get_token,
}
