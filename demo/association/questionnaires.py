"""A census of home care among the fictitious members, which most of them have answered."""

from itertools import cycle

from association.organisations.models import Organisation
from association.people.models import User
from association.questionnaires import services
from association.questionnaires.models import Question
from cms.requests.services import record_answer
from demo.association.organisations.organisations import SOURCE

INTRODUCTION = (
    "Le réseau recense les soins que ses membres peuvent apporter à domicile, pour orienter les équipes "
    "pendant l’hiver. Deux minutes suffisent."
)
HOME_CARE = "Intervenez-vous au domicile des patients ?"
IF_HOME_CARE = {"condition_question": HOME_CARE, "condition_answer": "Oui"}
CARES = ["Chimiothérapie", "Soins palliatifs", "Nutrition", "Prise en charge de la douleur"]
QUESTIONS: list[dict[str, object]] = [
    {"label": HOME_CARE, "field_type": "yesno"},
    {"label": "Pour quels soins ?", "field_type": "checkboxes", "choices": "\n".join(CARES), **IF_HOME_CARE},
    {"label": "Combien de places sont disponibles ?", "field_type": "number", **IF_HOME_CARE},
    {"label": "Avez-vous une astreinte la nuit ?", "field_type": "yesno"},
    {"label": "Que peut faire le réseau pour vous aider ?", "field_type": "multiline", "required": False},
]
#: The answers to each question, with None for one that is not asked.
ANSWERS = [
    ("Oui", CARES[:2], "12", "Oui", "Une liste à jour des pharmacies de garde."),
    ("Non", None, None, "Non", ""),
    ("Oui", CARES[1:], "4", "Non", ""),
    ("Oui", CARES[1:2], "7", "Oui", "Une formation des infirmiers libéraux du secteur."),
    ("Non", None, None, "Oui", ""),
]
CARE_NAMES = "^(Hospitalisation|Maison de santé|Centre de santé|Réseau)"


def create_questionnaire(author: User) -> None:
    members = Organisation.objects.members().filter(source=SOURCE, display_name__regex=CARE_NAMES)
    questionnaire = services.create_draft(
        title="Recensement des soins à domicile",
        list_name="organisation",
        keys=[member.pk for member in members],
        user=author,
    )
    questionnaire.introduction = INTRODUCTION
    questionnaire.save()
    for rank, values in enumerate(QUESTIONS):
        Question.objects.create(questionnaire=questionnaire, sort_order=rank, **values)
    services.send_questionnaire(questionnaire=questionnaire, user=author)
    names = [question.name for question in questionnaire.questions.all()]
    for response, answers in zip(list(questionnaire.responses.all())[:-3], cycle(ANSWERS)):
        asked = {name: answer for name, answer in zip(names, answers, strict=True) if answer is not None}
        record_answer(request=response, values=asked)
