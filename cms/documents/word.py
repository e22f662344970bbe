"""The rendering of a BlockDocument as an editable Word file that uses only Word's built-in styles."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict
from io import BytesIO
from typing import TYPE_CHECKING

from django.conf import settings

from cms.documents.blocks import Block, BlockDocument, render_png
from cms.documents.pdf import to_template_value
from cms.mail import identity

if TYPE_CHECKING:
    from docx.document import Document
    from docx.text.paragraph import Paragraph

DOCX_CONTENT_TYPE = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
PARAGRAPH_STYLES = {
    "heading": "Heading 1",
    "subheading": "Heading 2",
    "text": "Normal",
    "note": "Caption",
    "quote": "Quote",
    "list": "List Number",
}
#: The font attribute that each inline node of rich text turns on.
FONT_ATTRIBUTES = {"strong": "bold", "emph": "italic", "sup": "superscript", "sub": "subscript"}
LIST_STYLES = {"list": "List Bullet", "enum": "List Number"}


def render_docx(source: BlockDocument) -> bytes:
    """Render an A4 document in French, with the network's name in the header and page numbers."""
    data = to_template_value(asdict(source))  # Word refuses control characters.
    document = _create_document(data["title"], data["reference"])
    if source.cover:
        _add_cover(document, data["title"], data["cover"]["note"], source.cover.logo)
    else:
        document.add_heading(data["title"], 0)
    with identity.cache_identity():
        for block in (Block(**fields) for fields in data["blocks"]):
            BLOCK_WRITERS.get(block.kind, _add_paragraphs)(document, block)
    file = BytesIO()
    document.save(file)
    return file.getvalue()


def _create_document(title: str, reference: str) -> Document:
    import docx
    from docx.oxml import OxmlElement
    from docx.oxml.ns import qn
    from docx.shared import Mm, Pt, RGBColor

    document, network = docx.Document(), identity.get_current_identity()
    document.core_properties.title = title
    document.core_properties.author = network.name
    document.core_properties.language = "fr-FR"
    document.styles["Normal"].font.size = Pt(11)
    document.styles["Title"].font.size = Pt(20)
    for style in ("Title", "Heading 1", "Heading 2", "Caption"):
        document.styles[style].font.color.rgb = RGBColor.from_string(network.colour.lstrip("#").upper())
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


def _add_cover(document: Document, title: str, note: str, logo: bytes) -> None:
    from docx.shared import Mm, Pt

    if logo.startswith(b"\x89PNG"):
        document.add_picture(BytesIO(logo), height=Mm(24))._inline.docPr.set("descr", "Logo")
    heading = document.add_heading(title, 0)
    heading.paragraph_format.space_before, heading.runs[0].font.size = Mm(60), Pt(36)
    document.add_paragraph(identity.get_current_identity().name, "Subtitle")
    document.add_paragraph(note)
    document.add_page_break()


def _add_rich_text(
    document: Document,
    parts: Sequence[str | dict],
    paragraph: Paragraph | None = None,
    attributes: tuple[str, ...] = (),
) -> None:
    """Add the nodes of html_to_parts(). Inline ones continue `paragraph`, with these font attributes."""
    for part in parts:
        if isinstance(part, str):
            font = (paragraph or document.add_paragraph()).add_run(part).font
            for name in attributes:
                setattr(font, name, True)
        elif (tag := part["tag"]) in FONT_ATTRIBUTES:
            _add_rich_text(document, part["children"], paragraph, (*attributes, FONT_ATTRIBUTES[tag]))
        elif tag == "break":
            _add_rich_text(document, ["\n"], paragraph)
        elif tag in LIST_STYLES:
            for item in part["children"]:
                _add_rich_text(document, item, document.add_paragraph(style=LIST_STYLES[tag]))
        else:
            style = f"Heading {part['level'] - 1}" if tag == "heading" else None
            _add_rich_text(document, part["children"], paragraph or document.add_paragraph(style=style))


def _add_named_items(document: Document, block: Block) -> None:
    for name, details in block.rows:
        paragraph = document.add_paragraph(style="List Bullet")
        paragraph.add_run(str(name)).bold = True
        paragraph.add_run(f" – {details}" if details else "")


def _add_key_figures(document: Document, block: Block) -> None:
    """Add the figures in a table without borders, two to a row."""
    from docx.shared import Pt

    table = document.add_table(rows=(len(block.rows) + 1) // 2, cols=2)
    for index, (value, label, note) in enumerate(block.rows):
        cell = table.cell(*divmod(index, 2))
        font = cell.paragraphs[0].add_run(str(value)).font
        font.bold, font.size = True, Pt(20)
        cell.paragraphs[0].add_run(f"\n{label}")
        cell.add_paragraph(str(note), "Caption")


def _add_drawing(document: Document, block: Block) -> None:
    """Add a chart or a map as a picture, whose alternative text gives its figures."""
    from docx.shared import Mm

    document.add_heading(block.text, 2)
    picture = document.add_picture(BytesIO(render_png(block)), width=Mm(166))
    picture._inline.docPr.set("descr", " ; ".join(f"{label} : {value}" for label, value in block.rows))


BLOCK_WRITERS = {
    "table": _add_table,
    "signatures": _add_signatures,
    "rich_text": lambda document, block: _add_rich_text(document, block.parts),
    "named_items": _add_named_items,
    "key_figures": _add_key_figures,
    "bars": _add_drawing,
    "map": _add_drawing,
    "page_break": lambda document, block: document.add_page_break(),
}
