"""The base classes of import formats, and their registry.

Each app's `import_formats.py` is discovered automatically and registers its formats:

    register(FacilitiesFormat())
"""

from __future__ import annotations

import re
import time
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, field
from functools import cache
from typing import TYPE_CHECKING

from django.db.models import Model, QuerySet
from django.utils.module_loading import autodiscover_modules

from cms.core.errors import BusinessRuleError
from cms.imports.cell_texts import GARBLED_CHARACTERS_PATTERN
from cms.imports.columns import (
    CLEAR_FIELD_MARKER,
    SKIP_CELL_MARKER,
    Column,
    ColumnMapping,
    FileLabels,
    match_headings,
    normalise_label,
)
from cms.imports.forms import ImportUploadForm
from cms.imports.models import ImportBatch, ImportEffect, ImportRow
from cms.imports.stored_answers import get_answers_by_prefix
from cms.imports.widgets import AmbiguousCellError

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User
    from import_export.resources import Resource

    from cms.core.models import AuditEntry
    from cms.imports.audit_entries import ImportAuditBuilder
    from cms.imports.reading import FileLine


ERROR = "error"
QUESTION = "question"
WARNING = "warning"
INFO = "info"
#: Prefix of a row key that is only a name. Two lines that share such a key may be different records.
NAMESAKE_KEY_PREFIX = "namesake"
#: A long number that a spreadsheet displayed, then saved to CSV, in scientific notation: « 3,11E+08 ».
SCIENTIFIC_NOTATION_PATTERN = re.compile(r"\d(?:[.,]\d+)?E\+\d\d")
#: CPU time allowed for cleaning one line, and the total by which slow lines may exceed it.
MAX_SECONDS_PER_LINE = 0.03
MAX_OVERRUN_SECONDS = 5
#: The formats in order of use. The others come last. A list offers the first format of its model.
FORMAT_ORDER = (
    "memberships", "people", "organisations", "contacts", "registrations", "boards", "services", "trials",
    "facilities", "finess-plus", "finess-activites",
)  # fmt: skip
REMOVED_FORMAT_MESSAGE = (
    "Ce type d’import n’existe plus dans Maillage : cet import ne peut être ni repris ni annulé. "
    "Les données déjà importées sont conservées."
)


@dataclass
class LineResult:
    """The result of analysing one line, before it is stored as an ImportRow.

    Attributes:
        values: The cleaned values, as JSON values.
        changes: Field name → [current value, new value]. Used by the preview and when writing.
        keys: Identifiers of the record that the line describes. Lines that share a key are compared.
        is_included: False if the user must select the line by hand for it to be imported.
    """

    title: str = ""
    state: str = ImportRow.State.REFUSED
    values: dict = field(default_factory=dict)
    changes: dict = field(default_factory=dict)
    keys: list = field(default_factory=list)
    messages: list = field(default_factory=list)
    object_id: int | None = None
    is_included: bool = True

    def add_message(self, level: str, text: str, column: str = "", value: str = "") -> None:
        """Add a message of level ERROR, QUESTION, WARNING or INFO, optionally about a column and its cell."""
        self.messages.append({"level": level, "column": column, "value": value[:200], "text": text})

    def add_error(self, text: str, column: str = "", value: str = "") -> None:
        """Add an error, which rejects the line.

        Only the first error of a column is kept, so an invalid cell is not also reported as missing.
        """
        if not (column and self.has_error_in((column,))):
            self.add_message(ERROR, text, column, value)

    def add_warning(self, text: str, column: str = "", value: str = "") -> None:
        """Add a warning that calls for action. Use the INFO level for mere information."""
        self.add_message(WARNING, text, column, value)

    def add_question(
        self,
        text: str,
        column: str,
        choices: Sequence[tuple[str, str]],
        *,
        value: str,
        remember: str = "",
        is_likely: bool = True,
        is_shared: bool = False,
        level: str = QUESTION,
    ) -> None:
        """Ask the user to choose the value of a cell. The line is not imported until they answer.

        Args:
            choices: (cell text, label) pairs, best match first.
            remember: The key under which the answer is stored for later files. Empty if it is not stored.
            is_likely: Whether the first choice is suggested.
            is_shared: Whether the preview asks it once for all the rows that have the same text.
            level: INFO if the question was answered before, in which case the line is not held back.
        """
        self.add_message(level, text, column, value)
        self.messages[-1] |= {
            "choices": choices,
            "remember": remember,
            "likely": is_likely,
            "shared": is_shared,
        }

    @property
    def is_rejected(self) -> bool:
        """Whether an error or an unanswered question prevents the line from being imported."""
        return any(message["level"] in (ERROR, QUESTION) for message in self.messages)

    @property
    def needs_answer(self) -> bool:
        """Whether the line has an unanswered question but no error."""
        return self.is_rejected and all(message["level"] != ERROR for message in self.messages)

    def has_error_in(self, columns: Collection[str]) -> bool:
        """Return whether any of these columns already has an error or an unanswered question."""
        return any(
            message["column"] in columns for message in self.messages if message["level"] in (ERROR, QUESTION)
        )

    @property
    def has_warning(self) -> bool:
        return any(message["level"] == WARNING for message in self.messages)


@dataclass(frozen=True)
class FileWarning:
    """A warning about a whole file, and the label of the checkbox with which the user accepts it."""

    text: str
    answer: str


@dataclass(frozen=True)
class WrittenRows:
    """The unsaved effects of written rows, one for each, and their unsaved audit entries."""

    effects: list[ImportEffect]
    entries: list[AuditEntry]


class ImportFormat:
    """The base class for one type of importable file. Subclasses define what its lines mean.

    Attributes:
        model: The model that is written. Importing requires its add and change permissions.
        is_exportable: Whether export_rows() is implemented, to export the records in the same columns.
        is_streamed: Whether the file has its own structure and may be very large (see
            streams.StreamedFormat).
        is_file_kept: Whether the file of the latest import, which must be public data, stays for later use.
        upload_form_class: The form of the upload page. Its options() are stored on the ImportBatch.
        can_export_as_of_date: Whether export_rows(day) can return the records as they were on a given day.
        describe_conflict: An optional method that receives the values of a line, the values of an earlier
            line with the same key, and the number of that line. It returns the start of an error message («
            Même poste qu’à la ligne 3 »), or "" if both can be imported. Without it, lines that share a key
            always conflict.
        compare_namesakes: An optional method that receives the LineResult of a line, the values of an earlier
            line, and its number. It asks whether they are the same record when only their names match.
        out_of_scope_label: The French description of the rows that get_out_of_scope_rows() returns,
            such as « hors de votre région ».
        undo_note: A French sentence about what undoing an import does not revert.
        singular_noun, plural_noun: The French singular and plural nouns for a record (« 3 organisations »).
        is_noun_feminine: Whether that noun is feminine.
    """

    name = ""
    label = ""
    description = ""
    icon = "download"
    model: type[Model]
    resource_class: type[Resource]
    is_exportable = False
    is_streamed = False
    is_file_kept = False
    upload_form_class = ImportUploadForm
    can_export_as_of_date = False
    describe_conflict: Callable[[dict, dict, int], str] | None = None
    compare_namesakes: Callable[[LineResult, dict, int], None] | None = None
    out_of_scope_label = ""
    undo_note = ""
    singular_noun = "fiche"
    plural_noun = "fiches"
    is_noun_feminine = True

    def can_import(self, user: User) -> bool:
        options = self.model._meta
        return user.is_active and user.has_perms(
            f"{options.app_label}.{action}_{options.model_name}" for action in ("add", "change")
        )

    def columns(self) -> list[Column]:
        """Return the columns of the format, in order."""
        resource = self.resource_class()
        return [resource.fields[name] for name in resource.get_import_order()]

    def get_listed_columns(self) -> list[Column]:
        """Return the columns that the upload page and the template file offer, in order."""
        return [column for column in self.columns() if column.is_listed]

    def is_always_read(self, heading: str) -> bool:
        """Return whether the format reads this column itself, so that it cannot be mapped or ignored."""
        return False

    def get_new_column_label(self, user: User | None) -> str:
        """Return the label of the choice that calls create_column(), or "" if this user does not have it."""
        return ""

    def create_column(self, heading: str, *, is_numeric: bool) -> str:
        """Add a column to the format for a heading of a file, and return its name."""
        raise NotImplementedError

    def recognise_columns(self, labels: FileLabels, lines: Sequence[FileLine]) -> ColumnMapping:
        """Return what the format is sure of, beyond the headings that it lists. The user is not asked."""
        return ColumnMapping({}, {})

    def suggest_columns(self, headings: Sequence[str]) -> dict[str, str]:
        """Return file heading → column, or "" for none, where the format knows better than similar words."""
        return {}

    def get_file_notes(self, matched: dict[str, str], unused: list[str]) -> list[str]:
        """Return French notes about the whole file, given the headings that match_headings() returned."""
        if not unused:
            return []
        names = ", ".join(f"« {heading} »" for heading in unused)
        return [f"Ces colonnes sont conservées avec le fichier, mais ne sont pas importées : {names}."]

    def get_reader(self, headings: list[str]) -> LineReader:
        """Return the reader for one file. Its read() method is called once per chunk of lines."""
        raise NotImplementedError

    def describe_rows(self, rows: list[ImportRow]) -> list[list[tuple[str, str, str]]]:
        """Return, for each row, the (label, old value, new value) tuples that the preview displays."""
        raise NotImplementedError

    def get_preview_warnings(self, rows: QuerySet[ImportRow]) -> list[str]:
        """Return French sentences about consequences of importing these rows that the user may not expect."""
        return []

    def describe_scope(self, rows: QuerySet[ImportRow]) -> str:
        """Return the words that follow the number of records on the confirm button, such as « pour 2026 »."""
        return ""

    def describe_refused_rows(self, batch: ImportBatch) -> str:
        """Return a French button label for what apply_refused_rows() would do, or "" if it does nothing."""
        return ""

    def apply_refused_rows(self, batch: ImportBatch) -> None:
        """Record what must count even though its row is refused, such as an opt-out."""

    def get_confirmation_question(self, batch: ImportBatch) -> FileWarning | None:
        """Return a warning about the whole file that the user must accept before it is imported."""
        return None

    def get_out_of_scope_rows(self, rows: QuerySet[ImportRow]) -> QuerySet[ImportRow]:
        """Return the rows that may be out of the network's scope. The preview offers to exclude them."""
        return rows.none()

    def find_stale_rows(self, batch: ImportBatch, rows: list[ImportRow]) -> list[ImportRow]:
        """Lock the records of these rows, and return the rows whose records changed since the preview."""
        raise NotImplementedError

    def write(self, rows: list[ImportRow], audit_builder: ImportAuditBuilder) -> WrittenRows:
        """Write the rows with bulk queries, and return their unsaved effects and audit entries."""
        raise NotImplementedError

    def get_undo_blockers(self, effects: list[ImportEffect]) -> list[str]:
        """Return a French sentence for each record whose later change prevents undoing the import."""
        raise NotImplementedError

    def restore(self, effects: list[ImportEffect], audit_builder: ImportAuditBuilder) -> list[AuditEntry]:
        """Undo the effects, and return the unsaved audit entries."""
        raise NotImplementedError

    def export_rows(self) -> tuple[list[str], list[Sequence]]:
        """Return the current records as (headings, rows). Only exportable formats implement this."""
        raise NotImplementedError

    def example(self) -> dict[str, str]:
        """Return the example row of the template file, as heading → cell."""
        return {column.column_name: column.example for column in self.get_listed_columns()}


class LineReader:
    """The base class for analysing the lines of one file. Each cell is cleaned by its column's widget."""

    def __init__(self, resource: Resource, headings: list[str]) -> None:
        self.resource = resource
        self.columns = {name: resource.fields[name] for name in resource.get_import_order()}
        matches = match_headings(headings, list(self.columns.values()))
        self.headings = matches.matched
        self.unused = matches.unused
        self.present_columns = {
            name: column for name, column in self.columns.items() if column.column_name in self.headings
        }
        self.example = {column.column_name: column.example for column in self.present_columns.values()}
        #: The numbers of the lines that the user chose not to import.
        self.excluded_lines: set[int] = set()
        self._answers: dict[str, dict[str, str]] = {}
        self._overrun_seconds = 0.0

    def read(self, lines: Sequence[FileLine]) -> list[LineResult]:
        """Clean the cells of each line and compare them with the database. Return one result per line."""
        results = [LineResult() for line in lines]
        cells_list = [self.clean(line, result) for line, result in zip(lines, results, strict=True)]
        self.compare(results, cells_list)
        for result in results:
            if result.is_rejected:
                result.state = ImportRow.State.REFUSED
        return results

    def compare(self, line_results: list[LineResult], cells_list: list[dict]) -> None:
        """Complete each LineResult by comparing the cleaned values of its line with existing records."""
        raise NotImplementedError

    def clean(self, line: FileLine, line_result: LineResult) -> dict:
        """Return field name → cleaned value for the non-empty cells.

        An empty or unreadable cell leaves its field out of the result. « (vide) » gives None.

        Raises:
            BusinessRuleError: Cleaning the lines of this file takes too much CPU time.
        """
        cells = {column: line.cells.get(heading, "") for column, heading in self.headings.items()}
        values: dict[str, object] = {}
        started_at = time.thread_time()
        for name, column in self.present_columns.items():
            cell = cells[column.column_name]
            if cell == CLEAR_FIELD_MARKER:
                values[name] = None
            elif SCIENTIFIC_NOTATION_PATTERN.fullmatch(cell):
                self._report_unreadable(
                    line_result,
                    "Le tableur a abrégé ce numéro : donnez à la colonne le format Nombre, sans "
                    "décimale, puis enregistrez à nouveau.",
                    column,
                    cell,
                )
            elif cell and cell != SKIP_CELL_MARKER:
                try:
                    values[name] = column.clean(cells)
                except AmbiguousCellError as ambiguity:
                    values |= self.resolve_ambiguous_cell(name, cell, ambiguity, line_result)
                except ValueError as error:
                    self._report_unreadable(line_result, str(error), column, cell)
                if not cell.isascii() and GARBLED_CHARACTERS_PATTERN.search(cell):
                    line_result.add_warning(
                        "Des caractères de cette cellule sont illisibles : corrigez-la.",
                        column.column_name,
                        cell,
                    )
        self._check_time_budget(time.thread_time() - started_at)
        self.check_line(line, line_result)
        return values

    def _report_unreadable(self, line_result: LineResult, reason: str, column: Column, cell: str) -> None:
        """Warn that an optional cell is left out. Any other cell rejects its line."""
        if column.required or column.ask_if_missing or column.essential:
            line_result.add_error(reason, column.column_name, cell)
        else:
            line_result.add_warning(f"{reason} Cette valeur n’est pas importée.", column.column_name, cell)

    def check_line(self, line: FileLine, line_result: LineResult) -> None:
        """Reject the example line of the template file, and a line that has more cells than headings."""
        cells = {column: line.cells.get(heading, "") for column, heading in self.headings.items()}
        if cells == self.example:
            line_result.add_error("C’est la ligne d’exemple du modèle : elle n’est pas importée.")
        if line.extra_cell_count:
            line_result.add_error(
                "La ligne a plus de cellules que la ligne de titres : un séparateur est sans doute resté "
                "dans une valeur."
            )

    def is_optional_column(self, column: Column) -> bool:
        return not (column.required or column.ask_if_missing)

    def _check_time_budget(self, seconds: float) -> None:
        """Raise BusinessRuleError once the lines have taken far longer than those of any genuine file."""
        self._overrun_seconds = max(self._overrun_seconds + seconds - MAX_SECONDS_PER_LINE, 0)
        if self._overrun_seconds > MAX_OVERRUN_SECONDS:
            raise BusinessRuleError("Les cellules de ce fichier sont trop longues : vérifiez-les.")

    def resolve_ambiguous_cell(
        self, name: str, cell: str, ambiguity: AmbiguousCellError, line_result: LineResult
    ) -> dict:
        """Resolve an ambiguous cell with a stored answer, or add a question to the line.

        An optional column also offers the answer « Rien de cela », which skips the cell.

        Returns:
            {name: value} if a stored answer gives a value, otherwise an empty dict.
        """
        column = self.columns[name]
        heading = column.column_name
        choices = ambiguity.choices
        if self.is_optional_column(column):
            choices = [*choices, (SKIP_CELL_MARKER, "Aucune de ces valeurs : ne pas importer")]
        prefix = f"cellule:{normalise_label(heading)}/"
        if prefix not in self._answers:
            self._answers[prefix] = get_answers_by_prefix(prefix)
        # Folding leaves nothing of a symbol, and « ✓ » must not share an answer with « ✗ ».
        question = f"{prefix}{normalise_label(cell) or cell}" if cell and ambiguity.is_reusable else ""
        answer = self._answers[prefix].get(question)
        is_answered = answer in dict(choices)
        answer_first = sorted(choices, key=lambda choice: choice[0] != answer)
        line_result.add_question(
            "Votre réponse est appliquée." if is_answered else str(ambiguity),
            heading,
            answer_first,
            value=cell,
            remember=question,
            is_likely=is_answered or ambiguity.is_likely,
            is_shared=ambiguity.is_shared,
            level=INFO if is_answered else QUESTION,
        )
        return {name: column.clean({heading: answer})} if is_answered and answer != SKIP_CELL_MARKER else {}


_formats: dict[str, ImportFormat] = {}


def register(import_format: ImportFormat) -> None:
    _formats[import_format.name] = import_format


@cache
def _discover() -> None:
    autodiscover_modules("import_formats")


def all_formats() -> list[ImportFormat]:
    """Return every format, the most used first."""
    _discover()
    return [_formats[name] for name in dict.fromkeys([*FORMAT_ORDER, *_formats]) if name in _formats]


def find_format(name: str) -> ImportFormat | None:
    """Return the format registered under a name, or None. A past import may name one that was removed."""
    _discover()
    return _formats.get(name)


def get_format(name: str) -> ImportFormat:
    """Return the format registered under a name, or raise BusinessRuleError."""
    if import_format := find_format(name):
        return import_format
    raise BusinessRuleError(REMOVED_FORMAT_MESSAGE)


def get_allowed_formats(user: User) -> list[ImportFormat]:
    return [import_format for import_format in all_formats() if import_format.can_import(user)]
