"""Bundling of several files into one PDF, with a cover page and a bookmark for each file."""

from __future__ import annotations

import re
import shutil
from collections.abc import Iterable
from pathlib import Path, PurePath
from typing import TYPE_CHECKING

from cms.documents import pdf
from cms.documents.typesetter import TypesettingError

if TYPE_CHECKING:
    from django.core.files import File


#: The formats that Typst can embed. Other files are left out of the bundle.
EMBEDDABLE_EXTENSIONS = {"pdf", "png", "jpg"}
#: Files are also left out beyond this total size, or this number of pages in one file. Bundling uses about
#: six times their size in memory.
MAX_TOTAL_BYTES = 60_000_000
MAX_PAGES_PER_FILE = 500
OUT_OF_RANGE_PAGE = 1_000_000
PAGE_COUNT_HINT_PATTERN = re.compile(r"only has (\d+) page")


def build_bundle(template_name: str, data: dict, attachments: Iterable[dict]) -> bytes:
    """Render a Typst template as a PDF that embeds some files.

    The result is not PDF/UA: each embedded file is only as accessible as its original.

    Args:
        attachments: Dictionaries with a "title", a stored "file" and any other keys. The template receives
            them in `data.papers`, where "file" is the name to embed and "pages" the page count. "pages" is 0
            for a file that is too large or cannot be embedded (a spreadsheet, or a damaged or locked PDF).
    """
    with pdf.temporary_template_folder() as folder:
        entries = []
        bytes_left = MAX_TOTAL_BYTES
        for number, attachment in enumerate(attachments):
            embedded = _copy_attachment(attachment["file"], folder, number, bytes_left)
            bytes_left -= attachment["file"].size if embedded["pages"] else 0
            entries.append(attachment | embedded)
        return pdf.compile(template_name, data | {"papers": entries}, folder=folder, standards=[])


def _copy_attachment(stored_file: File, folder: Path, number: int, max_bytes: int) -> dict:
    """Copy a file to the folder if it can be embedded, and return {"file": its name, "pages": its pages}."""
    extension = PurePath(stored_file.name or "").suffix[1:].lower()
    name = f"{number}.{extension}"
    if extension not in EMBEDDABLE_EXTENSIONS or stored_file.size > max_bytes:
        return {"file": "", "pages": 0}
    with stored_file.open("rb") as source, (folder / name).open("wb") as copy:
        shutil.copyfileobj(source, copy)
    pages = _count_pages(folder, name)
    return {"file": name, "pages": pages if pages <= MAX_PAGES_PER_FILE else 0}


def _count_pages(folder: Path, name: str) -> int:
    """Return the number of pages of a file, or 0 if it is unreadable.

    Typst gives the count in its error message when it is asked for a page that is out of range.
    """
    page_argument = f", page: {OUT_OF_RANGE_PAGE}" if name.endswith("pdf") else ""
    source = folder / "pages.typ"
    source.write_text(f'#image("{name}"{page_argument})')
    try:
        pdf.compile_source(source)
    except TypesettingError as error:
        match = PAGE_COUNT_HINT_PATTERN.search(" ".join(error.hints))
        return int(match[1]) if match else 0
    return 1
