"""Serialisation of what a deletion affects: the deleted rows, and the foreign keys that are set to NULL."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence

from django.apps import apps
from django.core.serializers import serialize
from django.db import DEFAULT_DB_ALIAS
from django.db.models import FileField, Model, QuerySet
from django.db.models.deletion import Collector
from wagtail.models import Page, ReferenceIndex

from cms.patches.wagtail_internals import get_base_content_type

#: Models that are not copied because they are regenerated: image renditions and search index entries.
REGENERATED_MODELS = {
    "search.documenttext",
    "wagtailimages.rendition",
    "wagtailsearch.indexentry",
    "wagtailsearch.sqliteftsindexentry",
}


def with_descendants(record: Model) -> list[Model]:
    """Return a list of the record and, if it is a page, its descendants."""
    if isinstance(record, Page):
        return list(Page.objects.filter(path__startswith=record.path))
    return [record]


def collect_deletions(records: Sequence[Model]) -> Collector:
    """Return Django's deletion collector for the records, without deleting anything.

    Raises:
        ProtectedError: A foreign key protects one of the records.
    """
    collector = Collector(using=DEFAULT_DB_ALIAS, origin=records[0])
    collector.collect(records)
    return collector


def take_snapshot(records: Sequence[Model]) -> tuple[list[dict], list[list]]:
    """Return `DeletedRecord.rows` and `DeletedRecord.nulled_foreign_keys` for a deletion of the records.

    Raises:
        ProtectedError: A foreign key protects one of the records.
    """
    collector = collect_deletions(records)
    keys = defaultdict(set)
    for model, instances in collector.data.items():
        keys[model._meta.concrete_model] |= {item.pk for item in instances}
    for rows in collector.fast_deletes:
        keys[rows.model] |= set(rows.values_list("pk", flat=True))
    serialized = [
        row
        for model, pks in keys.items()
        if pks and model._meta.label_lower not in REGENERATED_MODELS
        for row in serialize_rows(model, pks)
    ]
    return serialized, [item for item in iter_nulled_foreign_keys(collector) if item[2]]


def serialize_rows(model: type[Model], keys: Collection) -> list[dict]:
    """Serialise rows in `dumpdata` format, without many-to-many fields: through rows are copied separately.

    The `password` field is omitted, because Wagtail stores a page's shared password in clear text. A restored
    page stays inaccessible until a new password is set.
    """
    columns = [field.name for field in model._meta.local_fields if field.name != "password"]
    return serialize("python", model._base_manager.filter(pk__in=keys), fields=columns)


def iter_nulled_foreign_keys(collector: Collector) -> Iterator[list]:
    """Yield [model label, field name, [[pk, current value]]] for each field that the deletion would reset."""
    for (field, _), groups in collector.field_updates.items():
        keys = {instance.pk for group in groups for instance in group}
        current_values = field.model._base_manager.filter(pk__in=keys).values_list("pk", field.attname)
        yield [field.model._meta.label_lower, field.name, [list(pair) for pair in current_values]]


def get_inbound_references(records: Sequence[Model]) -> QuerySet[ReferenceIndex]:
    """Return the reference index entries that point to the records, all of one type, from other objects."""
    content_type = get_base_content_type(records[0])
    keys = [str(record.pk) for record in records]
    references = ReferenceIndex.objects.filter(to_content_type=content_type, to_object_id__in=keys)
    return references.exclude(base_content_type=content_type, object_id__in=keys)


def get_referrers(records: Sequence[Model]) -> list[list]:
    """Return [content type id, primary key] for each object that references the records."""
    return [
        list(pair)
        for pair in get_inbound_references(records).values_list("base_content_type", "object_id").distinct()
    ]


def iter_stored_files(rows: Iterable[dict]) -> Iterator[tuple[dict, FileField, str]]:
    """Yield (row, file field, stored file name) for each file in the serialised rows."""
    for row in rows:
        for field in apps.get_model(row["model"])._meta.local_fields:
            if isinstance(field, FileField) and (name := row["fields"].get(field.name)):
                yield row, field, name
