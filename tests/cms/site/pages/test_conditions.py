"""A question that depends on an earlier answer, as the server decides it."""

import pytest

from cms.site.pages.models import FormField
from cms.site.pages.public_forms.form_fields import AccessibleFormBuilder


def build_form(data, field_type="yesno", answer="Oui", question=""):
    fields = [
        FormField(label="Conditions", field_type=field_type, choices="Été\nHiver", required=False),
        FormField(label="Suite", field_type="yesno", condition_answer=answer, condition_question=question),
        FormField(label="Fin", field_type="number", condition_answer="Oui"),
    ]
    return AccessibleFormBuilder(fields).get_form_class()(data)


@pytest.mark.parametrize(
    ("field_type", "answer", "met", "unmet"),
    [
        ("yesno", "oui", "Oui", "Non"),
        ("checkbox", "Non", "", "on"),
        ("scale", "1", "1", "5"),
        ("dropdown", "ete", "Été", ""),
        ("checkboxes", "Hiver", ["Été", "Hiver"], ["Été"]),
    ],
)
def test_question_is_required_only_if_its_condition_is_met(field_type, answer, met, unmet):
    assert list(build_form({"conditions": met}, field_type, answer).errors) == ["suite"]
    form = build_form({"conditions": unmet, "suite": "Oui", "fin": "pas un nombre"}, field_type, answer)
    assert (form.errors, list(form.cleaned_data)) == ({}, ["conditions"])


def test_question_whose_condition_names_nothing_is_always_asked():
    assert list(build_form({"conditions": "Non"}, question="Supprimée").errors) == ["suite"]
