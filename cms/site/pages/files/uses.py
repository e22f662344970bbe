"""The index of the files that each record uses. An app registers its models in its file_sources.py.

Wagtail's reference index is not enough: it knows neither pasted URLs, nor earlier versions of a guideline,
nor the e-mail of a newsletter.
"""

from collections.abc import Callable, Collection
from dataclasses import dataclass
from typing import Any

from django.apps import apps
from django.db import DEFAULT_DB_ALIAS, transaction
from django.db.models import Model, QuerySet
from django.db.models.signals import post_delete, post_save
from django.dispatch import Signal
from wagtail.models import Page

from cms.core.locks import lock_record_or_none
from cms.site.pages.files.references import FileKey, find_files
from cms.site.pages.link_extraction import FILE_KINDS
from cms.site.pages.models import FileUse

#: Sent with `document_ids` when these documents may have become public, or ceased to be.
document_uses_changed = Signal()


@dataclass(frozen=True)
class FileSource:
    """A model whose records use files. One of the first three attributes says who sees a record.

    Attributes:
        page_field: The attribute that holds the ID of the page that shows the record.
        page_type: The type of the pages that show all the records.
        get_public_records: Returns the records that anybody sees now.
        is_listed: Whether the files of `get_public_records()` are also in the API and the search.
        find_files: Returns the files that a record shows.
    """

    model: type[Model]
    page_field: str = ""
    page_type: type[Page] | None = None
    get_public_records: Callable[[], QuerySet] | None = None
    is_listed: bool = True
    find_files: Callable[[Any], Collection[FileKey]] = find_files

    @property
    def label(self) -> str:
        return self.model._meta.label_lower


sources: list[FileSource] = []
#: Each function returns the uses by texts that are no longer in force. They never list a file.
archives: list[Callable[[], QuerySet[FileUse]]] = []


def register(source: FileSource) -> None:
    """Add a source, and follow the saves and deletions of its model and of the subclasses."""

    def on_save(
        instance: Model, raw: bool, using: str, update_fields: Collection[str] | None, **kwargs: object
    ) -> None:
        is_new_draft = "latest_revision" in (update_fields or ())
        if raw or using != DEFAULT_DB_ALIAS or is_new_draft:
            return
        if update_fields or type(instance) is Page:  # The instance may differ from what is stored.
            _index_stored_record(source, instance.pk)
        else:
            _index_record(source, instance)

    def on_delete(instance: Model, using: str, **kwargs: object) -> None:
        FileUse.objects.using(using).filter(source=source.label, record_id=instance.pk).delete()

    sources.append(source)
    post_delete.connect(on_delete, sender=source.model, weak=False)
    for model in apps.get_models():
        if issubclass(model, source.model):
            post_save.connect(on_save, sender=model, weak=False)


def rebuild_index() -> None:
    """Index every record again, for the changes that send no signal. Correct rows are not written."""
    for source in sources:
        for pk in source.model._base_manager.values_list("pk", flat=True):
            _index_stored_record(source, pk)


@transaction.atomic(savepoint=False)
def _index_stored_record(source: FileSource, pk: int) -> None:
    if record := lock_record_or_none(pk, source.model._base_manager):
        _index_record(source, record.specific if isinstance(record, Page) else record)


def _index_record(source: FileSource, record: Model) -> None:
    files = set(source.find_files(record))
    uses = FileUse.objects.filter(source=source.label, record_id=record.pk)
    stored = list(uses.values(*FILE_KINDS.values()))
    page_id = getattr(record, source.page_field) if source.page_field else None
    for model, kind in FILE_KINDS.items():
        used_ids = {file.pk for file in files if file.kind == kind}
        stored_ids = {row[kind] for row in stored if row[kind]}
        if removed_ids := stored_ids - used_ids:
            uses.filter(**{f"{kind}__in": removed_ids}).delete()
        if added_ids := used_ids - stored_ids:
            FileUse.objects.bulk_create(
                FileUse(source=source.label, record_id=record.pk, page_id=page_id, **{kind: file})
                for file in model._default_manager.filter(pk__in=added_ids)  # A text may cite a deleted file.
            )
    if document_ids := [file.pk for file in files if file.kind == "document"]:
        document_uses_changed.send(FileUse, document_ids=document_ids)
