"""Adding the signed documents of a session and removing those uploaded by mistake."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction

from cms.core import audit
from training.registration.models import SessionDocument

if TYPE_CHECKING:
    from django.core.files import File

    from association.people.models import User
    from training.catalogue.models import CourseSession


@transaction.atomic
def add_session_document(
    *, session: CourseSession, kind: str, file: File, user: User | None = None
) -> SessionDocument:
    """Store a file that cms.backoffice.uploaded_documents has already validated."""
    document = SessionDocument.objects.create(session=session, kind=kind, file=file, added_by=user)
    audit.record(session, "registration.keep_paper", user=user, data={"kind": kind})
    return document


@transaction.atomic
def remove_session_document(*, document: SessionDocument, user: User | None = None) -> None:
    """Delete a document and its file."""
    audit.record(document.session, "registration.remove_paper", user=user, data={"kind": document.kind})
    document.delete()
