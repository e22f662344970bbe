"""Tests of the system check that each involvement makes a sound condition."""

import pytest
from django.db.models import Q

from association.involvements.qualifiers import Text, build_yes_no
from association.questions.checks import check_conditions
from tests.association.involvements.test_checks import declare

FUNCTION = Text("function", "Fonction", "function")


@pytest.mark.parametrize(
    ("attributes", "message"),
    [
        ({"code": "profession"}, "A field of Person"),
        ({"code": "custom_1", "person": None}, "A field of Organisation"),
        ({"asked_as": "profession"}, "no condition of Organisation"),
        ({"is_link": True, "organisation": None}, "`is_link`"),
        ({"qualifiers": (FUNCTION, FUNCTION)}, "same code"),
        ({"qualifiers": (Text("title", "Titre", "title"),)}, "'title'"),
        ({"qualifiers": (build_yes_no("paid", "Paie", Q(is_paid=True), "Oui", "Non"),)}, "'is_paid'"),
    ],
)
def test_unsound_condition_of_an_added_app_is_reported(settings, monkeypatch, attributes, message):
    settings.SHIPPED_APPS = [app for app in settings.SHIPPED_APPS if not app.startswith("association.people")]
    declare(monkeypatch, **attributes)
    [error] = [error for error in check_conditions(None) if error.obj == attributes.get("code", "post")]
    assert message in error.msg
