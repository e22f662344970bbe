"""The tables and columns of the full export, and the values of their cells.

Each row has its primary key. A related record is given by its primary key and its name, and a file by its
path in the archive.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import PurePosixPath
from typing import TYPE_CHECKING

from django.apps import apps
from django.db import models
from django.utils.text import capfirst
from wagtail.contrib.settings.models import AbstractSetting
from wagtail.models import Page, Task

from cms.backoffice.models import SavedList
from cms.core.discovery import get_added_apps, get_project_apps
from cms.documents.kinds import issued_kinds
from cms.documents.models import IssuedDocument
from cms.ops.backup.excluded_data import excluded_tables
from cms.privacy.table_policies import get_table_policies
from cms.security.token_urls import redact_tokens

if TYPE_CHECKING:
    from django.db.models.fields.files import FieldFile


#: The apps whose tables are technical and are not exported: logs, queues, sent e-mails and computed data.
INTERNAL_APP_LABELS = {
    "backoffice",
    "core",
    "full_export",
    "imports",
    "jobs",
    "life_events",
    "merging",
    "outbox",
    "search",
    "security",
    "wordpress",
}
#: The third-party models that hold content of the network.
THIRD_PARTY_MODELS = ("wagtaildocs.Document", "wagtailimages.Image", "wagtailforms.FormSubmission",
                "wagtailredirects.Redirect", "wagtailsearchpromotions.SearchPromotion")  # fmt: skip
#: The fields that are not exported, because they are computed from other fields or are third-party open data.
DERIVED_FIELDS = {"search_text", "name_key", "outline"}
#: The fields that open a private link, in tables that hold no personal data.
SECRET_FIELDS = {"private_key"}
#: Excel truncates a longer cell.
MAX_CELL_LENGTH = 32_000


def get_exported_models() -> list[type[models.Model]]:
    """Return the models to export, in order. Pages are not included: they are exported as HTML files."""
    confidential = {
        declaration.model.lower() for declaration in get_table_policies() if declaration.is_confidential
    }
    project_models = [
        model
        for app in [*get_project_apps(), *get_added_apps()]
        if app.label not in INTERNAL_APP_LABELS
        for model in app.get_models()
        if model._meta.managed and not model._meta.proxy
    ]
    project_models.append(SavedList)
    return [
        model
        for model in [*project_models, *map(apps.get_model, THIRD_PARTY_MODELS)]
        if not issubclass(model, (Page, Task))
        and model._meta.label_lower not in confidential
        and model._meta.db_table not in excluded_tables
    ]


def get_exported_rows(model: type[models.Model]) -> models.QuerySet:
    """Return the rows of a model to export, without private lists and confidential issued documents."""
    rows = model._base_manager.order_by("pk")
    if model is SavedList:
        return rows.filter(user=None)
    if model is IssuedDocument:
        return rows.exclude(kind__in=[kind.code for kind in issued_kinds.values() if kind.is_confidential])
    return rows


def get_exported_fields(model: type[models.Model]) -> list[models.Field]:
    """Return the fields of a model to export, which excludes secret, derived and binary fields."""
    hidden = {
        name
        for declaration in get_table_policies()
        if declaration.model_class is model
        for name in declaration.hidden
    }
    m2m_fields = [field for field in model._meta.many_to_many if isinstance(field, models.ManyToManyField)]
    hidden |= DERIVED_FIELDS | SECRET_FIELDS
    return [
        field
        for field in [*model._meta.concrete_fields, *m2m_fields]
        if field.name not in hidden and not isinstance(field, models.BinaryField)
    ]


def get_table_name(model: type[models.Model]) -> str:
    """Return the French display name of a model's table."""
    is_singleton = issubclass(model, AbstractSetting)
    return capfirst(str(model._meta.verbose_name if is_singleton else model._meta.verbose_name_plural))


def get_archive_path(row: models.Model, file: FieldFile) -> str:
    """Return the path, in the archive, of a file that belongs to a record."""
    return f"Fichiers/{get_table_name(type(row))}/{row.pk} - {PurePosixPath(file.name).name}"


class ExportedTable:
    """The headings and rows of one exported model.

    Attributes:
        files: {path in the archive: file or text}, for the rows that have been read so far. A text that is
            too long for a cell is exported as a file.
    """

    def __init__(self, model: type[models.Model], names: RecordNameCache) -> None:
        self.model = model
        self.names = names
        self.fields = get_exported_fields(model)
        self.files = {}

    def headings(self) -> Iterator[str]:
        for field in self.fields:
            heading = "N°" if field.primary_key else capfirst(str(field.verbose_name))
            yield from (f"{heading} (n°)", heading) if field.many_to_one or field.one_to_one else (heading,)

    def rows(self) -> Iterator[list]:
        m2m_ids = {field: _get_m2m_ids(field) for field in self.fields if field.many_to_many}
        related_names = {
            field: self._get_related_names(field, m2m_ids.get(field))
            for field in self.fields
            if field.is_relation
        }
        for row in get_exported_rows(self.model).iterator(chunk_size=1000):
            cells: list[object] = []
            for field in self.fields:
                if field.many_to_many:
                    cells.append([related_names[field][key] for key in m2m_ids[field].get(row.pk, ())])
                elif field.is_relation:
                    key = getattr(row, field.attname)
                    cells += [key, related_names[field].get(key)]
                else:
                    cells.append(self._get_cell_value(row, field))
            yield cells

    def _get_related_names(self, field: models.Field, linked: dict | None) -> dict:
        """Return {primary key: name} for the records that a relation field refers to."""
        if linked is not None:
            return self.names.get_names(
                field.related_model, {key for keys in linked.values() for key in keys}
            )
        referring_rows = self.model._base_manager.exclude(**{field.name: None}).order_by()
        return self.names.get_names(
            field.related_model, set(referring_rows.values_list(field.attname, flat=True))
        )

    def _get_cell_value(self, row: models.Model, field: models.Field) -> object:
        value = getattr(row, field.name)
        if isinstance(field, models.FileField):
            if not value:
                return ""
            path = get_archive_path(row, value)
            self.files[path] = value
            return path
        if field.choices:
            return str(getattr(row, f"get_{field.name}_display")())
        if isinstance(field, models.JSONField):
            value = "" if value is None else json.dumps(value, ensure_ascii=False, default=str)
        if not isinstance(value, str):
            return value
        value = redact_tokens(value)
        if len(value) <= MAX_CELL_LENGTH:
            return value
        path = f"Fichiers/Textes longs/{row._meta.model_name} {row.pk} {field.name}.txt"
        self.files[path] = value
        return path


class RecordNameCache:
    """A cache of the names of records (their `str()`), so that each record is read only once."""

    def __init__(self):
        self.names_by_model = {}

    def get_names(self, model: type[models.Model], pks: set) -> dict:
        """Return {primary key: name} for these records, and for the model's other cached records."""
        names = self.names_by_model.setdefault(model, {})
        related = [field.name for field in model._meta.concrete_fields if field.many_to_one]
        rows = model._base_manager.select_related(*related or [None]).in_bulk(pks - names.keys())
        names |= {pk: str(row) for pk, row in rows.items()}
        return names


def _get_m2m_ids(field: models.ManyToManyField) -> dict[int, list]:
    """Return {row id: ids of its related records} for a many-to-many field."""
    related_ids: dict[int, list] = {}
    columns = f"{field.m2m_field_name()}_id", f"{field.m2m_reverse_field_name()}_id"
    for row_id, related_id in field.remote_field.through._base_manager.order_by("pk").values_list(*columns):
        related_ids.setdefault(row_id, []).append(related_id)
    return related_ids
