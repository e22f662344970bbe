"""Streaming of very large import files, plain or gzipped, one entry at a time.

A national file is about a gigabyte uncompressed. Memory use depends only on the rows that are kept (those of
the chosen departments), which MAX_ROWS limits.
"""

from __future__ import annotations

import gzip
import io
import zlib
from collections.abc import Iterator
from pathlib import PurePath
from typing import TYPE_CHECKING, BinaryIO, Protocol

from cms.core.errors import BusinessRuleError
from cms.core.french import format_list, format_thousands
from cms.core.upload_limits import MAX_NATIONAL_FILE_BYTES, MEGABYTE, format_limit
from cms.imports.file_validation import MAX_SMALL_FILE_BYTES
from cms.imports.formats import ImportFormat

if TYPE_CHECKING:
    from _typeshed import WriteableBuffer
    from django.core.files import File

    from cms.imports.reading import FileLine


GZIP_SIGNATURE = b"\x1f\x8b"
#: The uncompressed size, counted while reading rather than taken from the file's own header. The largest file
#: published so far is 1.45 GB.
MAX_UNZIPPED_STREAM_BYTES = 6 * 1024 * MEGABYTE
#: The size of one entry (a legal entity with all its sites), which a reader may have to hold in memory.
MAX_ENTRY_BYTES = 32 * MEGABYTE


class StreamedFile(Protocol):
    """A streamed file that has been validated. `rows` is the number of lines that it yields."""

    headings: list[str]
    rows: int
    notes: list[str]

    def lines(self) -> Iterator[FileLine]:
        """Read the file again and yield its lines."""


class StreamedFormat(ImportFormat):
    """A format whose file is read as a stream. `extensions` lists the accepted endings, in lower case."""

    is_streamed = True
    extensions: tuple[str, ...] = ()

    def open_stream(self, file: File, options: dict) -> StreamedFile:
        """Read the whole file once to validate it and count its rows.

        Args:
            file: Opened in binary mode and positioned at its start.

        Raises:
            BusinessRuleError: The file is not valid for this format. Nothing is staged.
        """
        raise NotImplementedError

    def describe_too_many_rows(self, rows: int, maximum: int) -> str:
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
    name = PurePath(file.name or "").name.lower()
    extension = next((suffix for suffix in import_format.extensions if name.endswith(suffix)), None)
    if extension is None:
        names = format_list(import_format.extensions)
        raise BusinessRuleError(f"Seuls les fichiers {names} sont acceptés ici.")
    if file.size > MAX_NATIONAL_FILE_BYTES:
        advice = "" if extension.endswith(".gz") else " Déposez-le compressé (.gz)."
        raise BusinessRuleError(f"Ce fichier pèse plus de {format_limit(MAX_NATIONAL_FILE_BYTES)}.{advice}")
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
        self._total_bytes = self._entry_bytes = 0

    def readable(self) -> bool:
        return True

    def entry_done(self) -> None:
        self._entry_bytes = 0

    def read(self, size: int | None = -1) -> bytes:
        # Never read everything at once, even if asked to: a few kilobytes can decompress to gigabytes.
        size = MEGABYTE if size is None or size < 0 else min(size, MEGABYTE)
        try:
            data = self._source.read(size)
        except EOFError, OSError, zlib.error:
            raise BusinessRuleError(
                "Ce fichier compressé est incomplet ou endommagé : téléchargez-le à nouveau."
            ) from None
        self._total_bytes += len(data)
        self._entry_bytes += len(data)
        if self._total_bytes > MAX_UNZIPPED_STREAM_BYTES:
            raise BusinessRuleError(
                "Une fois décompressé, ce fichier dépasse "
                f"{MAX_UNZIPPED_STREAM_BYTES // MEGABYTE // 1024} Go : il n’est pas lu."
            )
        if self._entry_bytes > MAX_ENTRY_BYTES:
            raise BusinessRuleError(self._too_long)
        return data

    def readinto(self, buffer: WriteableBuffer) -> int:
        view = memoryview(buffer)
        data = self.read(len(view))
        view[: len(data)] = data
        return len(data)
