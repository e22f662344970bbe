"""Helpers that read the Word and PDF minutes line by line, whatever the date and time."""

import re
from io import BytesIO
from itertools import count

from docx import Document

from association.governance.meetings.minutes_document import build_minutes
from association.meetings.schedule import format_long_date
from cms.core.dated import today
from cms.core.french import french_date
from cms.mail import identity
from tests.cms.documents.pdf_parser import parse_pdf


def get_lines(meeting):
    """Return the paragraphs and table rows of the minutes, without making a file."""
    lines = []
    for block in build_minutes(meeting).blocks:
        lines += f"{block.lead} {block.text}".splitlines()
        lines += [" | ".join(map(str, row)) for row in block.rows]
    return [" ".join(line.split()) for line in lines]


def get_docx_lines(content):
    """Return the lines of a Word document, with cells separated by bars."""
    lines = []
    numbers = count(1)
    for block in Document(BytesIO(content)).iter_inner_content():
        if rows := getattr(block, "rows", None):
            lines += ["\t".join(cell.text for cell in row.cells) for row in rows]
        else:
            lines.append(
                f"{next(numbers)}. {block.text}" if block.style.name == "List Number" else block.text
            )
    return [normalise_dates(line).replace("\n", " | ").strip().replace("\t", " | ") for line in lines if line]


def assert_pdf_lines(content, lines):
    """Assert that a PDF contains exactly these lines, apart from page headers and footers."""
    name = identity.get_current_identity().name
    text = re.sub(rf"{name} · .*? Page \d sur \d", "", normalise_dates(parse_pdf(content).words))
    remaining = strip_separators(text)
    remaining = remaining[remaining.index(strip_separators(lines[0])) :]
    for expected in map(strip_separators, lines):
        assert remaining.startswith(expected), f"{expected}, and not {remaining[:80]}"
        remaining = remaining.removeprefix(expected)
    assert not remaining


def normalise_dates(text):
    """Replace today's date and all times with 12 March 2026 at 19:00."""
    text = text.replace("\u00a0", " ")
    text = text.replace(f"assemblée générale de {today().year + 3}", "assemblée générale de 2029")
    text = text.replace(format_long_date(today()), "jeudi 12 mars 2026")
    text = text.replace(french_date(today()), "12 mars 2026")
    return re.sub(r"\b\d+ h\b( \d+)?", "19 h", text)


def strip_separators(text):
    """Remove spaces, bullets and bars, because PDF text has no reliable line or column breaks."""
    return re.sub(r"[\s•|]", "", text)
