"""The rendering of a BlockDocument as an editable Word file that uses only Word's built-in styles."""

from __future__ import annotations

from dataclasses import asdict
from io import BytesIO
from typing import TYPE_CHECKING

from django.conf import settings

from cms.documents.blocks import Block, BlockDocument
from cms.documents.pdf import to_template_value
from cms.mail import identity

if TYPE_CHECKING:
    from docx.document import Document

DOCX_CONTENT_TYPE = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
PARAGRAPH_STYLES = {
    "heading": "Heading 1",
    "subheading": "Heading 2",
    "text": "Normal",
    "quote": "Quote",
    "list": "List Number",
}


def render_docx(source: BlockDocument) -> bytes:
    """Render an A4 document in French, with the network's name in the header and page numbers."""
    data = to_template_value(asdict(source))  # Word refuses control characters.
    document = _create_document(data["title"], data["reference"])
    for block in (Block(**fields) for fields in data["blocks"]):
        if block.kind == "table":
            _add_table(document, block)
        elif block.kind == "signatures":
            _add_signatures(document, block)
        else:
            _add_paragraphs(document, block)
    file = BytesIO()
    document.save(file)
    return file.getvalue()


def _create_document(title: str, reference: str) -> Document:
    import docx
    from docx.oxml import OxmlElement
    from docx.oxml.ns import qn
    from docx.shared import Mm, Pt

    document, network = docx.Document(), identity.get_current_identity()
    document.core_properties.title = title
    document.core_properties.author = network.name
    document.core_properties.language = "fr-FR"
    document.styles["Normal"].font.size = Pt(11)
    document.styles["Title"].font.size = Pt(20)
    for language in document.styles.element.iter(qn("w:lang")):  # This selects the spelling checker.
        language.set(qn("w:val"), "fr-FR")
    (page,) = document.sections
    page.page_width, page.page_height = Mm(210), Mm(297)
    page.left_margin = page.right_margin = Mm(22)
    demo = "Démonstration : document fictif" if settings.DEMO else ""
    page.header.paragraphs[0].text = " – ".join(filter(None, [network.name, reference, demo]))
    footer = [*network.postal_address.splitlines(), network.legal_details, "Page "]
    page.footer.paragraphs[0].text = " · ".join(filter(None, to_template_value(footer)))
    page_number = OxmlElement("w:fldSimple")
    page_number.set(qn("w:instr"), "PAGE")
    page.footer.paragraphs[0]._p.append(page_number)
    document.add_heading(title, 0)
    return document


def _add_paragraphs(document: Document, block: Block) -> None:
    style, lead = PARAGRAPH_STYLES[block.kind], block.lead
    lines = [line.strip() for line in block.text.split("\n") if line.strip()]
    if block.kind == "quote" or not lines:  # The lead is then a paragraph of its own.
        lines.insert(0, "")
    for line in lines:
        paragraph = document.add_paragraph(style=style)
        if lead:
            paragraph.add_run(f"{lead} " if line else lead).bold = True
            lead = ""
        paragraph.add_run(line)


def _add_table(document: Document, block: Block) -> None:
    """Add a table whose header row is repeated on each page."""
    from docx.oxml import OxmlElement

    headings, *rows = block.rows
    table = document.add_table(rows=1, cols=len(headings), style="Table Grid")
    for cell, heading in zip(table.rows[0].cells, headings, strict=True):
        cell.paragraphs[0].add_run(str(heading)).bold = True
    table.rows[0]._tr.get_or_add_trPr().append(OxmlElement("w:tblHeader"))
    for row in rows:
        for cell, value in zip(table.add_row().cells, row, strict=True):
            cell.text = str(value)
    document.add_paragraph()


def _add_signatures(document: Document, block: Block) -> None:
    from docx.shared import Mm

    table = document.add_table(rows=1, cols=len(block.rows), style="Table Grid")
    table.rows[0].height = Mm(34)
    for cell, (role, name, note) in zip(table.rows[0].cells, block.rows, strict=True):
        cell.paragraphs[0].add_run(str(role)).bold = True
        cell.add_paragraph(str(name))
        cell.add_paragraph(str(note))
