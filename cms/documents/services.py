"""Services that keep each issued document as it left, so that a later download gives the same bytes.

There are three ways in. `store_document()` renders a record once, from what was frozen when it was issued.
`add_version()` keeps a correction, or a file that the caller made. `issue_if_changed()` serves a document
that people ask for, such as a receipt.
"""

from __future__ import annotations

import hashlib
import json
import logging
from datetime import date
from typing import TYPE_CHECKING, Any

from django.conf import settings
from django.core.files.base import ContentFile
from django.db import transaction

from cms.core.dated import today
from cms.core.locks import lock_record_or_none
from cms.documents.kinds import IssuedKind, issued_kinds
from cms.documents.pdf import to_template_value

if TYPE_CHECKING:
    from cms.documents.models import IssuedDocument

logger = logging.getLogger(__name__)


def get_versions(kind: IssuedKind, record: Any, key: str = "") -> list[IssuedDocument]:
    """Return the versions of a document, oldest first. For a list, prefetch `issued_documents`."""
    documents = record.issued_documents.all()
    return [document for document in documents if document.kind == kind.code and document.key == key]


def get_current_version(kind: IssuedKind, record: Any, key: str = "") -> IssuedDocument | None:
    versions = get_versions(kind, record, key)
    return versions[-1] if versions else None


def read_document(kind: IssuedKind, record: Any) -> bytes:
    """Return the current version for a download. Until the worker has stored the first one, render it."""
    current = get_current_version(kind, record)
    return current.read() if current else kind.render(record)


@transaction.atomic
def store_document(*, kind: IssuedKind, record: Any) -> IssuedDocument:
    """Return the current version of a document. The first call renders it, once even if two calls race."""
    if current := _lock_current_version(kind, record):
        return current
    fresh_record = type(record)._base_manager.get(pk=record.pk)
    issued_on = kind.get_issue_date(fresh_record) if kind.get_issue_date else None
    return add_version(kind=kind, record=record, content=kind.render(fresh_record), issued_on=issued_on)


@transaction.atomic
def add_version(
    *,
    kind: IssuedKind,
    record: Any,
    content: bytes,
    key: str = "",
    subject: str = "",
    reason: str = "",
    suffix: str = ".pdf",
    issued_on: date | None = None,
    data_hash: str = "",
) -> IssuedDocument:
    """Store a file as the next version of a document. The former versions are kept.

    Args:
        reason: What it corrects, in French.
        issued_on: Today, by default.
    """
    former = _lock_current_version(kind, record, key)
    version = former.version + 1 if former else 1
    return record.issued_documents.create(
        kind=kind.code,
        key=key,
        subject=subject[:200],
        version=version,
        issued_on=issued_on or today(),
        reason=reason,
        file=ContentFile(content, f"{kind.code}-{record.pk}-v{version}{suffix}"),
        data_hash=data_hash,
    )


@transaction.atomic
def issue_if_changed(
    *, kind: IssuedKind, record: Any, data: dict, key: str = "", subject: str = ""
) -> IssuedDocument:
    """Return the current version if it says what `data` says. Otherwise issue one that names it.

    Args:
        data: The values of the template, without the day of issue. `kind.render` receives them with
            "replacement": the sentence that names the former version, or "". The letterhead prints it.
    """
    serialized = json.dumps(to_template_value(data), sort_keys=True)
    data_hash = hashlib.sha256(serialized.encode()).hexdigest()
    former = _lock_current_version(kind, record, key)
    if former and former.data_hash == data_hash:
        return former
    content = kind.render(data | {"replacement": describe_replacement(former)})
    return add_version(
        kind=kind, record=record, content=content, key=key, subject=subject, data_hash=data_hash
    )


def describe_replacement(former: IssuedDocument | None) -> str:
    """Return the sentence by which a correction names the version before it, or "" if there is none."""
    return f"Ce document remplace la {former.version_name}." if former else ""


def _lock_current_version(kind: IssuedKind, record: Any, key: str = "") -> IssuedDocument | None:
    """Lock a record until the end of the transaction, and read its current version from the database."""
    lock_record_or_none(record)
    return record.issued_documents.filter(kind=kind.code, key=key).last()


def store_missing_documents(*, limit: int | None = None) -> int:
    """Store the documents that were issued and have no file yet, the latest first. Return how many.

    One that cannot be rendered is logged, and holds up neither the others nor an upgrade. The demonstration
    has nothing to archive: its documents are rendered when somebody opens them.

    Args:
        limit: The most that are tried of each kind.
    """
    if settings.DEMO:
        return 0
    count = 0
    for kind in issued_kinds.values():
        if kind.find_records is None:
            continue
        records = kind.find_records().exclude(issued_documents__kind=kind.code)
        for record in records.order_by("-pk")[:limit]:
            try:
                store_document(kind=kind, record=record)
            except Exception:
                logger.exception("Un document n’a pas pu être archivé (%s %s)", kind.code, record.pk)
            else:
                count += 1
    return count
