"""XLSX inspection for the patient-data filter: every part, worksheet and text, visible or not."""

import re
from io import BytesIO
from zipfile import ZipFile

from cms.imports.workbook_size import keep_only_xml_parts, local_name, parse_xml_part
from observatory.uploads.rules.rejections import FileRejectedError, RejectionRule

#: The ZIP entries of a plain workbook. Any other entry could contain patient data.
ALLOWED_PARTS_PATTERN = re.compile(
    r".*/|\[content_types\]\.xml|(?:.*/)?_rels/[^/]*\.rels|(?:docprops|docmetadata|customxml)/[^/]+\.xml"
    r"|xl/(?:workbook|styles|sharedstrings|calcchain|metadata)\.xml|xl/printersettings/[^/]+\.bin"
    r"|xl/(?:worksheets|theme|tables|persons|featurepropertybag)/[^/]+\.xml"
)
#: XML elements with user-typed text that is outside the cells, or left over from a deleted cell.
TEXT_ELEMENTS_PATTERN = re.compile(
    r"si|title|subject|description|keywords|(?:odd|even|first)(?:Header|Footer)"
)
#: XML elements in which user-typed text appears between quotes.
FORMULA_ELEMENTS_PATTERN = re.compile(r"f|formula\d?|definedName")
#: XML attributes with user-typed text: a defined name, a cell's help text, filter values, link labels.
USER_TEXT_ATTRIBUTES = {
    "definedName": ["name"],
    "dataValidation": ["prompt", "promptTitle", "error"],
    "filter": ["val"],
    "hyperlink": ["display", "tooltip"],
}
#: The formatting codes of a print header, such as its font and page number.
PRINT_CODES_PATTERN = re.compile(r'&"[^"]*"|&K\w{6}|&\d+|&[A-Z]')
MAX_WORKSHEETS, MAX_CELLS = 40, 1_000_000


def read_worksheets(content: bytes) -> list[tuple[str, list[list]]]:
    """Return the (name, rows) of each worksheet of a workbook that `check_file` has accepted.

    Raises:
        FileRejectedError: It has an unexpected part, a hidden worksheet with data, or too many worksheets or
            cells.
    """
    from python_calamine import CalamineWorkbook, SheetVisibleEnum

    with ZipFile(BytesIO(content)) as archive:
        for name in map(str.lower, archive.namelist()):
            if not ALLOWED_PARTS_PATTERN.fullmatch(name):
                raise FileRejectedError(
                    RejectionRule.PIVOT_CACHE
                    if any("pivot" in item for item in archive.namelist())
                    else RejectionRule.EXTRA_PART
                )
    workbook, cell_count, worksheets = CalamineWorkbook.from_filelike(keep_only_xml_parts(content)), 0, []
    for index, metadata in enumerate(workbook.sheets_metadata):
        sheet = workbook.get_sheet_by_index(index)
        cell_count += (sheet.total_height + 1) * (sheet.total_width + 1)
        if index >= MAX_WORKSHEETS or cell_count > MAX_CELLS:
            raise FileRejectedError(RejectionRule.UNREADABLE, "trop de feuilles ou de cellules")
        rows = [
            [int(item) if isinstance(item, bool) else item for item in row]
            for row in sheet.to_python(skip_empty_area=False)
        ]
        if metadata.visible != SheetVisibleEnum.Visible and any(cell != "" for row in rows for cell in row):
            raise FileRejectedError(RejectionRule.HIDDEN_SHEET)
        worksheets.append((metadata.name, rows))
    _reject_unlisted_worksheets(content, len(worksheets))
    return worksheets


def _reject_unlisted_worksheets(content: bytes, listed: int) -> None:
    with ZipFile(BytesIO(content)) as archive:
        parts = [
            name for name in archive.namelist() if re.fullmatch(r"xl/worksheets/[^/]+\.xml", name.lower())
        ]
    if len(parts) > listed:
        raise FileRejectedError(RejectionRule.HIDDEN_SHEET)


def extract_non_cell_texts(content: bytes) -> set[str]:
    """Return the texts that may be outside any cell: shared strings, headers, formulas and properties."""
    collector = _TextCollector()
    with ZipFile(BytesIO(content)) as archive:
        for name in archive.namelist():
            if re.match(
                r"xl/(?:worksheets/[^/]+|workbook|sharedstrings)\.xml|docprops/core\.xml", name.lower()
            ):
                parse_xml_part(archive.read(name), collector.start, collector.end, collector.text)
    return collector.found


class _TextCollector:
    """XML parser callbacks that collect user-typed text in `found`."""

    def __init__(self):
        self.found, self.pieces = set(), None

    def start(self, name, attributes):
        local = local_name(name)
        if local in USER_TEXT_ATTRIBUTES:
            typed = (attributes.get(attribute, "") for attribute in USER_TEXT_ATTRIBUTES[local])
            self.found.update(text for text in typed if not text.startswith("_xlnm"))
        if TEXT_ELEMENTS_PATTERN.fullmatch(local) or FORMULA_ELEMENTS_PATTERN.fullmatch(local):
            self.pieces = []

    def text(self, text):
        if self.pieces is not None:
            self.pieces.append(text)

    def end(self, name):
        if self.pieces is None:
            return
        local, text = local_name(name), "".join(self.pieces[:1000])
        if FORMULA_ELEMENTS_PATTERN.fullmatch(local):
            self.found.update(text.split('"')[1::2])
        elif TEXT_ELEMENTS_PATTERN.fullmatch(local):
            self.found.add(text if local == "si" else PRINT_CODES_PATTERN.sub(" ", text))
        else:
            return
        self.pieces = None
