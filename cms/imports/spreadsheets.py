"""Generation of the downloadable files: the template, the export, and the rejected rows."""

import io
from collections.abc import Iterable, Sequence

from cms.documents.exports import CSV_CONTENT_TYPE, XLSX_CONTENT_TYPE, write_csv, write_xlsx
from cms.imports.columns import CLEAR_FIELD_MARKER, Column
from cms.imports.file_validation import MAX_EXTRA_CELLS
from cms.imports.formats import ERROR, QUESTION, ImportFormat
from cms.imports.models import ImportBatch, ImportRow

CONTENT_TYPES = {"csv": CSV_CONTENT_TYPE, "xlsx": XLSX_CONTENT_TYPE}
REASON_HEADING = "motif"
#: The name of the worksheet of a template file that explains how to fill it in.
HELP_SHEET_NAME = "Aide"
#: Limits for the file of rejected rows, which is written during the request. They amount to about three
#: seconds.
MAX_REJECTED_CELLS = 300_000
MAX_REJECTED_TEXT_LENGTH = 5_000_000


def write_spreadsheet(kind: str, headings: Sequence[str], rows: Iterable[Sequence]) -> bytes:
    """Return a "csv" or "xlsx" file, with formulas escaped."""
    write = write_csv if kind == "csv" else write_xlsx
    return write(headings, rows)


def build_template_file(import_format: ImportFormat, kind: str) -> bytes:
    """Return a file with the headings of a format and an example row. A workbook also has a help sheet."""
    columns = import_format.get_listed_columns()
    content = write_spreadsheet(
        kind, [column.column_name for column in columns], [[column.example for column in columns]]
    )
    return add_help_worksheet(content, import_format, columns) if kind == "xlsx" else content


def add_help_worksheet(content: bytes, import_format: ImportFormat, columns: list[Column]) -> bytes:
    from openpyxl import load_workbook
    from openpyxl.styles import Alignment, Font

    workbook = load_workbook(io.BytesIO(content))
    first = workbook.worksheets[0]
    first.title = "À remplir"
    for cells in first.columns:
        first.column_dimensions[cells[0].column_letter].width = max(14, len(str(cells[0].value)) + 3)
    worksheet = workbook.create_sheet(HELP_SHEET_NAME)
    worksheet.append(["Colonne", "Obligatoire", "Contenu attendu"])
    for column in columns:
        worksheet.append([column.column_name, "oui" if column.required else "", column.help])
    worksheet.append([])
    worksheet.append(["Une cellule vide ne change rien à la fiche."])
    worksheet.append([f"Pour vider un champ, écrivez {CLEAR_FIELD_MARKER} dans la cellule."])
    worksheet.append(["Effacez la ligne d’exemple. Si elle n’est pas modifiée, elle n’est pas importée."])
    for name, width in (("A", 28), ("B", 13), ("C", 80)):
        worksheet.column_dimensions[name].width = width
    for cell in worksheet[1]:
        cell.font = Font(bold=True)
    for row in worksheet.iter_rows(min_row=2):
        for cell in row:
            if isinstance(cell.value, str):
                cell.data_type = "s"
            cell.alignment = Alignment(vertical="top", wrap_text=cell.column == 3)
    output = io.BytesIO()
    workbook.save(output)
    return output.getvalue()


def build_rejected_rows_file(batch: ImportBatch, kind: str) -> bytes:
    """Return a file of the rows with an error or a question, plus the reason, to correct and upload again.

    Beyond MAX_REJECTED_CELLS or MAX_REJECTED_TEXT_LENGTH, the file is cut short and its last line gives the
    number of omitted rows.
    """
    extra = []
    rows = []
    refused = batch.rows.filter(state__in=ImportRow.BLOCKED_STATES)
    max_rows = MAX_REJECTED_CELLS // (len(batch.headings) + MAX_EXTRA_CELLS)
    length = 0
    for row in refused[:max_rows].iterator(chunk_size=100):
        length += sum(map(len, map(str, row.raw.values())))
        if length > MAX_REJECTED_TEXT_LENGTH:
            break
        extra += [heading for heading in row.raw if heading not in batch.headings and heading not in extra]
        rows.append(row)
    headings = [*batch.headings, *extra]
    lines = []
    for row in rows:
        cells = [row.raw.get(heading, "") for heading in headings]
        lines.append([*cells, format_rejection_reasons(row)])
    if omitted := refused.count() - len(rows):
        empty_cells = [""] * len(headings)
        lines.append([*empty_cells, f"Et {omitted} autres : corrigez votre propre fichier."])
    return write_spreadsheet(kind, [*headings, REASON_HEADING], lines)


def format_rejection_reasons(row: ImportRow) -> str:
    """Join the errors and questions of a row into one cell."""
    texts = []
    for message in row.messages:
        if message["level"] in (ERROR, QUESTION):
            texts.append(f"{message['column']} : {message['text']}" if message["column"] else message["text"])
    return " / ".join(texts)
