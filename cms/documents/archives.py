"""ZIP archives of documents. MANIFESTE.txt lists the SHA-256 of each one, as `sha256sum --check` reads it."""

import hashlib
import io
import zipfile
from collections.abc import Collection, Iterable

from django.db.models.fields.files import FieldFile

MANIFEST_FILE_NAME = "MANIFESTE.txt"
#: The date of every entry, so that the same files give the same archive.
ENTRY_DATE = (1980, 2, 1, 0, 0, 0)


def build_zip(named_files: Iterable[tuple[str, bytes]], *, with_manifest: bool = True) -> bytes:
    """Return the archive of some (path, content) pairs. Paths that repeat are numbered."""
    files: dict[str, bytes] = {}
    for name, data in named_files:
        files[make_unique_name(name, files)] = data
    if with_manifest:
        lines = [f"{hashlib.sha256(data).hexdigest()}  {name}\n" for name, data in files.items()]
        files[make_unique_name(MANIFEST_FILE_NAME, files)] = "".join(lines).encode()
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for name, data in files.items():
            archive.writestr(zipfile.ZipInfo(name, ENTRY_DATE), data, zipfile.ZIP_DEFLATED)
    return content.getvalue()


def make_unique_name(name: str, taken: Collection[str]) -> str:
    """Return the file name, numbered if it is already taken: "Convention (2).pdf"."""
    stem, _, extension = name.rpartition(".")
    rank = 1
    while name in taken:
        rank += 1
        name = f"{stem} ({rank}).{extension}"
    return name


def sanitize_file_name(text: str) -> str:
    """Replace the characters that a file name cannot contain, and truncate to 120 characters."""
    return "".join(
        "-" if character in '/\\:*?"<>|' or not character.isprintable() else character for character in text
    )[:120]


def read_file(file: FieldFile) -> bytes:
    with file.open("rb") as stream:
        return stream.read()


def read_stored_file(name: str, file: FieldFile) -> tuple[str, bytes]:
    """Return `name` with the stored file's extension, and the file's content."""
    return f"{name}.{str(file.name).rpartition('.')[2]}", read_file(file)
