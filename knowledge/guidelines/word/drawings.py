"""The drawings that hold text, such as flowcharts. Each becomes one draft mark, which quotes its boxes.

Word stores shapes in the order in which they were drawn: as paragraphs, a dose could follow the wrong drug.
`gather_drawings` puts the boxes between delimiters, mammoth reads their signs and exponents like any others,
then `quote_drawings` makes the mark.
"""

import re
from html import escape

from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from lxml.etree import _Element as Element

from cms.core.rich_text import html_to_text
from knowledge.guidelines.word.formats import find
from knowledge.guidelines.word.marks import make_mark, make_run

#: What is drawn, except pictures, charts and horizontal rules.
SHAPE_XPATH = (
    ".//w:pict[.//w:txbxContent//w:t or .//v:group or not(.//v:imagedata or .//@*[local-name() = 'hr'])]"
    " | .//w:drawing[.//w:txbxContent or not(.//c:chart or */a:graphic/*/pic:pic/*/a:blip/@r:embed)]"
)
#: A box that stands alone and has this many characters is a part of the text, not a label.
MIN_SIDEBAR_LENGTH = 200
#: Unicode reserves these characters for the internal use of programs.
BOX_START = "\ufdd0"
DRAWING_END = "\ufdd1"
DRAWING_PATTERN = re.compile(f"<p>{BOX_START}</p>(.*?)<p>{DRAWING_END}</p>")
LINE_END_PATTERN = re.compile(r"</(?:p|li|h\d)>|<br />|<ul>")


def gather_drawings(root: Element) -> None:
    """Move the text of each drawing after its first paragraph, and mark the shapes of those without text."""
    for shapes in _group_shapes(root):
        boxes = list(dict.fromkeys(box for shape in shapes for box in find(shape, ".//w:txbxContent")))
        anchor = find(shapes[0], "ancestor::w:p")[-1]
        if not any(find(box, ".//w:t[normalize-space()]") for box in boxes):
            for shape in shapes:
                shape.addnext(make_run(f" {make_mark('dessin non converti')} "))
            content = boxes
        elif len(shapes) == len(boxes) == 1 and _is_sidebar(boxes[0]):
            boxes[0].tag = qn("w:customXml")
            mark = make_mark("le passage qui suit était dans une zone de texte, vérifiez sa place")
            content = [_make_paragraph(mark), *boxes]
        else:
            content = []
            for box in boxes:
                content += [_make_paragraph(BOX_START), box]
            content.append(_make_paragraph(DRAWING_END))
        for element in reversed(content):
            anchor.addnext(element)


def _group_shapes(root: Element) -> list[list[Element]]:
    """Return the shapes of each drawing: those of one paragraph and of the blank ones that follow it."""
    drawings: dict[Element, list[Element]] = {}
    start = None
    for paragraph in find(root, "//w:p[not(ancestor::w:txbxContent)]"):
        has_text = find(paragraph, "boolean(.//w:t[normalize-space()][not(ancestor::w:txbxContent)])")
        if start is None or has_text or start.getparent() is not paragraph.getparent():
            start = paragraph
        if shapes := find(paragraph, SHAPE_XPATH):
            drawings.setdefault(start, []).extend(shapes)
    return list(drawings.values())


def _is_sidebar(box: Element) -> bool:
    text = "".join(find(box, ".//w:t/text()"))
    return len(text) >= MIN_SIDEBAR_LENGTH or find(box, "boolean(.//w:tbl)")


def _make_paragraph(text: str) -> Element:
    paragraph = OxmlElement("w:p")
    paragraph.append(make_run(text))
    return paragraph


def quote_drawings(html: str) -> str:
    """Replace each gathered drawing with its mark, followed by the pictures that its boxes held."""
    return DRAWING_PATTERN.sub(lambda drawing: _quote_drawing(drawing[1]), html)


def _quote_drawing(html: str) -> str:
    quotes = []
    for box in html.split(f"<p>{BOX_START}</p>"):
        lines = (html_to_text(line).strip() for line in LINE_END_PATTERN.split(box))
        if text := " ; ".join(filter(None, lines)):
            quotes.append(f"« {text} »")
    problem = "dessin non converti"
    if len(quotes) == 1:
        problem += f". Son texte : {quotes[0]}"
    elif quotes:
        problem += f". Ses textes, dans le désordre : {', '.join(quotes)}"
    pictures = "".join(re.findall("<img[^>]*>", html))
    return f"<p>{escape(make_mark(problem))}{pictures}</p>"
