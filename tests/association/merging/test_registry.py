"""Tests that the merge registry covers every reference to a mergeable record."""

import pytest
from django.apps import apps
from django.contrib.contenttypes.models import ContentType
from django.db import models

from association.merging import registry
from association.merging.checks import check_merge_rules
from association.merging.services.merging import merge
from association.people.models import Consent, ConsentText, Person
from tests import factories
from tests.packages import is_ours


def find_unregistered_key_columns():
    """Return the project's `*_id` columns that are not foreign keys and are not in the registry."""
    generic = {
        (relation.model.lower(), relation.field)
        for relation in registry.get_relations("people.Person")
        if relation.content_type_field
    }
    return sorted(
        f"{model._meta.label}.{field.name}"
        for model in apps.get_models()
        if is_ours(model)
        for field in model._meta.concrete_fields
        if looks_like_a_key(field)
        and (model._meta.label_lower, field.name) not in generic
        and (model._meta.label_lower, field.name) not in registry._ignored_columns
    )


def looks_like_a_key(field):
    return not field.remote_field and field.name.endswith("_id") and field.name != "message_id"


def test_every_referencing_table_has_a_merge_rule():
    assert check_merge_rules(None) == []


def test_every_key_column_has_a_merge_rule():
    assert find_unregistered_key_columns() == []


@pytest.mark.parametrize("kind", registry.get_mergeables(), ids=lambda kind: kind.label)
def test_every_field_of_mergeable_model_has_a_merge_rule(kind):
    chosen = {name for choice in kind.fields for name in choice.columns}
    settled = chosen | {*kind.derived} | {*(kind.automatic_values or {})} | {"id", "created_at", "updated_at"}
    assert {field.name for field in kind.model._meta.concrete_fields} == settled | {"custom_values"}


@pytest.fixture
def without_consents(monkeypatch):
    relations = [
        relation for relation in registry._relations["people.person"] if relation.model != "people.Consent"
    ]
    monkeypatch.setitem(registry._relations, "people.person", relations)


def test_unregistered_table_is_detected(without_consents):
    [error] = check_merge_rules(None)
    assert 'MergeRelation("people.Consent", "person")' in error.hint


def test_rule_of_unknown_column_is_detected(monkeypatch):
    relations = [*registry._relations["people.person"], registry.MergeRelation("people.Consent", "owner")]
    monkeypatch.setitem(registry._relations, "people.person", relations)
    assert [error.obj for error in check_merge_rules(None)] == ["people.consent.owner"]


@pytest.mark.django_db
def test_unregistered_table_aborts_merge_without_data_loss(without_consents):
    survivor = factories.create_person()
    absorbed = factories.create_person()
    Consent.objects.create(
        person=absorbed, purpose="image", text=ConsentText.objects.first(), given=True, at=factories.now()
    )
    with pytest.raises(LookupError, match="Consent.person"):
        merge(model=Person, survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)
    assert Consent.objects.get().person == absorbed


@pytest.mark.parametrize("kind", registry.get_mergeables(), ids=lambda kind: kind.label)
def test_no_generic_relation_is_overlooked(kind):
    """Every project model with a foreign key to ContentType is registered or explicitly ignored."""
    generic = {
        relation.model.lower()
        for relation in registry.get_relations(kind.model)
        if relation.content_type_field
    }
    ignored = {model for model, _ in registry._ignored_columns}
    generic_models = {
        model._meta.label_lower
        for model in apps.get_models()
        if is_ours(model) and not issubclass(model, apps.get_model("wagtailcore.Page"))
        for field in model._meta.concrete_fields
        if isinstance(field, models.ForeignKey) and field.related_model is ContentType
    }
    assert {label.lower() for label in generic_models} <= generic | {label.lower() for label in ignored}
