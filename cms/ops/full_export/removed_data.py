"""The files that keep the rows of the tables that a migration drops.

The full export includes them, until `manage.py delete_removed_data` deletes them.
"""

import csv
import io
import sys
from collections.abc import Iterable, Mapping, Sequence

from django.apps.registry import Apps
from django.core.files.base import ContentFile
from django.core.files.storage import storages
from django.db import migrations

from cms.documents.exports import encode_csv_lines
from cms.ops.backup.bucket import delete_noncurrent_versions
from cms.privacy.mentions import Mentions
from cms.privacy.subjects import Subject

#: The folder of these files, in the private storage.
REMOVED_DATA_FOLDER = "removed"


def save_rows(model_label: str, title: str, columns: Mapping[str, str]) -> migrations.RunPython:
    """Return the migration operation that writes a table to a CSV file. It writes none for an empty table.

    Put it before the operation that drops the table.

    Args:
        model_label: "app_label.ModelName".
        title: The French name of the file, without its extension.
        columns: The field lookup of each column, by French heading, such as `{"Nom": "person__last_name"}`.
            A choice of the model itself is written as its label.
    """

    def write_file(apps: Apps, schema_editor: object) -> None:
        model = apps.get_model(model_label)
        labels = {field.name: dict(field.flatchoices) for field in model._meta.fields if field.choices}
        rows = []
        for values in model._base_manager.order_by("pk").values_list(*columns.values()):
            row = []
            for lookup, value in zip(columns.values(), values, strict=True):
                row.append(labels[lookup].get(value, value) if lookup in labels else value)
            rows.append(row)
        if rows:
            _replace_file(f"{title}.csv", list(columns), rows)  # A failed upgrade may have left one.
            sys.stderr.write(f"\n  Données retirées, à récupérer dans « Tout exporter » : {title}.csv\n")

    return migrations.RunPython(write_file, migrations.RunPython.noop)


def _replace_file(name: str, headings: Sequence[str], rows: Iterable[Iterable]) -> None:
    content = ContentFile(b"".join(encode_csv_lines(headings, rows)))
    path = f"{REMOVED_DATA_FOLDER}/{name}"
    storages["private"].delete(path)
    storages["private"].save(path, content)


def list_files() -> list[str]:
    """Return the names of the files that are still kept, in alphabetical order."""
    try:
        return sorted(storages["private"].listdir(REMOVED_DATA_FOLDER)[1])
    except FileNotFoundError:
        return []


def read_file(name: str) -> bytes:
    """Return the content of a file that `list_files()` names."""
    with storages["private"].open(f"{REMOVED_DATA_FOLDER}/{name}") as file:
        return file.read()


def erase_mentions(subject: Subject) -> None:
    """Redact a person in the files, and delete the rows that have their name in two cells."""
    mentions = Mentions(subject)
    for name in list_files():
        text = read_file(name).decode("utf-8-sig")
        headings, *rows = csv.reader(io.StringIO(text, newline=""), delimiter=";")
        redacted = [mentions.redact_value(row) for row in rows]
        kept = [row for row in redacted if not mentions.occurs_in(*row)]
        if kept != rows:
            _replace_file(name, headings, kept)
            delete_noncurrent_versions(REMOVED_DATA_FOLDER)


def delete_files() -> None:
    for name in list_files():
        storages["private"].delete(f"{REMOVED_DATA_FOLDER}/{name}")
    delete_noncurrent_versions(REMOVED_DATA_FOLDER)
