"""Audit logging of questionnaires. `cms.requests` logs their sending and their answers."""

from association.questionnaires.models import Questionnaire
from cms.core import audit

audit.register(
    {
        "questionnaires.create": "Création d’un questionnaire",
        "questionnaires.delete": "Suppression d’un brouillon de questionnaire",
        "questionnaires.add_recipients": "Ajout de destinataires",
        "questionnaires.clear_recipients": "Retrait des destinataires choisis",
        "questionnaires.erase_answer": "Effacement d’une réponse ou d’un texte",
    }
)
audit.restrict_entries(Questionnaire, Questionnaire.objects.visible_to)
