"""Small PDF and Word files with a given text."""

from io import BytesIO

import docx
import typst
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls


def make_pdf(*pages):
    """Return a PDF with one page for each Typst text."""
    return typst.compile("\n#pagebreak()\n".join(pages).encode(), ignore_system_fonts=True)


def make_docx(paragraph_xml):
    document = docx.Document()
    file = BytesIO()
    document.element.body.insert(0, parse_xml(f"<w:p {nsdecls('w')}>{paragraph_xml}</w:p>"))
    document.save(file)
    return file.getvalue()
