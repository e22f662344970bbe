"""Loading of the buffer files (buffer.py) into the database, counting each line exactly once.

A file's read offset (BufferFile) and the counts are saved in one transaction, with the BufferFile row locked.
After a crash, either both are saved or neither is. Two readers of one file take turns, and the second resumes
where the first stopped. An incomplete last line is left for the next run. A file is deleted once it is fully
read and two days old, because no process writes to it any more.
"""

import re
from collections import Counter
from collections.abc import Iterable
from datetime import date, timedelta
from pathlib import Path
from urllib.parse import unquote

from django.db import connection, transaction
from django.utils import timezone
from wagtail.models import Page

from cms.core.locks import lock_record_or_none
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.search.failed_searches import add_failed_searches, clean_failed_search
from cms.site.traffic import buffer
from cms.site.traffic.downloads import get_download_kinds
from cms.site.traffic.models import BufferFile

#: The bytes read per transaction: about ten thousand lines.
CHUNK_BYTES = 256 * 1024
#: After this delay, the process that wrote a file has moved on to a new one.
FILE_CLOSED_AFTER = timedelta(days=2)
#: A file that is not here may be on a machine that is switched off. Without its row, it would count twice.
ORPHAN_ROW_RETENTION = timedelta(days=366)

VISIT_LINE_PATTERN = re.compile(rb"p ([1-9]\d{0,9}) (\d{4}-\d\d-\d\d)")
DOWNLOAD_LINE_PATTERN = re.compile(rb"d ([a-z-]{1,20}) ([1-9]\d{0,9}) (\d{4}-\d\d)")

# These upserts let the database do the addition, so a row that another reader inserted meanwhile is
# incremented.
ADD_VISITS = (
    "INSERT INTO traffic_pagevisits (page_id, day, count) VALUES (%s, %s, %s) "
    "ON CONFLICT (page_id, day) DO UPDATE SET count = traffic_pagevisits.count + excluded.count"
)
ADD_DOWNLOADS = (
    "INSERT INTO traffic_downloads (kind, object_id, month, count) VALUES (%s, %s, %s, %s) "
    "ON CONFLICT (kind, object_id, month) DO UPDATE SET count = traffic_downloads.count + excluded.count"
)


def read_buffer() -> int:
    """Count every complete line of the buffer files, and return the number of lines read."""
    total = 0
    for path in sorted(buffer.get_directory().glob(f"*{buffer.EVENTS_SUFFIX}")):
        while line_count := _load_next_chunk(path):
            total += line_count
        _delete_if_old(path)
    return total


@transaction.atomic
def _load_next_chunk(path: Path) -> int:
    """Count the next chunk of a file and return the number of lines, which is 0 at the end."""
    progress = _lock_progress(path)
    if progress is None:
        return 0
    try:
        with path.open("rb") as file:
            file.seek(progress.read_offset)
            chunk = file.read(CHUNK_BYTES)
    except FileNotFoundError:  # Another reader finished the file and deleted it.
        progress.delete()
        return 0
    complete_lines = chunk[: chunk.rfind(b"\n") + 1]
    lines = complete_lines.splitlines()
    count_lines(lines)
    progress.read_offset += len(complete_lines)
    progress.save(update_fields=["read_offset"])
    return len(lines)


def _lock_progress(path: Path) -> BufferFile | None:
    """Lock and return the BufferFile row of a file, or None if another reader has just deleted it."""
    progress, _ = BufferFile.objects.get_or_create(name=path.name)
    return lock_record_or_none(progress)


def count_lines(lines: Iterable[bytes]) -> None:
    """Add buffer lines to the counts. Malformed lines, non-public pages and unknown kinds are ignored."""
    visits = Counter()
    downloads = Counter()
    searches = Counter()
    for line in lines:
        if match := VISIT_LINE_PATTERN.fullmatch(line):
            visits[int(match[1]), match[2].decode()] += 1
        elif match := DOWNLOAD_LINE_PATTERN.fullmatch(line):
            downloads[match[1].decode(), int(match[2]), f"{match[3].decode()}-01"] += 1
        elif line.startswith(b"s ") and (text := clean_failed_search(unquote(line[2:]))):
            searches[text] += 1
    public_ids = _filter_public_page_ids({page for page, _ in visits})
    download_kinds = get_download_kinds()
    # Every reader writes the rows in the same order, to avoid deadlocks.
    _execute_many(
        ADD_VISITS,
        [(*key, n) for key, n in sorted(visits.items()) if key[0] in public_ids and _is_iso_date(key[1])],
    )
    _execute_many(
        ADD_DOWNLOADS,
        [
            (*key, n)
            for key, n in sorted(downloads.items())
            if key[0] in download_kinds and _is_iso_date(key[2])
        ],
    )
    if searches:
        add_failed_searches(searches)


def _execute_many(statement: str, rows: list[tuple]) -> None:
    if rows:
        with connection.cursor() as cursor:
            cursor.executemany(statement, rows)


def _filter_public_page_ids(page_ids: set[int]) -> set[int]:
    """Return the ids that belong to public pages, so that forged ids and drafts get no visits."""
    listed = Page.objects.filter(pk__in=page_ids, depth__gt=1)
    return set(filter_public_pages(listed).values_list("pk", flat=True))


def _is_iso_date(text: str) -> bool:
    try:
        return bool(date.fromisoformat(text))
    except ValueError:
        return False


@transaction.atomic
def _delete_if_old(path: Path) -> None:
    """Delete a fully read file once no process writes to it. The file is deleted before its row."""
    try:
        day = date.fromisoformat(path.name[:10])
    except ValueError:
        return
    if day > timezone.localdate() - FILE_CLOSED_AFTER:
        return
    if progress := _lock_progress(path):
        path.unlink(missing_ok=True)
        progress.delete()


def delete_orphan_buffer_rows() -> None:
    """Delete the old BufferFile rows whose file is gone, with its machine or in a crash."""
    file_names = {path.name for path in buffer.get_directory().glob(f"*{buffer.EVENTS_SUFFIX}")}
    cutoff = f"{timezone.localdate() - ORPHAN_ROW_RETENTION:%Y-%m-%d}"
    BufferFile.objects.filter(name__lte=cutoff).exclude(name__in=file_names).delete()
