"""Bundles that merge all the documents of an upcoming meeting into one PDF, built by the worker.

Merging takes seconds and many times the documents' size in memory, and all participants may ask on the same
day, so it is never done during a request. A bundle is named after a hash of its content: when a document
changes, there is no bundle until the new one is built.
"""

import json
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from hashlib import sha256

from django.core.files.base import ContentFile
from django.core.files.storage import storages
from django.tasks import task

from association.governance.meetings.agenda_materials import get_readable_documents, render_bundle
from association.governance.meetings.convocation_document import get_meeting_header_data
from association.governance.meetings.rules.meetings import MeetingState
from association.governance.models import AgendaDocument, AgendaItem, Meeting
from cms.ops.jobs.recovery import resumable

BUNDLE_STORAGE_FOLDER = "governance/bound"
#: One bundle is built for guests and one for the members of the body.
BUNDLE_AUDIENCES = ([AgendaItem.Audience.EVERYONE], [AgendaItem.Audience.EVERYONE, AgendaItem.Audience.BODY])


def get_bundle_path(meeting: Meeting, audiences: Collection[str]) -> str | None:
    """Return the private storage path of the bundle for these audiences.

    Return None if it is not built yet, or if there are fewer than two documents.
    """
    documents = get_readable_documents(meeting, audiences)
    if len(documents) < 2:
        return None
    path = _make_bundle_path(meeting, documents)
    return path if storages["private"].exists(path) else None


@resumable
@task(backend="background")
def build_document_bundles() -> None:
    """Build the missing bundles of convened and open meetings, and delete all other bundles."""
    storage = storages["private"]
    wanted = set()
    for meeting, documents in _iter_bundle_contents():
        path = _make_bundle_path(meeting, documents)
        wanted.add(path)
        if not storage.exists(path):
            storage.save(path, ContentFile(render_bundle(meeting, documents)))
    with suppress(FileNotFoundError):  # exists() cannot be used, because an object store has no folders.
        _, file_names = storage.listdir(BUNDLE_STORAGE_FOLDER)
        stored = {f"{BUNDLE_STORAGE_FOLDER}/{name}" for name in file_names}
        for path in stored - wanted:
            storage.delete(path)


def _iter_bundle_contents() -> Iterator[tuple[Meeting, Iterable[AgendaDocument]]]:
    """Yield (meeting, documents) for each audience that can read more than one document."""
    upcoming = Meeting.objects.filter(state__in=(MeetingState.CONVENED, MeetingState.OPEN))
    for meeting in upcoming.select_related("body", "rule_set"):
        for audiences in BUNDLE_AUDIENCES:
            if len(documents := get_readable_documents(meeting, audiences)) > 1:
                yield meeting, documents


def _make_bundle_path(meeting: Meeting, documents: Iterable[AgendaDocument]) -> str:
    """Return a path derived from a hash of everything the PDF shows."""
    content = [
        get_meeting_header_data(meeting),
        [[document.file.name, document.title, document.item.title] for document in documents],
    ]
    return f"{BUNDLE_STORAGE_FOLDER}/{sha256(json.dumps(content).encode()).hexdigest()}.pdf"
