"""The draft marks that stand for what cannot be converted. A page that holds one cannot be published."""

from html import escape

from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls
from lxml.etree import _Element as Element


def make_mark(problem: str) -> str:
    """Return the text of a mark. Brackets inside it become parentheses, since they would end it."""
    problem = problem.replace("[", "(").replace("]", ")")
    return f"[à compléter : {problem}]"


def make_run(text: str) -> Element:
    return parse_xml(f'<w:r {nsdecls("w")}><w:t xml:space="preserve">{escape(text)}</w:t></w:r>')
