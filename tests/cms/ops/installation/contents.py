"""What the current database holds, in a form that does not depend on how it was created."""

import re
from collections.abc import Iterable

from django.apps import apps
from django.db import connection, models

from tests.cms.ops.installation import sql_dumps

#: PostgreSQL moves the casts and parentheses of a condition once it has read it from its own dump.
REWORDING_PATTERN = re.compile(r"::(character varying|text)(\[\])?|[()]")
#: What separates the columns and the constraints of a table, on PostgreSQL and on SQLite.
PART_SEPARATOR_PATTERN = re.compile(r',\n|, (?="\w+" [a-z]|CONSTRAINT)')


def list_definitions() -> list[str]:
    """Return the statements that create the tables, indexes, constraints and triggers, columns sorted."""
    statements = re.split(r";\n(?=[A-Z]{4})", sql_dumps.dump().removesuffix(";\n"))
    return sorted(_normalise(text) for text in statements if text.startswith(("CREATE", "ALTER")))


def _normalise(statement: str) -> str:
    first, *others = PART_SEPARATOR_PATTERN.split(_shorten_booleans(REWORDING_PATTERN.sub("", statement)))
    return ", ".join([first, *sorted(part.strip() for part in others)])


def _shorten_booleans(statement: str) -> str:
    """Write conditions as Django did before 6.1, which on SQLite compares a boolean column to 1 or 0."""
    statement = re.sub(r'("\w+") = 1\b', r"\1", statement)
    return re.sub(r'("\w+") = 0\b', r"NOT \1", statement)


def list_filled_models() -> list[str]:
    return [
        model._meta.label
        for model in apps.get_models(include_auto_created=True)
        if model._meta.can_migrate(connection) and model._base_manager.exists()
    ]


def list_rows(labels: Iterable[str]) -> dict[str, list[str]]:
    """Return the rows of some models as texts, without their ids and times."""
    return {label: sorted(map(_describe, apps.get_model(label)._base_manager.all())) for label in labels}


def _describe(row: models.Model) -> str:
    arbitrary_types = (models.AutoField, models.DateTimeField, models.UUIDField)
    fields = [field for field in row._meta.concrete_fields if not isinstance(field, arbitrary_types)]
    return ", ".join(f"{field.name}={_get_text(row, field)}" for field in fields)


def _get_text(row: models.Model, field: models.Field) -> str:
    return str(getattr(row, field.name)) if field.is_relation else field.value_to_string(row)
