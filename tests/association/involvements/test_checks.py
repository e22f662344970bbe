"""Tests of the system check that no reference to a person or an organisation is left undeclared."""

import pytest

from association.involvements import registry
from association.involvements.checks import check_involvements
from association.involvements.events import ALL_EVENTS, EventKind
from association.involvements.outcomes import Keep
from association.involvements.registry import Involvement, Sentence
from association.people.models import Affiliation


def declare(monkeypatch, **attributes):
    """Replace the declarations of posts by one with these attributes. None removes an attribute."""
    defaults = {
        "code": "post",
        "label": "Postes",
        "model": Affiliation,
        "permissions": ("people.view_person",),
        "person": ("person",),
        "organisation": ("organisation",),
        "unaffected_by": ALL_EVENTS,
        "describe": lambda self, row, reading: Sentence(""),
    }
    values = {name: value for name, value in (defaults | attributes).items() if value is not None}
    others = {kind.code: kind for kind in registry.get_all_involvements() if kind.model is not Affiliation}
    monkeypatch.setattr(registry, "_involvements", others | {"post": type("Posts", (Involvement,), values)()})


def test_each_undeclared_field_of_a_table_is_reported(monkeypatch):
    declare(monkeypatch, organisation=None)
    [error] = check_involvements(None)
    assert (error.id, error.obj) == ("involvements.E001", Affiliation._meta.get_field("organisation"))


def test_field_may_be_declared_as_no_involvement(monkeypatch):
    declare(monkeypatch, organisation=None)
    monkeypatch.setattr(registry, "_exempt_fields", dict(registry._exempt_fields))
    registry.declare_no_involvement("people.Affiliation.organisation", reason="A test.")
    assert check_involvements(None) == []


def test_event_must_be_declared_once_and_only_once(monkeypatch):
    outcomes = {EventKind.DEATH: [Keep()], EventKind.NAME: [Keep()]}
    declare(monkeypatch, outcomes=outcomes, unaffected_by=ALL_EVENTS - {EventKind.DEATH, EventKind.COLLEGE})
    [error] = check_involvements(None)
    assert error.id == "involvements.E003"
    assert error.msg.endswith(": COLLEGE, NAME.")


@pytest.mark.parametrize(
    ("attributes", "message"),
    [
        ({"permissions": None}, "`permissions`"),
        ({"describe": None}, "`describe()`"),
        ({"person": None, "organisation": None}, "who takes part"),
        ({"start": "hired_on"}, "'hired_on'"),
    ],
)
def test_unsound_declaration_of_an_added_app_is_reported(settings, monkeypatch, attributes, message):
    settings.SHIPPED_APPS = [app for app in settings.SHIPPED_APPS if not app.startswith("association.people")]
    declare(monkeypatch, **attributes)
    [error] = [error for error in check_involvements(None) if error.id == "involvements.E002"]
    assert message in error.msg
