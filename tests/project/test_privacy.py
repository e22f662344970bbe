"""Tests that every table that could hold personal data declares it, or explains why it holds none."""

import pytest
from django.apps import apps
from django.core.exceptions import ImproperlyConfigured
from django.db import models

from association.people.models import Person, User
from association.privacy.checks import check_personal_data
from cms.privacy import table_policies
from cms.privacy.table_policies import Erasure, declare_no_personal_data, declare_table


def test_every_table_with_possible_personal_data_is_declared():
    assert check_personal_data(None) == []


def test_undeclared_table_is_detected():
    """A single column that could hold personal data is enough for a table to be reported."""

    class Meta:
        app_label = "people"

    for column in (
        models.EmailField(),
        models.TextField(),
        models.JSONField(),
        models.ForeignKey(Person, models.CASCADE, related_name="+"),
        models.OneToOneField(User, models.CASCADE, related_name="+"),
        models.ManyToManyField(Person, related_name="+"),
    ):
        body = {"__module__": __name__, "Meta": Meta, "column": column}
        model = type(f"Unseen{type(column).__name__}", (models.Model,), body)
        try:
            [error] = check_personal_data(None)
            assert error.obj is model
            assert "(column)" in error.msg
        finally:
            forget(model)


def forget(model):
    for name in [name for name in apps.all_models["people"] if name.startswith("unseen")]:
        del apps.all_models["people"][name]
    apps.clear_cache()


def test_every_declaration_states_content_purpose_and_retention():
    for declaration in table_policies.get_table_policies():
        assert declaration.description and declaration.purpose and declaration.retention, declaration.model
        assert not any(
            text.endswith(".")
            for text in (declaration.description, declaration.purpose, declaration.retention)
        ), declaration.model
        if declaration.erasure == Erasure.KEEP:
            assert declaration.reason.endswith("."), declaration.model


def test_every_declaration_names_existing_table_and_columns():
    for declaration in table_policies.get_table_policies():
        columns = {field.name for field in declaration.model_class._meta.concrete_fields}
        assert set(declaration.hidden) <= columns, declaration.model


DECLARED = {"purpose": "…", "retention": "…", "rows": lambda subject: None}


@pytest.mark.parametrize("erasure", [Erasure.KEEP, Erasure.ANONYMISE])
def test_incomplete_declaration_fails_at_startup(erasure, monkeypatch):
    monkeypatch.setattr(table_policies, "_exempt_models", {})
    with pytest.raises(ImproperlyConfigured):
        declare_table("people.Specialty", "…", **DECLARED, erasure=erasure)


def test_duplicate_declaration_fails_at_startup():
    with pytest.raises(ImproperlyConfigured):
        declare_table("people.Specialty", "…", **DECLARED, erasure=Erasure.DELETE)
    with pytest.raises(ImproperlyConfigured):
        declare_no_personal_data("people", Person="no")
