"""Detection of conflicting lines in a file. The later line is rejected, with the number of the earlier."""

from __future__ import annotations

from collections import defaultdict

from django.db.models import QuerySet

from cms.imports.formats import NAMESAKE_KEY_PREFIX, ImportFormat, LineResult
from cms.imports.models import ImportRow

#: The limit on lines that share a key, because each of them is compared with all the others.
MAX_LINES_PER_KEY = 300


class LineConflictDetector:
    """An index, by key, of the importable lines seen so far. Lines that share a key are compared.

    Args:
        rows: The rows that are already staged.
    """

    def __init__(self, import_format: ImportFormat, rows: QuerySet[ImportRow]) -> None:
        self._describe_format_conflict = import_format.describe_conflict
        self._compare_namesakes = import_format.compare_namesakes
        self._needs_values = self._describe_format_conflict or self._compare_namesakes
        self._by_key: dict[str, list[tuple[int, dict]]] = defaultdict(list)
        staged = rows.exclude(state__in=ImportRow.BLOCKED_STATES).filter(is_included=True).order_by("line")
        # The values take a lot of memory, so they are loaded only if the format compares them.
        columns = ("line", "keys", "values") if self._needs_values else ("line", "keys")
        for line, keys, *values in staged.values_list(*columns):
            self._add_to_index(line, keys, *values)

    def compare(self, line: int, line_result: LineResult) -> None:
        """Add an error or a question if a line conflicts with an earlier one. Otherwise index the line."""
        if any(len(self._by_key.get(key, ())) >= MAX_LINES_PER_KEY for key in line_result.keys):
            line_result.add_error(
                f"{MAX_LINES_PER_KEY} lignes du fichier concernent déjà la même fiche : c’est le maximum."
            )
            line_result.state = ImportRow.State.REFUSED
            return
        for key in line_result.keys:
            for earlier_line, values in self._by_key.get(key, ()):
                if self._compare_namesakes and key.startswith(NAMESAKE_KEY_PREFIX):
                    self._compare_namesakes(line_result, values, earlier_line)
                elif conflict := self._describe_conflict(line_result.values, values, earlier_line):
                    line_result.add_error(
                        f"{conflict} : une seule des deux peut être importée. Corrigez l’une, ou ignorez-la."
                    )
                if line_result.is_rejected:
                    line_result.state = ImportRow.State.REFUSED
                    return
        self._add_to_index(line, line_result.keys, line_result.values)

    def _describe_conflict(self, values: dict, earlier_values: dict, line: int) -> str:
        """Return the start of the message that describes a conflict, or "" if there is none."""
        if self._describe_format_conflict:
            return self._describe_format_conflict(values, earlier_values, line)
        return f"Même identifiant que la ligne {line}"

    def _add_to_index(self, line: int, keys: list[str], values: dict | None = None) -> None:
        if values is None or not self._needs_values:
            values = {}
        for key in keys:
            self._by_key[key].append((line, values))
