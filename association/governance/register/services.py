"""Services that add approved minutes to the register, verify it and export it."""

from __future__ import annotations

import json
import zipfile
from io import BytesIO
from typing import TYPE_CHECKING, BinaryIO

from django.db.models import QuerySet

from association.governance.meetings.services.meeting_state import log_meeting_action
from association.governance.models import Body, Meeting, RegisterEntry, Resolution
from association.governance.register.rules import (
    ChainEntry,
    ChainFailure,
    compute_seal,
    file_hash,
    find_first_chain_failure,
    get_next_minutes_number,
)
from cms.core.locks import lock_record
from cms.documents.archives import read_file

if TYPE_CHECKING:
    from association.people.models import User


#: The name of the index file in an exported ZIP.
INDEX_FILE_NAME = "registre.json"


def add_register_entry(meeting: Meeting, content: bytes, *, user: User | None = None) -> RegisterEntry:
    """Add approved minutes to the register of their body.

    The caller must have locked the meeting. The body is locked here, so that two entries never get the same
    number.

    Args:
        content: The approved PDF.
    """
    body = lock_record(meeting.body_id, Body.objects)
    last = body.register.order_by("-position").first()
    day = meeting.day
    number = get_minutes_number(meeting)
    record = {
        "body": body.name,
        "year": day.year,
        "number": number,
        "meeting": meeting.title,
        "day": day.isoformat(),
        "approved_on": str(meeting.minutes_approved_on),
        "minutes": file_hash(content),
        "decisions": serialize_decisions(meeting),
    }
    if signatures := meeting.get_online_signatures():  # They cover the file whose hash is under "minutes".
        record["signatures"] = [
            {"name": row.name, "signed_at": row.approved_at.isoformat()} for row in signatures
        ]
    entry = RegisterEntry.objects.create(
        body=body,
        position=last.position + 1 if last else 1,
        year=day.year,
        number=number,
        meeting=meeting,
        record=record,
        seal=compute_seal(record, last.seal if last else ""),
    )
    log_meeting_action(meeting, "governance.enter_register", user, data={"entry": entry.pk})
    return entry


def get_minutes_number(meeting: Meeting) -> int:
    """Return the number that the minutes would get in their year's register if approved now."""
    entries = RegisterEntry.objects.filter(body=meeting.body_id, year=meeting.day.year)
    given = set(entries.values_list("number", flat=True))
    return get_next_minutes_number(given, earlier=len(get_earlier_unapproved_meetings(meeting)))


def get_earlier_unapproved_meetings(meeting: Meeting) -> list[Meeting]:
    """Return the earlier meetings of the same body and year whose minutes are not approved yet."""
    held = Meeting.objects.filter(body=meeting.body_id, starts_at__year=meeting.day.year)
    held = held.filter(state__in=[Meeting.State.OPEN, *Meeting.State.held()], register_entry=None)
    return list(held.filter(starts_at__lt=meeting.starts_at).order_by("starts_at", "pk"))


def serialize_decisions(meeting: Meeting) -> list[list[str]]:
    """Return a [text, state] pair for each decision of a meeting, in agenda order."""
    return [[row.text, row.state] for row in get_meeting_decisions(meeting)]


def get_meeting_decisions(meeting: Meeting) -> QuerySet[Resolution]:
    """Return the decided resolutions of a meeting, in agenda order."""
    rows = Resolution.objects.decided().filter(item__meeting=meeting).select_related("item")
    return rows.order_by("-item__regime", "item__order", "item_id", "order", "pk")


def verify_register(body: Body) -> ChainFailure | None:
    """Verify a body's seals, minutes files and displayed decisions, and return the first failure or None."""
    entries = _get_entries(body)
    failure = find_first_chain_failure(_load_chain_entry(entry) for entry in entries)
    if failure:
        return failure
    for entry in entries:
        if entry.record["decisions"] != serialize_decisions(entry.meeting):
            return ChainFailure(
                str(entry), "les décisions affichées ne sont plus celles qui ont été scellées"
            )
    return None


def export_register(body: Body) -> bytes:
    """Return a body's register as a ZIP file of the index and the minutes, to be stored elsewhere."""
    content = BytesIO()
    rows = _get_entries(body)
    with zipfile.ZipFile(content, "w", zipfile.ZIP_DEFLATED) as archive:
        index = []
        for row in rows:
            link = _load_chain_entry(row)
            name = f"{row.year}-{row.number:03}.pdf"
            index.append([link.name, link.position, link.record, link.seal, name])
            if link.file is not None:
                archive.writestr(name, link.file)
        archive.writestr(INDEX_FILE_NAME, json.dumps(index, ensure_ascii=False, indent=1))
    return content.getvalue()


def verify_copy(content: BinaryIO) -> ChainFailure | None:
    """Verify a ZIP file made by `export_register()`, and return the first failure or None.

    Raises:
        ValueError: The file is not a copy of a register.
    """
    try:
        with zipfile.ZipFile(content) as archive:
            names = set(archive.namelist())
            index = json.loads(archive.read(INDEX_FILE_NAME))
            return find_first_chain_failure(
                ChainEntry(name, position, record, sealed, archive.read(file) if file in names else None)
                for name, position, record, sealed, file in index
            )
    except (zipfile.BadZipFile, KeyError, TypeError, json.JSONDecodeError, UnicodeDecodeError) as error:
        raise ValueError("not a copy of a register") from error


def _load_chain_entry(row: RegisterEntry) -> ChainEntry:
    file = row.meeting.minutes
    try:
        content = read_file(file) if file else None
    except FileNotFoundError:
        content = None
    return ChainEntry(str(row), row.position, row.record, row.seal, content)


def _get_entries(body: Body) -> QuerySet[RegisterEntry]:
    entries = body.register.select_related("meeting", "body").prefetch_related("meeting__issued_documents")
    return entries.order_by("position")
