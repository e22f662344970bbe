"""French summaries of an import, such as « Créer 552 organisations, en modifier 3 »."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from cms.imports.models import ImportBatch, ImportRow

if TYPE_CHECKING:
    from cms.imports.formats import ImportFormat


State = ImportRow.State
NARROW_NO_BREAK_SPACE = "\u202f"


def format_thousands(number: int) -> str:
    """Format an integer with the French thousands separator: 1 234."""
    return f"{number:,}".replace(",", NARROW_NO_BREAK_SPACE)


def format_count_with_noun(number: int, singular: str, plural: str) -> str:
    """Return a number followed by its noun. In French, 0 and 1 take the singular."""
    return f"{format_thousands(number)} {plural if number > 1 else singular}"


def format_line_count(number: int) -> str:
    return format_count_with_noun(number, "ligne", "lignes")


def get_confirm_button_label(import_format: ImportFormat, counts: Mapping[str, int], scope: str = "") -> str:
    """Return a label that states what will be written and what will be skipped, or "" if nothing is written.

    Args:
        counts: Numbers of rows: "new" and "changed" are imported; "asked", "refused" and "set_aside" are not.
        scope: The words that follow the first number, from ImportFormat.describe_scope().
    """
    clauses = []
    if counts["new"]:
        clauses.append(
            f"Créer {format_count_with_noun(counts['new'], import_format.one, import_format.many)}"
        )
    if counts["changed"]:
        if clauses:
            clauses.append(f"en modifier {format_thousands(counts['changed'])}")
        else:
            clauses.append(
                f"Modifier {format_count_with_noun(counts['changed'], import_format.one, import_format.many)}"
            )
    if clauses and scope:
        clauses[0] += f" {scope}"
    skipped = counts["asked"] + counts["refused"] + counts["set_aside"]
    if clauses and skipped:
        plural = "s" if skipped > 1 else ""
        names = {"asked": "à préciser", "refused": f"refusée{plural}", "set_aside": f"exclue{plural}"}
        kinds = " ou ".join(name for key, name in names.items() if counts[key])
        clauses.append(f"ignorer {format_line_count(skipped)} {kinds}")
    return ", ".join(clauses)


def describe_import_result(import_format: ImportFormat, batch: ImportBatch) -> str:
    """Summarise a confirmed import: « 552 organisations créées, 3 modifiées »."""
    counts = batch.counts
    feminine_suffix = "e" if import_format.feminine else ""
    clauses = []
    if counts.get("created"):
        plural = "s" if counts["created"] > 1 else ""
        name = format_count_with_noun(counts["created"], import_format.one, import_format.many)
        clauses.append(f"{name} créé{feminine_suffix}{plural}")
    if counts.get("changed"):
        plural = "s" if counts["changed"] > 1 else ""
        name = (
            format_thousands(counts["changed"])
            if clauses
            else format_count_with_noun(counts["changed"], import_format.one, import_format.many)
        )
        clauses.append(f"{name} modifié{feminine_suffix}{plural}")
    return ", ".join(clauses)
