"""Streaming of very large import files, plain or gzipped, one entry at a time.

A national file is about a gigabyte uncompressed. Memory use depends only on the rows that are kept (those of
the chosen departments), which MAX_ROWS limits.
"""

from __future__ import annotations

import gzip
import io
import zlib
from pathlib import PurePath
from typing import TYPE_CHECKING, BinaryIO

from cms.core.errors import BusinessRuleError
from cms.imports.file_validation import MAX_SMALL_FILE_BYTES
from cms.imports.formats import ImportFormat
from cms.imports.summaries import format_thousands

if TYPE_CHECKING:
    from django.core.files import File


MEGABYTE = 1024 * 1024
GZIP_SIGNATURE = b"\x1f\x8b"
#: The size as uploaded. The largest file published so far is 58 MB, gzipped.
MAX_STREAM_BYTES = 200 * MEGABYTE
#: The uncompressed size, counted while reading rather than taken from the file's own header. The largest file
#: published so far is 1.45 GB.
MAX_UNZIPPED_STREAM_BYTES = 6 * 1024 * MEGABYTE
#: The size of one entry (a legal entity with all its sites), which a reader may have to hold in memory.
MAX_ENTRY_BYTES = 32 * MEGABYTE


class StreamedFormat(ImportFormat):
    """A format whose file is read as a stream. `extensions` lists the accepted endings, in lower case."""

    streamed = True
    extensions = ()

    def open_stream(self, file: BinaryIO, options: dict):
        """Read the whole file once to validate it and count its rows.

        Args:
            file: Opened in binary mode and positioned at its start.

        Returns:
            An object with `headings`, `rows` (a count), `notes`, and a `lines()` method that reads the file
            again and yields each FileLine.

        Raises:
            BusinessRuleError: The file is not valid for this format. Nothing is staged.
        """
        raise NotImplementedError

    def too_many(self, rows: int, maximum: int) -> str:
        """Return the French error message for a selection that has too many rows to preview."""
        return (
            f"Ce choix retient {format_thousands(rows)} lignes du fichier "
            f": le maximum est de {format_thousands(maximum)}. "
            "Choisissez moins de départements."
        )


def check_stream(import_format: StreamedFormat, file: File) -> str:
    """Validate an uploaded file before it is stored, and return its extension without the leading dot.

    Raises:
        BusinessRuleError: The file has the wrong extension, is too large or empty, or its compression does
            not match its name.
    """
    name = PurePath(file.name).name.lower()
    extension = next((suffix for suffix in import_format.extensions if name.endswith(suffix)), None)
    if extension is None:
        *others, last = import_format.extensions
        names = f"{', '.join(others)} et {last}" if others else last
        raise BusinessRuleError(f"Seuls les fichiers {names} sont acceptés ici.")
    if file.size > MAX_STREAM_BYTES:
        advice = "" if extension.endswith(".gz") else " Déposez-le compressé (.gz)."
        raise BusinessRuleError(f"Ce fichier pèse plus de {MAX_STREAM_BYTES // MEGABYTE} Mo.{advice}")
    signature = file.read(2)
    file.seek(0)
    if not signature:
        raise BusinessRuleError("Ce fichier est vide.")
    if extension.endswith(".gz") != (signature == GZIP_SIGNATURE):
        raise BusinessRuleError(
            f"Ce fichier a l’extension {extension}, mais n’est pas dans ce format : déposez le fichier "
            "téléchargé sans le modifier."
        )
    return extension.lstrip(".")


def is_small_stream(kind: str, size: int) -> bool:
    """Return whether a file is small enough to analyse during the request. A gzipped file never is."""
    return not kind.endswith("gz") and size <= MAX_SMALL_FILE_BYTES["csv"]


class LimitedGzipReader(io.RawIOBase):
    """A binary stream over a file, which decompresses it if it is gzipped and limits the bytes read.

    The caller must call entry_done() after each entry. Reading raises BusinessRuleError if an entry exceeds
    MAX_ENTRY_BYTES, if the total exceeds MAX_UNZIPPED_STREAM_BYTES, or if the gzip data is truncated or
    damaged.

    Args:
        too_long: The French error message for an oversized entry.
    """

    def __init__(self, file: BinaryIO, too_long: str) -> None:
        file.seek(0)
        zipped = file.read(2) == GZIP_SIGNATURE
        file.seek(0)
        self._source = gzip.GzipFile(fileobj=file) if zipped else file
        self._too_long = too_long
        self._total = self._since = 0

    def readable(self):
        return True

    def entry_done(self) -> None:
        self._since = 0

    def read(self, size=-1):
        # Never read everything at once, even if asked to: a few kilobytes can decompress to gigabytes.
        size = MEGABYTE if size is None or size < 0 else min(size, MEGABYTE)
        try:
            data = self._source.read(size)
        except (EOFError, OSError, zlib.error):
            raise BusinessRuleError(
                "Ce fichier compressé est incomplet ou endommagé : téléchargez-le à nouveau."
            ) from None
        self._total += len(data)
        self._since += len(data)
        if self._total > MAX_UNZIPPED_STREAM_BYTES:
            raise BusinessRuleError(
                "Une fois décompressé, ce fichier dépasse "
                f"{MAX_UNZIPPED_STREAM_BYTES // MEGABYTE // 1024} Go : il n’est pas lu."
            )
        if self._since > MAX_ENTRY_BYTES:
            raise BusinessRuleError(self._too_long)
        return data

    def readinto(self, buffer):
        data = self.read(len(buffer))
        buffer[: len(data)] = data
        return len(data)
