"""Extraction of the text of PDF and Word files. The files are untrusted: call it in the bounded reader."""

import re
from io import BytesIO
from typing import Any
from zipfile import ZipFile

from cms.core.cleaners import normalize_text
from cms.core.errors import BusinessRuleError
from cms.core.symbol_fonts import SYMBOL_FONT_TO_UNICODE
from cms.core.words import normalize_word, tokenize_text
from cms.site.search.french_words import is_french_word

#: Separates the pages of a PDF. normalize_text() removes it from the text itself.
PAGE_BREAK = "\f"
#: Some 400 pages are searched.
MAX_TEXT_LENGTH = 1_000_000
#: A page with fewer characters is a picture, with at most a page number or a scanner's stamp.
MIN_PAGE_LENGTH = 30
SCANNED_MESSAGE = (
    "Ce document est surtout fait d’images, comme un document scanné : la recherche ne peut pas les lire. "
    "Si vous avez le fichier d’origine, exportez-le de nouveau."
)
STRICT_FORMAT_MESSAGE = (
    "Ce document est au format « Open XML Strict » : la recherche ne trouve que son titre. "
    "Dans Word, enregistrez-le comme « Document Word », puis remplacez-le."
)
#: The relationships of a Strict Open XML file are in this namespace (ISO/IEC 29500-1).
STRICT_NAMESPACE = b"purl.oclc.org/ooxml"
#: PDFium writes U+0002 for any hyphen that ends a line, be it that of « contre-indication ».
HYPHENATION_PATTERN = re.compile(r"\b(\w+)\x02(\w+)")
#: What follows a digit in a PDF and may be its exponent.
EXPONENT_PATTERN = re.compile(r"(?<=\d)(?:\r\n)?([-−–]?\d)")
#: The paragraphs of a Word file, and what their visible runs hold. Deleted text is not in `w:t`.
WORD_NODES_XPATH = (
    "//w:p | //w:r[not(parent::w:moveFrom or (w:rPr/w:vanish | w:rPr/w:strike | w:rPr/w:dstrike)"
    "[not(@w:val = '0' or @w:val = 'false')])]/*[self::w:t or self::w:tab or self::w:br or self::w:sym"
    " or self::w:noBreakHyphen or self::w:rPr[w:vertAlign/@w:val='superscript' or w:position/@w:val >= 4]]"
)
#: The texts that Word draws as other signs: « µg » in the Symbol font, and « ≥ » as an underlined « > ».
WORD_SIGNS: dict[str, dict[int, str]] = {
    "//w:r[w:rPr/w:rFonts/@w:ascii = 'Symbol']/w:t[text()]": SYMBOL_FONT_TO_UNICODE,
    "//w:r[w:rPr/w:u/@w:val != 'none']"
    "[not((preceding-sibling::w:r[1] | following-sibling::w:r[1])/w:rPr/w:u)]"
    "/w:t[string-length(normalize-space()) = 1]": {ord("<"): "≤", ord(">"): "≥", ord("+"): "±"},
}
#: What stands for a node without text, other than a space: 10⁹ must not become 109.
WORD_NODE_TEXTS = {"t": "", "noBreakHyphen": "-", "rPr": "^"}


def read_file(content: bytes, *, is_pdf: bool) -> dict[str, str]:
    """Return the `text` and `problem` of a DocumentText, or raise BusinessRuleError."""
    from pypdfium2 import PdfDocument

    try:
        if is_pdf:
            pages = join_hyphenated_words([_read_page(page.get_textpage()) for page in PdfDocument(content)])
        elif STRICT_NAMESPACE in ZipFile(BytesIO(content)).read("_rels/.rels"):
            return {"text": "", "problem": STRICT_FORMAT_MESSAGE}
        else:
            pages = [_read_word_file(content)]
    except Exception:  # noqa: BLE001  (each parser has its own errors)
        raise BusinessRuleError("Ce fichier est illisible.") from None
    text = PAGE_BREAK.join(" ".join(normalize_text(page).split()) for page in pages)[:MAX_TEXT_LENGTH]
    blank_pages = [page for page in pages if len(page) < MIN_PAGE_LENGTH]
    is_scanned = len(blank_pages) > len(pages) / 2
    return {"text": text, "problem": SCANNED_MESSAGE if is_scanned else ""}


def join_hyphenated_words(pages: list[str]) -> list[str]:
    """Join each word cut by a line break if the file or the dictionary has it, or else keep its hyphen."""
    known = set(tokenize_text(" ".join(pages)))

    def join(match: re.Match[str]) -> str:
        word = normalize_word(match[1] + match[2])
        is_word = word.isalpha() and (word in known or is_french_word(word))
        return ("" if is_word else "-").join(match.groups())

    return [HYPHENATION_PATTERN.sub(join, page) for page in pages]


def _read_page(page: Any) -> str:
    """Return the text of a PDFium text page, with « ^ » before a raised number: 10⁹ must not become 109."""

    def mark_exponent(match: re.Match[str]) -> str:
        # PDFium counts in UTF-16 units. A loose box has the height of the font, whatever the digit.
        start = len(match.string[: match.start()].encode("utf-16-le")) // 2
        _, bottom, _, top = page.get_charbox(start - 1, loose=True)
        rise = page.get_charbox(start + len(match[0]) - 1, loose=True)[1] - bottom
        return f"^{match[1]}" if 0.15 * (top - bottom) < rise < 0.8 * (top - bottom) else match[0]

    return EXPONENT_PATTERN.sub(mark_exponent, page.get_text_range().replace("\ufffe", "\x02"))


def _read_word_file(content: bytes) -> str:
    from docx import Document

    root = Document(BytesIO(content)).element
    for path, signs in WORD_SIGNS.items():
        for node in root.xpath(path):
            node.text = node.text.translate(signs)
    return "".join(map(_get_node_text, root.xpath(WORD_NODES_XPATH)))


def _get_node_text(node: Any) -> str:
    name = node.tag.rpartition("}")[2]
    if name == "sym":  # normalize_text() translates the Symbol font, whose « m » is « µ ».
        return chr(0xF000 | int(node.get(node.tag.replace("}sym", "}char")), 16))
    if name == "t" and node.text:
        return node.text
    return WORD_NODE_TEXTS.get(name, " ")
