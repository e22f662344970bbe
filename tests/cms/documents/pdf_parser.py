"""A minimal PDF parser, sufficient for the output of Typst, even after pypdf has made it a Factur-X."""

import re
import zlib
from dataclasses import dataclass

OBJECT = re.compile(rb"(\d+) 0 obj(.*?)endobj", re.DOTALL)
ESCAPES = {b"n": 10, b"r": 13, b"t": 9, b"b": 8, b"f": 12}
#: The content of a PDF string, in which balanced parentheses need no backslash.
INSIDE = rb"(?:\\.|[^\\()]|\((?:\\.|[^\\()]|\((?:\\.|[^\\()])*\))*\))*"
PIECE = re.compile(rb"/(f\d+) [\d.]+ Tf|\((" + INSIDE + rb")\)|(\bET\b)", re.DOTALL)
MAPPING = re.compile(rb"<([0-9A-F]{4})> <([0-9A-F]+)>")


@dataclass
class ParsedPdf:
    text: str
    title: str
    language: str
    pages: int
    tagged: bool

    @property
    def words(self):
        """The text with every run of whitespace, including non-breaking spaces, collapsed to one space."""
        return " ".join(self.text.split())


def parse_pdf(pdf):
    assert pdf.startswith(b"%PDF-")
    objects = {int(number): body for number, body in OBJECT.findall(pdf)}
    catalog = next(body for body in objects.values() if re.search(rb"/Type ?/Catalog", body))
    metadata = _stream(objects[int(re.search(rb"/Metadata (\d+)", catalog)[1])]).decode()
    pages = [body for body in objects.values() if re.search(rb"/Type ?/Page\b(?!s)", body)]
    title = re.search(r"<dc:title>.*?<rdf:li[^>]*>(.*?)</rdf:li>", metadata, re.DOTALL)
    return ParsedPdf(
        text="\n".join(_page(objects, page) for page in pages),
        title=title[1] if title else "",
        language=_bytes(re.search(rb"/Lang ?\((.+?)\)", catalog)[1]).decode(),
        pages=len(pages),
        tagged=b"/Marked true" in catalog and ("<pdfuaid:part>1<" in metadata or "factur-x.xml" in metadata),
    )


def _stream(body):
    header, content = body.split(b"stream", 1)
    content = content.lstrip(b"\r\n")[: int(re.search(rb"/Length (\d+)", header)[1])]
    return zlib.decompress(content) if b"FlateDecode" in header else content


def _page(objects, page):
    resources = objects[int(re.search(rb"/Resources (\d+)", page)[1])]
    fonts = {
        name: _parse_character_map(objects, int(number))
        for name, number in re.findall(rb"/(f\d+) (\d+) 0 R", resources)
    }
    font = {}
    text = []
    for name, string, end in PIECE.findall(_stream(objects[int(re.search(rb"/Contents (\d+)", page)[1])])):
        if name:
            font = fonts[name]
        elif end:
            text.append(" ")
        else:
            codes = _bytes(string)
            text += [font.get(codes[offset : offset + 2], "") for offset in range(0, len(codes), 2)]
    return "".join(text)


def _parse_character_map(objects, number):
    to_unicode = re.search(rb"/ToUnicode (\d+)", objects[number])
    mappings = MAPPING.findall(_stream(objects[int(to_unicode[1])]))
    return {_hex(code): _hex(characters).decode("utf-16-be") for code, characters in mappings}


def _hex(digits):
    return bytes.fromhex(digits.decode())


def _bytes(string):
    def unescape(match):
        escaped = match[1]
        if escaped.isdigit():
            return bytes([int(escaped, 8)])
        return bytes([ESCAPES[escaped]]) if escaped in ESCAPES else escaped

    return re.sub(rb"\\([0-7]{1,3}|.)", unescape, string, flags=re.DOTALL)
