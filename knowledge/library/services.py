"""Services that replace or restore a document's file, keeping its URL and archiving the old file."""

from __future__ import annotations

from functools import partial
from pathlib import PurePosixPath
from typing import TYPE_CHECKING, cast

from django.core.files.base import File
from django.db import transaction
from django.db.models import Max
from django.utils.crypto import get_random_string
from wagtail.documents import get_document_model
from wagtail.search import index

from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.patches.wagtail_internals import set_file_metadata
from knowledge.models import DocumentVersion
from knowledge.validated_files import get_file_lock_reason

if TYPE_CHECKING:
    from django.db.models.fields.files import FieldFile
    from wagtail.documents.models import AbstractDocument

    from association.people.models import User


FILE_MISSING_MESSAGE = "Le fichier est introuvable : il ne peut être ni archivé ni restauré."


@transaction.atomic
def archive_current_file(
    *, document: AbstractDocument, user: User | None, note: str = ""
) -> DocumentVersion | None:
    """Copy a document's current file into a new DocumentVersion, before it is replaced.

    The document's row stays locked until the transaction ends.

    Returns:
        The new version, or None if the file is missing from storage, which must not prevent uploading a new
        one.
    """
    current = lock_record(document)
    try:
        source = current.file.open("rb")
    except FileNotFoundError:
        return None
    version = DocumentVersion(
        document_id=current.pk,
        number=get_next_version_number(current),
        filename=current.filename,
        size=source.size,
        sha1=current.get_file_hash(),
        replaced_by=user,
        note=note,
    )
    # The storage is private, so the name does not need to be unguessable, only to reveal nothing.
    extension = PurePosixPath(current.filename).suffix
    # The file is copied in chunks because a video may not fit in the available memory.
    with source:
        version.file.save(f"{current.pk}-{version.number}{extension}", File(source), save=False)
    version.save()
    audit.record(version, "knowledge.replacement", data={"document": current.pk, "version": version.number})
    return version


def get_next_version_number(document: AbstractDocument) -> int:
    """Return the version number that the document's current file will get when it is archived."""
    versions = DocumentVersion.objects.filter(document=document.pk)
    return (versions.aggregate(last=Max("number"))["last"] or 0) + 1


def get_replacement_file_name(document: AbstractDocument, filename: str) -> str:
    """Return a storage name for a document's new file that keeps the document's URL unchanged.

    The URL contains only the base name. That name is reused in a new random directory, so it cannot clash
    with the old file, which still exists. If the extension changes (a PDF replaced by a spreadsheet), the new
    file's own name is used instead.
    """
    current = PurePosixPath(document.filename)
    new = PurePosixPath(filename)
    same_extension = current.suffix.lower() == new.suffix.lower()
    return f"{document.pk}-{get_random_string(8)}/{current.name if same_extension else new.name}"


def delete_file_on_commit(file: FieldFile) -> None:
    """Delete a replaced file from storage once the transaction commits."""
    transaction.on_commit(partial(file.storage.delete, cast(str, file.name)))


@transaction.atomic
def replace_file(
    *, document: AbstractDocument, content: File, filename: str, user: User | None, note: str = ""
) -> AbstractDocument:
    """Replace a document's file, archive the current one as a version and return the saved document.

    Args:
        filename: The name under which the new file was uploaded.
    """
    document = lock_record(document)
    name = get_replacement_file_name(document, filename)
    archive_current_file(document=document, user=user, note=note)
    old_file = type(document)(file=document.file.name).file
    document.file.save(name, content, save=False)
    set_file_metadata(document)
    document.file.close()
    document.save()
    delete_file_on_commit(old_file)
    index.insert_or_update_object(document)
    return document


@transaction.atomic
def restore_version(*, version: DocumentVersion, user: User) -> AbstractDocument:
    """Restore an earlier file of a document and archive the current one as a new version.

    Raises:
        BusinessRuleError: The current file is used by a validated text, or the earlier file is identical to
            the current one or is missing from storage.
    """
    document = lock_record(version.document_id, get_document_model().objects)
    if reason := get_file_lock_reason(document, user):
        raise BusinessRuleError(reason)
    if document.get_file_hash() == version.sha1:
        raise BusinessRuleError("Ce fichier est déjà la version en ligne.")
    try:
        source = version.file.open("rb")
    except FileNotFoundError:
        raise BusinessRuleError(FILE_MISSING_MESSAGE) from None
    note = f"Retour à la version {version.number}"
    with source:
        document = replace_file(
            document=document, content=File(source), filename=version.filename, user=user, note=note
        )
    audit.record(version, "knowledge.restoration", data={"document": document.pk, "version": version.number})
    return document
