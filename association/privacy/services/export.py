"""The export of all the data held about a person (GDPR art. 15 and 20), as page sections or as JSON.

The JSON (docs/privacy.md) is {"format": "maillage-mes-donnees", "version": 1, "made_at": …, "tables":
[{"table", "what", "why", "kept", "erasure", "reason", "rows": [{label: value}]}]}. Dates are in ISO 8601, and
a related record is represented by its name.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import date
from typing import TYPE_CHECKING, cast

from django.contrib.admin.utils import get_fields_from_path
from django.db.models import Manager, Model, QuerySet, TextField
from django.utils import timezone
from django.utils.text import capfirst

from association.people.models import Person, User
from association.privacy.services.subjects import get_linked_subjects
from cms.core.dated import is_exclusive_end
from cms.privacy.mentions import remember_searches
from cms.privacy.table_policies import Erasure, TablePolicy, get_table_policies

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject


FORMAT = "maillage-mes-donnees"
VERSION = 1
#: These limits apply per table to self-service exports, because a user may have created rows in a loop.
MAX_ROWS_PER_TABLE = 3000
MAX_CHARACTERS_PER_TABLE = 500_000
#: These fields serve a search or an order, and are not exported.
DERIVED_FIELDS = ("search_text", "name_key", "sort_order")

ON_REQUEST_MESSAGE = "Le réseau vous l’envoie sur demande."


@dataclass
class ExportSection:
    """The person's data in one table: its policy, and its rows as {label: value}."""

    policy: TablePolicy
    rows: list

    @property
    def erasure(self) -> str:
        return Erasure(self.policy.erasure).label


def get_export_sections(subject: Subject) -> list[ExportSection]:
    """Return a section for each table that holds data about the subject."""
    subjects = get_linked_subjects(subject)
    sections = []
    for policy in get_table_policies():
        rows = [row for linked_subject in subjects for row in export_rows(policy, linked_subject)]
        if rows:
            sections.append(ExportSection(policy, rows))
    return sections


def export_rows(policy: TablePolicy, subject: Subject) -> Iterator[dict]:
    """Yield the subject's rows of one table, as {label: value}.

    Their own rows are complete, and rows that they only worked on are reduced to dates. A row that merely
    mentions them is replaced by a notice, because a text such as meeting minutes concerns other people too.
    """
    exported_rows, is_truncated = read_rows(policy, subject)
    if is_truncated:
        yield {
            "Trop de lignes": f"En voici {len(exported_rows)} : le réseau vous envoie les autres sur demande."
        }
    handled = policy.is_handled_by(subject)
    owner = replace(subject, include_mentions=False, user_id=None if handled else subject.user_id)
    if not exported_rows:
        return
    own_keys = set(policy.get_rows(owner).values_list("pk", flat=True))
    for key, values in exported_rows:
        if key in own_keys:
            yield values
        else:
            dates: dict[str, object] = {
                label: value for label, value in values.items() if handled and isinstance(value, date)
            }
            yield dates or {"Texte qui vous mentionne": "Le réseau vous envoie le passage sur demande."}


def read_rows(policy: TablePolicy, subject: Subject) -> tuple[list[tuple[object, dict]], bool]:
    """Return (primary key, {label: value}) for each row found, and whether the limits truncated them."""
    columns = policy.export_columns or _get_default_columns(policy)
    for name in policy.many_to_many:
        label = getattr(policy.model_class, name).field.verbose_name
        columns = columns | {label: lambda row, name=name: ", ".join(map(str, getattr(row, name).all()))}
    if subject.is_self_service:
        columns = columns | dict.fromkeys(policy.reviewed_columns, lambda row: ON_REQUEST_MESSAGE)
    related = {*policy.related, *_iter_select_related_paths(policy.model_class, columns.values())}
    rows = (
        policy.get_rows(subject).select_related(*(related or [None])).prefetch_related(*policy.many_to_many)
    )
    # Related records are only named, so their long texts are deferred. Otherwise thousands of decisions could
    # each load the minutes of their meeting.
    related_texts = set(_iter_text_field_paths(policy.model_class, related))
    unused_texts = related_texts - {*columns.values(), *policy.related_texts}
    rows = rows.defer(*unused_texts)
    return _read_columns(rows, columns, bounded=subject.is_self_service)


def _read_columns(rows: QuerySet, columns: dict, bounded: bool) -> tuple[list[tuple[object, dict]], bool]:
    """Return (primary key, {label: value}) pairs, and whether the limits truncated them.

    Rows are streamed, so those beyond the limits are not held in memory.
    """
    exported_rows: list[tuple[object, dict]] = []
    characters = 0
    if bounded:
        rows = rows[: MAX_ROWS_PER_TABLE + 1]
    for row in rows.iterator(chunk_size=50):
        if bounded and (len(exported_rows) == MAX_ROWS_PER_TABLE or characters > MAX_CHARACTERS_PER_TABLE):
            return exported_rows, True
        values = {capfirst(str(label)): get_export_value(row, path) for label, path in columns.items()}
        characters += sum(len(str(value)) for value in values.values())
        exported_rows.append((row.pk, values))
    return exported_rows, False


@remember_searches()
def count_rows_by_table(subject: Subject) -> list[tuple[TablePolicy, int]]:
    """Return (policy, number of rows) for each table that holds data about the subject."""
    subjects = get_linked_subjects(subject)
    counts = [
        (policy, sum(policy.get_rows(linked).count() for linked in subjects))
        for policy in get_table_policies()
    ]
    return [(policy, number) for policy, number in counts if number]


def as_json(subject: Subject) -> dict:
    """Return the whole export, ready for a JsonResponse."""
    return sections_as_json(get_export_sections(subject))


def sections_as_json(sections: Iterable[ExportSection]) -> dict:
    return {
        "format": FORMAT,
        "version": VERSION,
        "made_at": timezone.now(),
        "tables": [
            {
                "table": section.policy.model,
                "what": section.policy.description,
                "why": section.policy.purpose,
                "kept": section.policy.retention,
                "erasure": section.policy.erasure,
                "reason": section.policy.reason,
                "rows": section.rows,
            }
            for section in sections
        ],
    }


def _get_default_columns(policy: TablePolicy) -> dict[str, str]:
    """Return {label: field name} for a table whose policy has no `describe`.

    Foreign keys to people and users are omitted: who wrote the row is that author's personal data, not the
    subject's (CJEU, C-579/21).
    """
    columns = {}
    for field in policy.model_class._meta.concrete_fields:
        refers_to_person = field.is_relation and field.related_model in (Person, User)
        if not (field.primary_key or refers_to_person or field.name in (*policy.hidden, *DERIVED_FIELDS)):
            label = str(field.verbose_name)
            if label in columns:
                label = f"{label} ({field.name})"
            columns[label] = field.name
    return columns


def _iter_select_related_paths(model: type[Model], paths: Iterable[str | Callable]) -> Iterator[str]:
    """Yield the relations that the lookups traverse or end on, for `select_related()`."""
    for path in paths:
        if isinstance(path, str):
            fields = get_fields_from_path(model, path)
            if names := [field.name for field in fields if field.many_to_one or field.one_to_one]:
                yield "__".join(names)


def _iter_text_field_paths(model: type[Model], paths: Iterable[str]) -> Iterator[str]:
    """Yield the lookup of every TextField in the related models along the paths."""
    for path in paths:
        steps = get_fields_from_path(model, path)
        for depth, step in enumerate(steps, start=1):
            related_model = cast(type[Model], step.related_model)
            texts = (field for field in related_model._meta.concrete_fields if isinstance(field, TextField))
            yield from ("__".join([*path.split("__")[:depth], field.name]) for field in texts)


def get_export_value(row: Model, path: str | Callable) -> object:
    """Return the JSON-ready value of a lookup such as "item__meeting", or of a function of the row."""
    if callable(path):
        return path(row)
    *through, name = path.split("__")
    for step in through:
        row = getattr(row, step)
    if is_exclusive_end(row, name):
        name = "last_day"
    display = getattr(row, f"get_{name}_display", None)
    value = display() if display else getattr(row, name)
    if isinstance(value, Manager):
        return [str(related) for related in value.all()]
    if isinstance(value, Model):
        return str(value)
    if hasattr(value, "storage"):
        _, _, file_name = (value.name or "").rpartition("/")
        return file_name
    return value
