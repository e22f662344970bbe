"""The rendering of a BlockDocument as an editable Word file that uses only Word's built-in styles.

The look of those styles, the tables and the cover are WordprocessingML, in templates/cms/documents/word/.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import asdict
from io import BytesIO
from typing import TYPE_CHECKING, cast

from django.conf import settings
from django.template.loader import render_to_string

from cms.documents.blocks import Block, BlockDocument, render_png
from cms.documents.pdf import compile_png, to_template_value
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
#: The width of the text, in twentieths of a point.
TEXT_WIDTH = 9411
#: The characters that a table shares between its columns. None is widened beyond its share, which leaves room
#: for numbers, since they cannot wrap.
TABLE_CHARACTERS = 140
#: A table of up to this many rows, with its header, stays on one page.
MAX_UNBROKEN_ROWS = 11
#: A cell that is aligned to the right: a number with its unit, or what stands for one.
NUMBER_PATTERN = re.compile(
    r"[−+]?\d[\d\s,]*(%|€|jours?|points?|sur\s\d+)?\*?|–?|masqué|stable|rupture de série"
)


def render_docx(source: BlockDocument) -> bytes:
    """Render an A4 document in French, with the network's name in the header and page numbers."""
    data = to_template_value(asdict(source))  # Word refuses control characters.
    document = _create_document(data["title"], data["reference"], is_long=bool(source.cover))
    with identity.cache_identity():
        for fields in data["blocks"]:
            block = Block(**fields)
            add_block = BLOCK_WRITERS.get(block.kind, _add_paragraphs)
            add_block(document, block)
        if source.cover:
            _add_cover(document, data["title"], **data["cover"])
    file = BytesIO()
    document.save(file)
    return file.getvalue()


def _render_xml(name: str, **context: object) -> list:
    """Return the children of the root element of a template of templates/cms/documents/word/."""
    from docx.oxml import parse_xml

    network = identity.get_current_identity()
    context |= {"network": to_template_value(network.name), "colour": network.colour.lstrip("#")}
    return list(parse_xml(render_to_string(f"cms/documents/word/{name}.xml", context).strip()))


def _add_xml(document: Document, name: str, **context: object) -> None:
    document.element.body[-1:-1] = _render_xml(name, **context)  # The last child describes the page.


def _create_document(title: str, reference: str, is_long: bool) -> Document:
    import docx
    from docx.oxml.ns import qn
    from docx.shared import Mm

    document = docx.Document()
    network = identity.get_current_identity()
    document.core_properties.title = title
    document.core_properties.author = network.name
    document.core_properties.language = "fr-FR"
    styles = [*document.styles.element, *_render_xml("styles", is_long=is_long)]
    styles_by_id = {style.get(qn("w:styleId"), style.tag): style for style in styles}
    document.styles.element[:] = list(styles_by_id.values())
    for language in document.styles.element.iter(qn("w:lang")):  # This selects the spelling checker.
        language.set(qn("w:val"), "fr-FR")
    (page,) = document.sections
    page.page_width = Mm(210)
    page.page_height = Mm(297)
    page.left_margin = page.right_margin = Mm(22)
    page.different_first_page_header_footer = is_long
    demo = "Démonstration : document fictif" if settings.DEMO else ""
    page.header.paragraphs[0].text = " – ".join(filter(None, [network.name, reference, demo]))
    footer = [*network.postal_address.splitlines(), network.legal_details, "Page "]
    page.footer.paragraphs[0].text = " · ".join(filter(None, to_template_value(footer)))
    page.footer.paragraphs[0]._p.extend(_render_xml("page_number"))
    if not is_long:
        document.add_heading(title, 0)
    return document


def _add_paragraphs(document: Document, block: Block) -> None:
    style = PARAGRAPH_STYLES[block.kind]
    lead = block.lead
    lines = [line.strip() for line in block.text.split("\n") if line.strip()]
    if block.kind == "quote" or not lines:  # The lead is then a paragraph of its own.
        lines.insert(0, "")
    for line in lines:
        paragraph = document.add_paragraph(style=style)
        if lead:
            paragraph.add_run(f"{lead} " if line else lead).bold = True
            lead = ""
        paragraph.add_run(line)


def _measure_column(column: Sequence[list[str]]) -> int:
    """Return the length of the longest word of a column's heading, or of the longest line of its cells."""
    heading, *cells = column
    texts = heading[0].split()
    for lines in cells:
        texts += lines
    return max(map(len, texts))


def _add_table(document: Document, block: Block) -> None:
    """Add a table whose header is repeated on each page, with columns as wide as their text needs."""
    rows = [[str(cell).split("\n") for cell in row] for row in block.rows]
    columns = list(zip(*rows, strict=True))
    lengths = [6 + min(TABLE_CHARACTERS // len(columns), _measure_column(column)) for column in columns]
    layout = [
        {
            "width": str(TEXT_WIDTH * length // sum(lengths)),
            "is_numeric": all(NUMBER_PATTERN.fullmatch(cell[0]) for cell in column[1:]),
        }
        for length, column in zip(lengths, columns, strict=True)
    ]
    cells = [list(zip(row, layout, strict=True)) for row in rows]
    kept_row_count = len(rows) - 1 if 1 < len(rows) <= MAX_UNBROKEN_ROWS else 1
    _add_xml(document, "table", columns=layout, rows=cells, kept_row_count=kept_row_count)


def _add_cover(
    document: Document,
    title: str,
    note: str,
    logo: list[int],
    footnote: str,
    logo_has_name: bool,
    **_: object,
) -> None:
    """Put the cover and the contents before the text. The word processor computes the page numbers."""
    from docx.shared import Mm

    headings = [paragraph for paragraph in document.paragraphs if paragraph._p.style == "Heading1"]
    for number, heading in enumerate(headings):
        heading._p.extend(_render_xml("bookmark", number=str(number)))
    document.sections[0].footer.paragraphs[0].insert_paragraph_before(footnote, "Footer")
    png = compile_png("cms/documents/logo.typ", {"logo": logo})
    description = to_template_value(identity.get_current_identity().name) if logo_has_name else "Logo"
    document.add_picture(BytesIO(png), height=Mm(22))._inline.docPr.set("descr", description)
    titles = [heading.text for heading in headings]
    cover = _render_xml("cover", title=title, note=note, headings=titles, logo_has_name=logo_has_name)
    document.element.body[:0] = [document.paragraphs[-1]._p, *cover]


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


def _add_picture(document: Document, file: bytes, width_mm: int, description: str) -> None:
    from docx.shared import Mm

    document.add_picture(BytesIO(file), width=Mm(width_mm))._inline.docPr.set("descr", description)


def _add_drawing(document: Document, block: Block) -> None:
    """Add a chart or a map as a picture, whose alternative text gives its figures."""
    description = " ; ".join(f"{label} : {value}" for label, value in block.rows)
    _add_picture(document, render_png(block), width_mm=166, description=description)


def _add_photograph(document: Document, block: Block) -> None:
    from docx.enum.text import WD_ALIGN_PARAGRAPH

    picture = cast(dict, block.parts[0])
    _add_picture(document, bytes(picture["file"]), picture["width"], block.text)
    document.paragraphs[-1].paragraph_format.keep_with_next = True  # Its caption follows.
    document.paragraphs[-1].alignment = WD_ALIGN_PARAGRAPH.CENTER


BLOCK_WRITERS = {
    "table": _add_table,
    "facts": lambda document, block: _add_xml(document, "facts", rows=block.rows),
    "signatures": lambda document, block: _add_xml(document, "signatures", boxes=block.rows),
    "key_figures": lambda document, block: _add_xml(document, "key_figures", figures=block.rows),
    "rich_text": lambda document, block: _add_rich_text(document, block.parts),
    "named_items": lambda document, block: _add_xml(document, "named_items", rows=block.rows),
    "bars": _add_drawing,
    "map": _add_drawing,
    "curves": _add_drawing,
    "picture": _add_photograph,
    "page_break": lambda document, block: document.add_page_break(),
}
