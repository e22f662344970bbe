"""Several files in one PDF, behind a page of ours, each with its bookmark."""

import re
import shutil
from pathlib import PurePath

from cms.documents import pdf
from cms.documents.typesetter import TypesettingError

#: What Typst draws: the others stay apart.
DRAWN = {"pdf", "png", "jpg"}
#: Beyond these, papers stay apart too: binding takes some six times their size in memory.
MOST_BYTES, MOST_PAGES = 60_000_000, 500
NO_SUCH_PAGE = 1_000_000
LAST_PAGE = re.compile(r"only has (\d+) page")


def bind(template_name, data, papers):
    """Make templates/documents/<template_name>.typ a PDF with these papers in it. Returns bytes.

    papers: [{"title": …, "file": a stored file, …}]. The template finds them in data.papers, with the name
    to draw each by in "file" and how many "pages" it has: none for what is too big or cannot be drawn (a
    spreadsheet, a PDF that is damaged or locked). What is bound is not PDF/UA: each paper is read aloud as
    its own file is.
    """
    with pdf.folder_of_templates() as folder:
        bound, room = [], MOST_BYTES
        for number, paper in enumerate(papers):
            put = _put(paper["file"], folder, number, room)
            room -= paper["file"].size if put["pages"] else 0
            bound.append(paper | put)
        return pdf.compile(template_name, data | {"papers": bound}, folder=folder, standards=[])


def _put(stored, folder, number, room):
    """Copy a stored file of room bytes at most to the folder. Returns its name and the pages to draw."""
    extension = PurePath(stored.name).suffix[1:].lower()
    name = f"{number}.{extension}"
    if extension not in DRAWN or stored.size > room:
        return {"file": "", "pages": 0}
    with stored.open("rb") as source, (folder / name).open("wb") as copy:
        shutil.copyfileobj(source, copy)
    pages = _pages(folder, name)
    return {"file": name, "pages": pages if pages <= MOST_PAGES else 0}


def _pages(folder, name):
    """How many pages a file has; 0 for one that cannot be read. Typst says it when asked for one too far."""
    asked = f", page: {NO_SUCH_PAGE}" if name.endswith("pdf") else ""
    source = folder / "pages.typ"
    source.write_text(f'#image("{name}"{asked})')
    try:
        pdf.compile_source(source)
    except TypesettingError as error:
        found = LAST_PAGE.search(" ".join(error.hints))
        return int(found[1]) if found else 0
    return 1
