"""The service that applies a user's answers to the questions of a preview.

A typical question is which organisation the cell « CH Paimpol » refers to.
"""

from collections.abc import Mapping

from django.db import transaction

from cms.core.errors import BusinessRuleError
from cms.imports.analysis import get_raw_cells, reanalyse
from cms.imports.columns import match_headings
from cms.imports.formats import get_format
from cms.imports.models import ImportBatch, ImportRow
from cms.imports.stored_answers import store_answer
from cms.imports.uploads import add_filled_headings, lock_batch_in_preview


@transaction.atomic
def answer_row_questions(*, batch: ImportBatch, answers: Mapping[tuple[int, int], str]) -> int:
    """Write the answers into their cells, store them for later files, and return the number of rows answered.

    All the rows that have an error or a question are then analysed again.

    Args:
        answers: (line number, index of the message) → the chosen cell text.

    Raises:
        BusinessRuleError: An answer is not one of the choices, or the import is no longer in preview.
    """
    batch = lock_batch_in_preview(batch)
    columns = match_headings(batch.headings, get_format(batch.format).columns()).matched
    filled: dict[int, dict[str, str]] = {}
    for row in batch.rows.filter(line__in={line for line, _ in answers}):
        for index, message in enumerate(row.messages):
            cell = answers.get((row.line, index))
            if not cell:
                continue
            if cell not in [offered for offered, _ in message.get("choices", ())]:
                raise BusinessRuleError("Cette réponse n’est plus proposée : la ligne a changé entre-temps.")
            heading = columns.get(message["column"], message["column"])
            filled.setdefault(row.line, row.raw)[heading] = cell
            store_answer(message["remember"], cell)
    add_filled_headings(batch, filled.values())
    rejected_lines = batch.rows.filter(state__in=ImportRow.BLOCKED_STATES).values_list("line", flat=True)
    reanalyse(batch, get_raw_cells(batch, list(rejected_lines)) | filled)
    return len(filled)
