"""Detection of rows that refer to imported records, and that undoing the import would delete."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from typing import cast

from django.contrib.contenttypes.models import ContentType
from django.db.models import ForeignObjectRel, ManyToManyRel, Max, Model

from cms.documents.models import IssuedDocument


def find_referencing_models(
    model: type[Model], pks: Collection[int], excluded_models: Collection[type[Model]] = ()
) -> Iterator[tuple[int, str]]:
    """Yield (primary key, verbose name of the referring model) for each relation that uses these records.

    The rows that match the `IS_VOID` filter of their model, if it has one, use nothing.

    Args:
        excluded_models: The models to skip, because the import creates and checks their rows itself.
    """
    for reference in find_latest_references(model, pks, excluded_models):
        yield reference.record_pk, reference.model_name


@dataclass(frozen=True)
class LatestReference:
    """The last row of a model that refers to a record."""

    record_pk: int
    model_name: str
    referring_pk: str


def find_latest_references(
    model: type[Model], pks: Collection[int], excluded_models: Collection[type[Model]] = ()
) -> Iterator[LatestReference]:
    """Yield the same as find_referencing_models(), plus the highest referring primary key, as a string.

    Comparing that key with an earlier one shows whether another row was added in between.
    """
    for relation in _get_reverse_relations(model):
        related_model = relation.field.model
        if related_model in excluded_models:
            continue
        if isinstance(relation, ManyToManyRel):
            referring_model = cast(type[Model], relation.through)
            name = relation.field.m2m_reverse_field_name()
        else:
            referring_model = related_model
            name = relation.field.name
        references = referring_model._base_manager.filter(**{f"{name}__in": pks})
        if is_void := getattr(referring_model, "IS_VOID", None):
            references = references.exclude(is_void)
        if referring_model is model:
            references = references.exclude(pk__in=pks)
        for pk, last in references.order_by().values_list(f"{name}_id").annotate(Max("pk")):
            yield LatestReference(pk, str(related_model._meta.verbose_name), str(last))
    if hasattr(model, "issued_documents"):
        content_type = ContentType.objects.get_for_model(model)
        documents = IssuedDocument.objects.filter(content_type=content_type, object_id__in=pks)
        for pk, last in documents.order_by().values_list("object_id").annotate(Max("pk")):
            yield LatestReference(pk, str(IssuedDocument._meta.verbose_name), str(last))


def _get_reverse_relations(model: type[Model]) -> list[ForeignObjectRel]:
    """Return the relations that point to a model, including hidden ones (related_name="+")."""
    fields = model._meta.get_fields(include_hidden=True)
    reverse = [relation for relation in fields if isinstance(relation, ForeignObjectRel)]
    return [relation for relation in reverse if not relation.field.model._meta.auto_created]
