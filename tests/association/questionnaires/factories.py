"""A questionnaire of five questions, of which the second and the third depend on the one before."""

from association.people.models import Person
from association.questionnaires import services
from association.questionnaires.models import Question
from cms.requests.kinds import get_kind
from cms.requests.services import record_answer

QUESTIONS = [
    {"label": "Intervenez-vous à domicile ?", "field_type": "yesno"},
    {"label": "Soins", "field_type": "checkboxes", "choices": "Douleur\nAutre", "condition_answer": "Oui"},
    {"label": "Précisez", "field_type": "singleline", "condition_answer": "Autre"},
    {"label": "Places", "field_type": "number", "required": False},
    {"label": "Depuis le", "field_type": "date", "required": False},
]
YES = {
    "question_1": "Oui",
    "question_2": ["Douleur", "Autre"],
    "question_3": "=1+1",
    "question_4": "2,5",
    "question_5": "2020-03-17",
}
NO = {"question_1": "Non"}


def create_draft(*records, list_name=""):
    list_name = list_name or ("person" if isinstance(records[0], Person) else "organisation")
    keys = [record.pk for record in records]
    draft = services.create_draft(title="Soins à domicile", list_name=list_name, keys=keys)
    for rank, values in enumerate(QUESTIONS):
        Question.objects.create(questionnaire=draft, sort_order=rank, **values)
    return draft


def ask(*records, **options):
    """Send a questionnaire, and return the response of each record."""
    draft = create_draft(*records, **options)
    services.send_questionnaire(questionnaire=draft)
    return list(draft.responses.all())


def answer(response, data):
    form = get_kind(type(response)).get_form(response, data=data)
    assert form.is_valid(), form.errors
    record_answer(request=response, values=form.cleaned_data)
    response.refresh_from_db()
