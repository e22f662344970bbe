"""Detection of a file's type from its content rather than its name."""

from __future__ import annotations

import lzma
import zipfile
import zlib
from pathlib import PurePath
from typing import TYPE_CHECKING, BinaryIO

from django.conf import settings

if TYPE_CHECKING:
    from django.core.files import File


OFFICE_CONTENT_TYPES = {
    kind: settings.WAGTAILDOCS_CONTENT_TYPES[kind] for kind in ("docx", "xlsx", "pptx", "odt", "ods", "odp")
}
OPENDOCUMENT_EXTENSIONS = {OFFICE_CONTENT_TYPES[kind]: kind for kind in ("odt", "ods", "odp")}
#: The archive member that identifies each Office Open XML format (ECMA-376 part 2).
OFFICE_PARTS = {"word/document.xml": "docx", "xl/workbook.xml": "xlsx", "ppt/presentation.xml": "pptx"}
MAX_ZIP_ENTRIES = 5_000
#: The exceptions that reading a corrupt archive can raise.
CORRUPT_ARCHIVE_ERRORS = (
    zipfile.BadZipFile,
    zlib.error,
    lzma.LZMAError,
    EOFError,
    OSError,
    ValueError,
    RuntimeError,
)
#: The signature of each entry in the central directory of a ZIP file.
ZIP_ENTRY_SIGNATURE = b"PK\x01\x02"
#: Magic numbers by extension. These files are not parsed here, because a crafted one could exhaust the
#: memory.
MAGIC_NUMBERS = {"pdf": b"%PDF-", "png": b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR", "jpg": b"\xff\xd8\xff"}
#: The end markers of image formats, which a truncated image lacks.
END_MARKERS = {"png": b"IEND", "jpg": b"\xff\xd9"}
#: The number of bytes read from the start of a file to detect its type.
HEAD_SIZE_BYTES = 4096
UTF_16_BOMS = (b"\xff\xfe", b"\xfe\xff")
UTF_8_BOM = b"\xef\xbb\xbf"
#: The only control characters allowed in a text file: tab, line endings, form feed and escape.
TEXT_CONTROL_BYTES = frozenset(b"\t\n\r\f\x1b")
#: The signature of a compound file (MS-CFB), which is the container of Outlook's .msg and of Word's .doc.
COMPOUND_FILE_SIGNATURE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"


def content_matches_extension(upload: File) -> bool:
    """Return whether the content of a file matches the extension of its name.

    The result is False for an extension that the document library does not accept, and for an Office document
    with macros.
    """
    extension = PurePath(upload.name).suffix.lower().lstrip(".")
    if extension in OFFICE_CONTENT_TYPES:
        return detect_office_format(upload) == extension
    if extension == "zip":
        return is_zip_archive(upload)
    check = CHECKS_BY_EXTENSION.get(extension)
    return check is not None and check(read_head(upload))


def read_head(upload: File | BinaryIO) -> bytes:
    """Return the first bytes of a file, then rewind it."""
    upload.seek(0)
    head = upload.read(HEAD_SIZE_BYTES)
    upload.seek(0)
    return head


def detect_pdf_or_image(upload: File | BinaryIO) -> str | None:
    """Return "pdf", "png" or "jpg" according to the content, or None (other type or truncated image)."""
    head = read_head(upload)
    extension = next(
        (extension for extension, magic_number in MAGIC_NUMBERS.items() if head.startswith(magic_number)),
        None,
    )
    return (
        extension
        if extension not in END_MARKERS or count_occurrences(upload, END_MARKERS[extension])
        else None
    )


def count_occurrences(upload: File | BinaryIO, marker: bytes) -> int:
    """Count the occurrences of a byte sequence in a file, reading one megabyte at a time."""
    upload.seek(0)
    count = 0
    overlap = b""
    while block := upload.read(2**20):
        count = count + (overlap + block).count(marker)
        overlap = block[1 - len(marker) :]
    upload.seek(0)
    return count


def detect_office_format(upload: File | BinaryIO) -> str | None:
    """Return "docx", "xlsx", "pptx", "odt", "ods" or "odp" according to the members of the archive.

    The result is None for any other file, for a corrupt or oversized archive, and for a document with macros.
    """
    try:
        if (
            count_occurrences(upload, ZIP_ENTRY_SIGNATURE) > MAX_ZIP_ENTRIES
        ):  # ZipFile would create an object per entry.
            return None
        with zipfile.ZipFile(upload) as archive:
            names = archive.namelist()
            if any(is_macro_file(name) for name in names):
                return None
            if names and names[0] == "mimetype" and is_short_and_uncompressed(archive.getinfo("mimetype")):
                return OPENDOCUMENT_EXTENSIONS.get(archive.read("mimetype").decode("ascii", "replace"))
            if "[Content_Types].xml" not in names:
                return None
            return next((extension for part, extension in OFFICE_PARTS.items() if part in names), None)
    except CORRUPT_ARCHIVE_ERRORS:
        return None
    finally:
        upload.seek(0)


def is_short_and_uncompressed(entry: zipfile.ZipInfo) -> bool:
    """Return whether an archive member is short and uncompressed, as OpenDocument requires of `mimetype`.

    A compressed member is inflated in full whatever size it declares, so a small file could exhaust the
    memory.
    """
    return entry.compress_type == zipfile.ZIP_STORED and entry.file_size < 100


def is_macro_file(name: str) -> bool:
    """Return whether a path inside an Office or LibreOffice archive is that of a macro."""
    name = name.lower()
    return name.endswith("vbaproject.bin") or bool(
        {"basic", "scripts", "macrosheets"} & set(name.split("/")[:-1])
    )


def is_zip_archive(upload: File | BinaryIO) -> bool:
    """Return whether a file is a ZIP archive from its first byte, and not one appended to another file."""
    if not read_head(upload).startswith(b"PK"):
        return False
    try:
        return zipfile.is_zipfile(upload)
    finally:
        upload.seek(0)


def is_legacy_word_document(upload: File | BinaryIO) -> bool:
    """Return whether a file is a Word 97-2003 document (MS-DOC) without macros."""
    return _has_stream(upload, "WordDocument") and not _has_stream(upload, "_VBA_PROJECT")


def _has_stream(upload: File | BinaryIO, name: str) -> bool:
    """Return whether a file is a compound file in which the name of a stream occurs."""
    if not read_head(upload).startswith(COMPOUND_FILE_SIGNATURE):
        return False
    return count_occurrences(upload, name.encode("utf-16-le")) > 0


def is_tiff(upload: File | BinaryIO) -> bool:
    return read_head(upload).startswith((b"II*\0", b"MM\0*"))


def is_pdf(head: bytes) -> bool:
    return head.startswith(MAGIC_NUMBERS["pdf"])


def is_mp4(head: bytes) -> bool:
    return head[4:8] == b"ftyp"


def is_webm(head: bytes) -> bool:
    """Return whether the bytes start a Matroska (EBML) file of type WebM, which browsers can play."""
    return head.startswith(b"\x1a\x45\xdf\xa3") and b"webm" in head


def is_text(head: bytes) -> bool:
    """Return whether the bytes look like text in UTF-8, a Windows code page, or UTF-16 with a BOM."""
    if head.startswith(UTF_16_BOMS):
        return True
    return not is_pdf(head) and all(byte >= 32 or byte in TEXT_CONTROL_BYTES for byte in head)


def is_calendar(head: bytes) -> bool:
    return is_text(head) and head.removeprefix(UTF_8_BOM).lstrip().upper().startswith(b"BEGIN:VCALENDAR")


def is_subtitles(head: bytes) -> bool:
    return is_text(head) and head.removeprefix(UTF_8_BOM).startswith(b"WEBVTT")


CHECKS_BY_EXTENSION = {
    "csv": is_text,
    "ics": is_calendar,
    "mp4": is_mp4,
    "pdf": is_pdf,
    "txt": is_text,
    "vtt": is_subtitles,
    "webm": is_webm,
}
