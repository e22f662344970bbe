"""Editable Word documents that use only Word's built-in styles."""

from collections.abc import Iterable, Sequence
from io import BytesIO
from typing import TYPE_CHECKING

from django.conf import settings

from cms.mail import identity

if TYPE_CHECKING:
    from docx.text.paragraph import Paragraph

DOCX_CONTENT_TYPE = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"


class WordDocument:
    """A builder of A4 documents in French, with the network's name in the header and page numbers.

    Text must not contain control characters. `cms.documents.pdf.to_template_value()` removes them.
    """

    def __init__(self, title: str) -> None:
        from docx import Document
        from docx.shared import Mm, Pt

        self.document = Document()
        self.document.core_properties.title = title
        self.document.core_properties.author = identity.get_current_identity().name
        self.document.core_properties.language = "fr-FR"
        self.document.styles["Normal"].font.size = Pt(11)
        self._set_french_language()
        (page,) = self.document.sections
        page.page_width, page.page_height = Mm(210), Mm(297)
        page.left_margin = page.right_margin = Mm(22)
        demo = " – Démonstration : document fictif" if settings.DEMO else ""
        page.header.paragraphs[0].text = identity.get_current_identity().name + demo
        self._add_page_number(page.footer.paragraphs[0])
        self.document.add_heading(title, 0)

    def _set_french_language(self) -> None:
        """Make Word use its French spelling checker."""
        from docx.oxml.ns import qn

        for language in self.document.styles.element.iter(qn("w:lang")):
            language.set(qn("w:val"), "fr-FR")

    @staticmethod
    def _add_page_number(paragraph: "Paragraph") -> None:
        from docx.oxml import OxmlElement
        from docx.oxml.ns import qn

        paragraph.add_run("Page ")
        field = OxmlElement("w:fldSimple")
        field.set(qn("w:instr"), "PAGE")
        paragraph._p.append(field)

    def add_heading(self, text: str, level: int = 1) -> None:
        self.document.add_heading(text, level)

    def add_text(self, text: str, *, bold: str = "", style: str | None = None) -> None:
        """Add one paragraph for each line of text. `bold` is a bold prefix for the first one."""
        for line in [line.strip() for line in text.split("\n") if line.strip()] or [""]:
            paragraph = self.document.add_paragraph(style=style)
            if bold:
                paragraph.add_run(bold).bold = True
                bold = ""
            paragraph.add_run(line)

    def add_labelled_values(self, rows: Iterable[Sequence[str]]) -> None:
        """Add one line for each (label, value) pair, with the values aligned."""
        from docx.shared import Mm

        for label, value in rows:
            paragraph = self.document.add_paragraph(f"{label}\t{value}")
            paragraph.paragraph_format.tab_stops.add_tab_stop(Mm(50))
            paragraph.paragraph_format.space_after = 0

    def add_bullet(self, text: str, *, bold: str = "") -> None:
        self.add_text(text, bold=bold, style="List Bullet")

    def add_table(self, headings: Sequence[str], rows: Iterable[Sequence]) -> None:
        """Add a table whose header row is repeated on each page."""
        from docx.oxml import OxmlElement

        table = self.document.add_table(rows=1, cols=len(headings), style="Table Grid")
        for cell, heading in zip(table.rows[0].cells, headings, strict=True):
            cell.paragraphs[0].add_run(heading).bold = True
        table.rows[0]._tr.get_or_add_trPr().append(OxmlElement("w:tblHeader"))
        for row in rows:
            for cell, value in zip(table.add_row().cells, row, strict=True):
                cell.text = str(value)
        self.document.add_paragraph()

    def add_signatures(self, signers: Sequence[Sequence[str]]) -> None:
        """Add a row of signature boxes, one for each (role, name) pair."""
        from docx.shared import Mm

        table = self.document.add_table(rows=1, cols=len(signers), style="Table Grid")
        table.rows[0].height = Mm(34)
        for cell, (role, name) in zip(table.rows[0].cells, signers, strict=True):
            cell.paragraphs[0].add_run(role).bold = True
            cell.add_paragraph(name)
            cell.add_paragraph("Date et signature")

    def to_bytes(self) -> bytes:
        """Return the content of the .docx file."""
        file = BytesIO()
        self.document.save(file)
        return file.getvalue()
