"""Measurement of an Excel workbook before it is loaded, to detect zip bombs.

The workbook reader allocates a grid that reaches the farthest non-empty cell. Such a cell can be disguised
with another namespace prefix, a quoted angle bracket, or an unusual part name. Every XML part is therefore
fully parsed, and the workbook may only refer to XML parts. Cells that only have formatting, which many
worksheets have down to their last row, are not counted.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass
from io import BytesIO
from typing import NoReturn
from xml.parsers import expat
from zipfile import ZipFile, ZipInfo

CELL_REFERENCE_PATTERN = re.compile(r"([A-Za-z]{1,4})(\d{1,9})")
#: The XML elements of a cell and of a shared string.
TEXT_ELEMENTS = ("c", "si")
WORKBOOK_RELATIONSHIPS_PATH = "xl/_rels/workbook.xml.rels"
#: The binary part into which Power Query may load its results. It is never read.
DATA_MODEL_PART = "model/item.data"
#: XML is parsed in chunks. After each one, the depth, the number of distinct names and the size of the
#: unfinished tag are checked.
XML_CHUNK_BYTES = 65_536
MAX_XML_DEPTH = 100
MAX_XML_NAMES = 5_000
MAX_TAG_BYTES = 1_000_000


@dataclass
class WorkbookExtent:
    """The size of a workbook: last row, last column, number of cells, and length of the longest text."""

    rows: int = 0
    columns: int = 0
    cells: int = 0
    max_text_length: int = 0

    def combined_with(self, other: WorkbookExtent) -> WorkbookExtent:
        return WorkbookExtent(
            max(self.rows, other.rows),
            max(self.columns, other.columns),
            self.cells + other.cells,
            max(self.max_text_length, other.max_text_length),
        )


def measure_workbook(archive: ZipFile) -> WorkbookExtent:
    """Return the combined extent of all the XML parts of an open zip archive.

    Raises:
        ValueError: A part is not well-formed UTF-8 XML, has a DOCTYPE or exceeds its declared size, or the
            workbook refers to a part that is not XML.
    """
    extent = WorkbookExtent()
    for entry in _xml_parts(archive):
        measure = _ExtentReader(must_be_xml=entry.filename.lower() == WORKBOOK_RELATIONSHIPS_PATH)
        measure.read(read_part(archive, entry))
        extent = extent.combined_with(measure.extent)
    return extent


def keep_only_xml_parts(content: bytes) -> BytesIO:
    """Return an in-memory copy of a workbook with only the parts that measure_workbook() measures.

    The reader guesses the format from the contents of the archive. Other parts could make it open an
    OpenDocument or binary workbook that was never measured.
    """
    file = BytesIO()
    with ZipFile(BytesIO(content)) as archive, ZipFile(file, "w") as copy:
        for entry in _xml_parts(archive):
            copy.writestr(entry.filename, read_part(archive, entry))
    file.seek(0)
    return file


def _xml_parts(archive: ZipFile) -> list[ZipInfo]:
    """Return the XML parts, except customXml/, which has no cell. Power Query writes there, in UTF-16."""
    return [
        entry
        for entry in archive.infolist()
        if entry.filename.lower().endswith((".xml", ".rels")) and not entry.filename.startswith("customXml/")
    ]


def read_part(archive: ZipFile, entry: ZipInfo) -> bytes:
    """Read one part. Reject it if it exceeds its declared size or has early null bytes, as UTF-16 does.

    The workbook reader only reads UTF-8.
    """
    with archive.open(entry) as part:
        xml = part.read(entry.file_size + 1)
    if len(xml) > entry.file_size or b"\x00" in xml[:1024]:
        raise ValueError("a part that is not what it says")
    return xml


def parse_xml_part(
    xml: bytes,
    start: Callable[[str, dict[str, str]], object],
    end: Callable[[str], object] | None = None,
    text: Callable[[str], object] | None = None,
) -> None:
    """Parse an XML part, calling start(name, attributes), end(name) and text(fragment).

    Names keep their prefix (see local_name). Namespaces are not expanded, because a very long one would be
    copied for each element.

    Raises:
        ValueError: The XML is not well-formed, or could exhaust the parser's memory: it has a DOCTYPE (entity
            expansion), a huge tag, too many levels or too many distinct names.
    """
    depth = 0
    names = set()

    def opens(name: str, attributes: dict[str, str]) -> None:
        nonlocal depth
        depth += 1
        names.add(name)
        names.update(attributes)
        start(name, attributes)

    def closes(name: str) -> None:
        nonlocal depth
        depth -= 1
        if end:
            end(name)

    parser = expat.ParserCreate(intern=None)
    parser.buffer_text = True
    parser.StartElementHandler = opens
    parser.EndElementHandler = closes
    parser.CharacterDataHandler = text
    parser.StartDoctypeDeclHandler = _refuse_doctype
    try:
        for offset in range(0, len(xml), XML_CHUNK_BYTES):
            parser.Parse(xml[offset : offset + XML_CHUNK_BYTES], False)
            if (
                depth > MAX_XML_DEPTH
                or len(names) > MAX_XML_NAMES
                or offset - parser.CurrentByteIndex > MAX_TAG_BYTES
            ):
                raise ValueError("beyond measure")
        parser.Parse(b"", True)
    except expat.ExpatError as error:
        raise ValueError("not well-formed") from error


def local_name(name: str) -> str:
    return name.rpartition(":")[2]


def _refuse_doctype(*declaration: object) -> NoReturn:
    raise ValueError("a document type")


class _ExtentReader:
    """The XML handlers that measure one part. Elements are matched by local name, whatever their prefix."""

    def __init__(self, must_be_xml: bool) -> None:
        self.extent = WorkbookExtent()
        self._must_be_xml = must_be_xml
        self._row = self._column = 0
        self._empty_cell = 0  # The row of the current cell until content is found in it, then 0.
        self._length = 0  # The text length of the outermost open cell or string.
        self._open = 0

    def read(self, xml: bytes) -> None:
        parse_xml_part(xml, self._start, self._end, self._text)

    def _start(self, name: str, attributes: dict[str, str]) -> None:
        local = local_name(name)
        if self._empty_cell:
            self._count_cell()
        if local in TEXT_ELEMENTS:
            if not self._open:
                self._length = 0
            self._open += 1
        if local == "c":
            self._cell(attributes.get("r"))
        elif local == "row":
            self._row = int(attributes.get("r", self._row + 1))
            self._column = 0
        elif local == "Relationship" and self._must_be_xml:
            self._refuse_other_than_xml(attributes.get("Target", ""))

    def _cell(self, reference: str | None) -> None:
        self._column += 1
        self._empty_cell = max(self._row, 1)
        if reference:
            match = CELL_REFERENCE_PATTERN.fullmatch(reference)
            if not match:
                raise ValueError("a cell that is nowhere")
            self._column = _column_number(match[1])
            self._empty_cell = max(self._row, int(match[2]))

    def _count_cell(self) -> None:
        self.extent.rows = max(self.extent.rows, self._empty_cell)
        self.extent.columns = max(self.extent.columns, self._column)
        self.extent.cells += 1
        self._empty_cell = 0

    def _end(self, name: str) -> None:
        if local_name(name) in TEXT_ELEMENTS:
            self._open -= 1
            self._empty_cell = 0
            self.extent.max_text_length = max(self.extent.max_text_length, self._length)

    def _text(self, text: str) -> None:
        self._length += len(text)

    def _refuse_other_than_xml(self, target: str) -> None:
        if not target.lower().endswith(".xml") and target != DATA_MODEL_PART:
            raise ValueError("a workbook of parts that are not XML")


def _column_number(letters: str) -> int:
    number = 0
    for letter in letters.upper():
        number = number * 26 + ord(letter) - 64
    return number
