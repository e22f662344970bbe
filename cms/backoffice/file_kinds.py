"""Recognises the type of a file by its content, not by its name."""

import lzma
import zipfile
import zlib
from pathlib import PurePath

from django.conf import settings

OFFICE_TYPES = {
    kind: settings.WAGTAILDOCS_CONTENT_TYPES[kind] for kind in ("docx", "xlsx", "pptx", "odt", "ods", "odp")
}
OPEN_DOCUMENTS = {OFFICE_TYPES[kind]: kind for kind in ("odt", "ods", "odp")}
#: The part that only one of the Office formats has (ECMA-376 part 2).
OFFICE_PARTS = {"word/document.xml": "docx", "xl/workbook.xml": "xlsx", "ppt/presentation.xml": "pptx"}
MAX_PARTS = 5_000
#: What reading a damaged archive raises.
DAMAGED = (zipfile.BadZipFile, zlib.error, lzma.LZMAError, EOFError, OSError, ValueError, RuntimeError)
#: How each entry of the directory of a zip begins.
ZIP_ENTRY = b"PK\x01\x02"
#: How files begin. They are not opened here: a false one would fill the memory.
BEGINNINGS = {"pdf": b"%PDF-", "png": b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR", "jpg": b"\xff\xd8\xff"}
#: What a picture that was cut short lacks.
ENDS = {"png": b"IEND", "jpg": b"\xff\xd9"}
#: How much of a file is read to know a text or a film.
HEAD = 4096
UTF_16 = (b"\xff\xfe", b"\xfe\xff")
UTF_8_MARK = b"\xef\xbb\xbf"
#: Tabulation, ends of line, form feed, escape: the only ones below the space that a text has.
TEXT_CONTROLS = frozenset(b"\t\n\r\f\x1b")


def is_what_its_name_says(upload):
    """Whether the content of a file matches the extension of its name.

    False for an extension that is not of the library, and for an Office document with macros.
    """
    announced = PurePath(upload.name).suffix.lower().lstrip(".")
    if announced in OFFICE_TYPES:
        return office_kind(upload) == announced
    if announced == "zip":
        return is_archive(upload)
    recognised = RECOGNISED.get(announced)
    return recognised is not None and recognised(head_of(upload))


def head_of(upload):
    upload.seek(0)
    head = upload.read(HEAD)
    upload.seek(0)
    return head


def kind_of(upload):
    """pdf, png or jpg by the content of the file; None for anything else."""
    head = head_of(upload)
    kind = next((kind for kind, beginning in BEGINNINGS.items() if head.startswith(beginning)), None)
    return kind if kind not in ENDS or times_in(upload, ENDS[kind]) else None


def times_in(upload, mark):
    """How often a file holds these bytes, read a megabyte at a time."""
    upload.seek(0)
    times, rest = 0, b""
    while block := upload.read(2**20):
        times, rest = times + (rest + block).count(mark), block[1 - len(mark) :]
    upload.seek(0)
    return times


def office_kind(upload):
    """docx, xlsx, pptx, odt, ods or odp by what is in the archive; None for anything else, and for macros."""
    try:
        if times_in(upload, ZIP_ENTRY) > MAX_PARTS:  # opening it would make an object of each
            return None
        with zipfile.ZipFile(upload) as archive:
            names = archive.namelist()
            if any(carries_macros(name) for name in names):
                return None
            if names and names[0] == "mimetype" and is_short(archive.getinfo("mimetype")):
                return OPEN_DOCUMENTS.get(archive.read("mimetype").decode("ascii", "replace"))
            if "[Content_Types].xml" not in names:
                return None
            return next((kind for part, kind in OFFICE_PARTS.items() if part in names), None)
    except DAMAGED:
        return None
    finally:
        upload.seek(0)


def is_short(entry):
    """Whether a part of an archive is a line that was not compressed, as OpenDocument wants its type to be.

    A compressed one is unfolded whole, whatever length it announces: a small file would fill the memory.
    """
    return entry.compress_type == zipfile.ZIP_STORED and entry.file_size < 100


def carries_macros(name):
    """Whether a file inside an Office or LibreOffice archive is a macro."""
    name = name.lower()
    return name.endswith("vbaproject.bin") or bool(
        {"basic", "scripts", "macrosheets"} & set(name.split("/")[:-1])
    )


def is_archive(upload):
    """Whether a file is a zip from its first byte on; a zip hidden behind another file does not count."""
    if not head_of(upload).startswith(b"PK"):
        return False
    try:
        return zipfile.is_zipfile(upload)
    finally:
        upload.seek(0)


def is_pdf(head):
    return head.startswith(BEGINNINGS["pdf"])


def is_mp4(head):
    return head[4:8] == b"ftyp"


def is_webm(head):
    """Matroska (EBML) whose header says it is of the kind browsers show."""
    return head.startswith(b"\x1a\x45\xdf\xa3") and b"webm" in head


def is_text(head):
    """In UTF-8, in one of the Windows code pages, or in UTF-16 that says so."""
    if head.startswith(UTF_16):
        return True
    return not is_pdf(head) and all(byte >= 32 or byte in TEXT_CONTROLS for byte in head)


def is_calendar(head):
    return is_text(head) and head.removeprefix(UTF_8_MARK).lstrip().upper().startswith(b"BEGIN:VCALENDAR")


def is_subtitles(head):
    return is_text(head) and head.removeprefix(UTF_8_MARK).startswith(b"WEBVTT")


RECOGNISED = {
    "csv": is_text,
    "ics": is_calendar,
    "mp4": is_mp4,
    "pdf": is_pdf,
    "txt": is_text,
    "vtt": is_subtitles,
    "webm": is_webm,
}
