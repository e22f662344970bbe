"""Tests that every table that could hold personal data declares it, or explains why it holds none."""

import pytest
from django.apps import apps
from django.core.exceptions import ImproperlyConfigured
from django.db import models
from wagtail.models import Page

from association.people.models import Person, User
from cms.privacy import table_policies
from cms.privacy.table_policies import Erasure, declare_no_personal_data, declare_table

NAMES = {"first_name", "last_name", "author_name", "signatory", "phone", "label", "object_str", "user_agent"}
OPEN = (
    models.TextField,
    models.JSONField,
    models.EmailField,
    models.FileField,
    models.BinaryField,
    models.GenericIPAddressField,
)


def get_possible_personal_columns(model):
    """Return the columns that could hold personal data. Page text is declared with wagtailcore.Page."""
    columns, is_page = [], issubclass(model, Page) and model is not Page
    for field in [*model._meta.local_fields, *model._meta.local_many_to_many]:
        if field.name == "shipped":
            continue  # This column holds the defaults shipped with the software.
        points_at_people = field.is_relation and field.related_model in (Person, User)
        is_text = isinstance(field, OPEN) or field.name in NAMES
        if points_at_people or (is_text and not is_page):
            columns.append(field.name)
    return columns


def unclassified(models_):
    declared = table_policies._policies.keys() | table_policies._exempt_models.keys()
    return {
        model._meta.label: get_possible_personal_columns(model)
        for model in models_
        if get_possible_personal_columns(model) and model._meta.label_lower not in declared
    }


def test_every_table_with_possible_personal_data_is_declared():
    assert unclassified(apps.get_models()) == {}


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
            assert unclassified([model]) == {model._meta.label: ["column"]}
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
