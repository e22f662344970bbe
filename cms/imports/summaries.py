"""French summaries of an import, such as « Créer 552 organisations, en modifier 3 »."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from cms.core.french import format_large_count, format_thousands
from cms.imports.models import ImportBatch

if TYPE_CHECKING:
    from cms.imports.formats import ImportFormat


def format_line_count(number: int) -> str:
    return format_large_count(number, "ligne", "lignes")


def _format_record_count(import_format: ImportFormat, number: int) -> str:
    return format_large_count(number, import_format.singular_noun, import_format.plural_noun)


def get_confirm_button_label(import_format: ImportFormat, counts: Mapping[str, int], scope: str = "") -> str:
    """Return a label that states what will be written and what will be skipped, or "" if nothing is written.

    Args:
        counts: Numbers of rows: "new" and "changed" are imported; "asked", "refused" and "excluded" are not.
        scope: The words that follow the first number, from ImportFormat.describe_scope().
    """
    clauses = []
    if counts["new"]:
        clauses.append(f"Créer {_format_record_count(import_format, counts['new'])}")
    if counts["changed"]:
        if clauses:
            clauses.append(f"en modifier {format_thousands(counts['changed'])}")
        else:
            clauses.append(f"Modifier {_format_record_count(import_format, counts['changed'])}")
    if clauses and scope:
        clauses[0] += f" {scope}"
    skipped = counts["asked"] + counts["refused"] + counts["excluded"]
    if clauses and skipped:
        plural = "s" if skipped > 1 else ""
        names = {"asked": "à préciser", "refused": f"refusée{plural}", "excluded": f"exclue{plural}"}
        kinds = " ou ".join(name for key, name in names.items() if counts[key])
        clauses.append(f"ignorer {format_line_count(skipped)} {kinds}")
    return ", ".join(clauses)


def describe_import_result(import_format: ImportFormat, batch: ImportBatch) -> str:
    """Summarise a confirmed import: « 552 organisations créées, 3 modifiées »."""
    counts = batch.counts
    feminine_suffix = "e" if import_format.is_noun_feminine else ""
    clauses = []
    if counts.get("created"):
        plural = "s" if counts["created"] > 1 else ""
        name = _format_record_count(import_format, counts["created"])
        clauses.append(f"{name} créé{feminine_suffix}{plural}")
    if counts.get("changed"):
        plural = "s" if counts["changed"] > 1 else ""
        name = (
            format_thousands(counts["changed"])
            if clauses
            else _format_record_count(import_format, counts["changed"])
        )
        clauses.append(f"{name} modifié{feminine_suffix}{plural}")
    return ", ".join(clauses)
