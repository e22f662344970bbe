"""The form that edits the questions of a draft. Modelcluster only saves the rows that were changed."""

import pytest

from association.questionnaires.backoffice import QuestionnaireViewSet
from association.questionnaires.models import Question, Questionnaire
from tests.association.questionnaires.factories import create_draft
from tests.factories import create_person

pytestmark = pytest.mark.django_db


def edit(draft, changes):
    """Post the editor as it was displayed, but for some values, and return the form that recipients get."""
    form_class = QuestionnaireViewSet.edit_handler.bind_to_model(Questionnaire).get_form_class()
    shown = form_class(instance=Questionnaire.objects.get(pk=draft.pk))
    rows = shown.formsets["questions"]
    fields = [field for form in (shown, rows.management_form, *rows) for field in form]
    data = {field.html_name: field.value() for field in fields if field.value() is not None}
    form = form_class(data | changes, instance=Questionnaire.objects.get(pk=draft.pk))
    assert form.is_valid(), (form.errors, form.formsets["questions"].errors)
    form.save()
    return Questionnaire.objects.get(pk=draft.pk).get_form_class()()


def test_question_added_after_a_deletion_does_not_replace_another():
    added = {"questions-5-label": "Remarques", "questions-5-field_type": "multiline", "questions-5-ORDER": 6}
    form = edit(create_draft(create_person()), added | {"questions-TOTAL_FORMS": 6, "questions-3-DELETE": 1})
    assert [field.label for field in form][3:] == ["Depuis le", "Remarques"]


def test_condition_follows_a_reworded_question():
    draft = create_draft(create_person())
    Question.objects.filter(label="Précisez").update(condition_question="Soins")
    form = edit(draft, {"questions-1-label": "Quels soins"})
    assert form.conditions["question_3"].question.label == "Quels soins"
