"""The step by which a migration moves the files of a model to the table of issued documents."""

from collections.abc import Iterable

from django.apps.registry import Apps


def move_files(apps: Apps, model_label: str, kind: str, rows: Iterable[dict]) -> None:
    """Create an issued document for each stored file. The files stay where they are.

    The migration depends on `documents.0001_initial`. It must not also change the schema: PostgreSQL refuses
    to alter a table that has pending checks of foreign keys.

    Args:
        model_label: "app_label.ModelName", the model of the records.
        rows: The values of each document: "object_id", "file" (its name) and "issued_on", and any other
            field. "version" is 1 by default.
    """
    documents = list(rows)
    if not documents:
        return
    app_label, model_name = model_label.lower().split(".")
    content_types = apps.get_model("contenttypes", "ContentType").objects
    content_type, _ = content_types.get_or_create(app_label=app_label, model=model_name)
    model = apps.get_model("documents", "IssuedDocument")
    common = {"content_type": content_type, "kind": kind, "version": 1}
    model.objects.bulk_create((model(**common | values) for values in documents), batch_size=500)
