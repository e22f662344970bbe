"""Loading of the RPPS register (the French directory of health professionals) into RppsEntry.

The file is streamed once and filtered by department. The matching lines go to a temporary SQLite database,
where they are grouped by RPPS number: the file is in no reliable order, and memory use stays constant. The
main database is only locked during the final, atomic replacement.
"""

from __future__ import annotations

import json
import re
import sqlite3
import tempfile
import zipfile
import zlib
from collections.abc import Callable, Collection, Iterator
from dataclasses import asdict, dataclass
from datetime import date
from itertools import groupby, islice
from pathlib import Path
from typing import IO, BinaryIO

from django.db import transaction

from association.people.models import RppsEntry
from association.people.rules.rpps_file import (
    RppsActivity,
    get_column_positions,
    merge_activities,
    parse_activity_line,
)
from association.records.names import normalize_for_search
from cms.backoffice.file_types import MAX_ZIP_ENTRIES, ZIP_ENTRY_SIGNATURE, count_occurrences
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.imports.file_validation import STREAMABLE_COMPRESSION_METHODS

INSERT_BATCH_SIZE = 1000
#: The limit per professional. Without it, a crafted file could exhaust the memory.
MAX_ACTIVITIES_PER_PROFESSIONAL = 500
#: A real line has about a thousand characters, so a line a hundred times longer is not from the register.
MAX_LINE_BYTES = 100_000
#: The real file unzips to about three gigabytes.
MAX_UNZIPPED_BYTES = 8 * 1024**3
PROGRESS_INTERVAL_LINES = 20_000
FILE_NAME_DATE_PATTERN = re.compile(r"(20\d\d)(\d\d)(\d\d)")


@dataclass
class RppsLoadCounts:
    """The counters of one load.

    Attributes:
        line_count: Lines read, excluding the header.
        professional_count: Professionals stored.
        unreadable_count: Malformed lines that were skipped.
    """

    line_count: int = 0
    professional_count: int = 0
    unreadable_count: int = 0


def load_rpps(
    *,
    stream: BinaryIO,
    departments: Collection[str],
    file_date: date,
    progress: Callable[[RppsLoadCounts], object] | None = None,
) -> RppsLoadCounts:
    """Replace all RPPS entries with those of a file. On error, the previous entries are kept.

    Args:
        stream: A seekable .txt file, or a .zip that contains one.
        departments: The codes of the departments whose professionals are stored.
        progress: Called with the current counts every PROGRESS_INTERVAL_LINES lines.

    Raises:
        BusinessRuleError: The file has the wrong format or lacks a column (which the message names), no
            department is given, or the file has nobody in these departments.
    """
    if not departments:
        raise BusinessRuleError(
            "Choisissez d’abord la région (Paramètres, « Identité du réseau ») : elle détermine les "
            "professionnels à importer."
        )
    counts = RppsLoadCounts()
    with tempfile.TemporaryDirectory() as folder:
        staging_db = sqlite3.connect(Path(folder) / "staging.sqlite3")
        try:
            staging_db.execute("PRAGMA synchronous=OFF")
            staging_db.execute("CREATE TABLE activities (number TEXT, line INTEGER, activity TEXT)")
            _stage_activities(open_register_file(stream), staging_db, set(departments), counts, progress)
            _replace_entries(staging_db, file_date, counts)
        finally:
            staging_db.close()
    return counts


def get_file_date(name: str) -> date:
    """Return the date in a file name such as PS_LibreAcces_…_202610080904.txt, or else today."""
    for match in FILE_NAME_DATE_PATTERN.finditer(name):
        try:
            return date(*map(int, match.groups()))
        except ValueError:
            continue
    return today()


def open_register_file(stream: BinaryIO) -> IO[bytes]:
    """Rewind the stream and return it or, for a ZIP archive, a stream of the text file inside.

    Raises:
        BusinessRuleError: The archive is damaged, encrypted or too large, or has no single register file.
    """
    stream.seek(0)
    if not zipfile.is_zipfile(stream):
        stream.seek(0)
        return stream
    try:
        if count_occurrences(stream, ZIP_ENTRY_SIGNATURE) > MAX_ZIP_ENTRIES:
            raise zipfile.BadZipFile("opening it would make an object of each entry")
        archive = zipfile.ZipFile(stream)
        entry = _find_register_entry(archive)
        if entry.flag_bits & 0x1:
            raise BusinessRuleError("Cette archive est protégée par un mot de passe.")
        if entry.compress_type not in STREAMABLE_COMPRESSION_METHODS:
            raise zipfile.BadZipFile("compressed in a way that would be unfolded whole")
        if entry.file_size > MAX_UNZIPPED_BYTES:
            raise BusinessRuleError(
                "Une fois décompressé, ce fichier est trop volumineux pour être celui du RPPS."
            )
        return archive.open(entry)
    except (zipfile.BadZipFile, NotImplementedError):
        raise BusinessRuleError("Cette archive est endommagée : téléchargez-la à nouveau.") from None


def _find_register_entry(archive: zipfile.ZipFile) -> zipfile.ZipInfo:
    texts = [entry for entry in archive.infolist() if entry.filename.lower().endswith(".txt")]
    named = [entry for entry in texts if "personne_activite" in entry.filename.lower()]
    if len(candidates := named or texts) != 1:
        raise BusinessRuleError("Cette archive doit contenir un seul fichier « Personne activité » (.txt).")
    return candidates[0]


def check_header(stream: BinaryIO) -> None:
    """Raise BusinessRuleError unless the file starts with the register's header, then rewind the stream."""
    _read_column_positions(_iter_lines(open_register_file(stream)))
    stream.seek(0)


def _read_column_positions(lines: Iterator[str]) -> dict[str, int]:
    try:
        return get_column_positions(next(lines, ""))
    except ValueError as error:
        raise BusinessRuleError(str(error)) from None


def _iter_lines(file: IO[bytes]) -> Iterator[str]:
    """Yield the decoded lines, and raise BusinessRuleError if the file is damaged, too long or not UTF-8."""
    bytes_read = 0
    while True:
        try:
            line = file.readline(MAX_LINE_BYTES)
            text = line.decode("utf-8-sig" if bytes_read == 0 else "utf-8")
        except UnicodeDecodeError:
            raise BusinessRuleError(
                "Ce fichier n’est pas en UTF-8 : ce n’est pas celui de l’Annuaire Santé."
            ) from None
        except (zipfile.BadZipFile, zlib.error, EOFError):
            raise BusinessRuleError("Cette archive est endommagée : téléchargez-la à nouveau.") from None
        if not line:
            return
        bytes_read += len(line)
        if len(line) == MAX_LINE_BYTES or bytes_read > MAX_UNZIPPED_BYTES:
            raise BusinessRuleError(
                "Ce fichier n’est pas au format du RPPS : une de ses lignes est trop longue."
            )
        yield text


def _stage_activities(
    file: IO[bytes],
    staging_db: sqlite3.Connection,
    departments: set[str],
    counts: RppsLoadCounts,
    progress: Callable[[RppsLoadCounts], object] | None,
) -> None:
    """Copy the activities located in the departments to the temporary database."""
    lines = _iter_lines(file)
    column_positions = _read_column_positions(lines)
    rows = []
    for line in lines:
        counts.line_count += 1
        try:
            activity = parse_activity_line(line, column_positions, departments)
        except ValueError:
            counts.unreadable_count += 1
            activity = None
        if activity:
            rows.append((activity.number, counts.line_count, json.dumps(asdict(activity))))
        if len(rows) >= INSERT_BATCH_SIZE:
            staging_db.executemany("INSERT INTO activities VALUES (?, ?, ?)", rows)
            rows.clear()
        if progress and counts.line_count % PROGRESS_INTERVAL_LINES == 0:
            progress(counts)
    staging_db.executemany("INSERT INTO activities VALUES (?, ?, ?)", rows)
    staging_db.execute("CREATE INDEX activities_number ON activities (number, line)")


@transaction.atomic
def _replace_entries(staging_db: sqlite3.Connection, file_date: date, counts: RppsLoadCounts) -> None:
    """Replace all RppsEntry rows with the contents of the temporary database."""
    RppsEntry.objects.all()._raw_delete(RppsEntry.objects.db)
    entries, buffered_activities = [], 0
    cursor = staging_db.execute("SELECT number, activity FROM activities ORDER BY number, line")
    for _, rows in groupby(cursor, key=lambda row: row[0]):
        activities = [
            RppsActivity(**json.loads(text)) for _, text in islice(rows, MAX_ACTIVITIES_PER_PROFESSIONAL)
        ]
        entries.append(_build_entry(activities, file_date))
        buffered_activities += len(activities)
        counts.professional_count += 1
        if buffered_activities >= INSERT_BATCH_SIZE:
            RppsEntry.objects.bulk_create(entries)
            entries, buffered_activities = [], 0
    RppsEntry.objects.bulk_create(entries)
    if not counts.professional_count:
        raise BusinessRuleError(
            "Ce fichier ne contient aucun professionnel de ces départements : rien n’a été remplacé."
        )


def _build_entry(activities: list[RppsActivity], file_date: date) -> RppsEntry:
    first, skills, workplaces = merge_activities(activities)
    return RppsEntry(
        number=first.number,
        title=first.title,
        last_name=first.last_name,
        first_name=first.first_name,
        profession_code=first.profession,
        specialty_codes=skills,
        workplaces=workplaces,
        file_date=file_date,
        search_text=normalize_for_search(f"{first.last_name} {first.first_name} {first.number}")[:250],
    )
