"""The PDF of a statement. It sums up long tables, and says what it leaves out."""

from __future__ import annotations

from typing import TYPE_CHECKING

from wagtail import hooks

from cms.core.dated import today
from cms.core.french import format_count, french_date
from cms.documents import pdf

if TYPE_CHECKING:
    from association.involvements.year import Cell
    from association.membership.year_statement.statements import Section, Statement

TITLE = "Votre année avec le réseau"
MAX_PRINTED_ROWS = 12
MAX_PRINTED_NAMES = 4


def get_filename(year: int) -> str:
    return f"votre-annee-avec-le-reseau-{year}.pdf"


def render_statement(data: dict) -> bytes:
    return pdf.compile("association/membership/year_statement/statement.typ", data)


def get_statement_data(statement: Statement) -> dict:
    """Return what the PDF says. It includes today's date, because it attests today's membership."""
    organisation = statement.organisation
    numbers = {"SIRET": organisation.siret, "FINESS": organisation.finess}
    return {
        "title": TITLE,
        "reference": f"Réf. {organisation.reference}",
        "name": str(organisation),
        "address": ", ".join(organisation.address_lines),
        "numbers": " · ".join(f"N° {name} : {number}" for name, number in numbers.items() if number),
        "period": statement.period,
        "scope": statement.scope,
        "is_extract": statement.is_extract,
        "sections": [_get_section_data(section) for section in statement.sections],
        "next_steps": statement.next_steps,
        "signatory": "".join(hook() for hook in hooks.get_hooks("get_network_signatory")),
        "day": french_date(today()),
    }


def _get_section_data(section: Section) -> dict:
    printed, left_out = _split(section.rows, MAX_PRINTED_ROWS)
    is_shortened = any(
        _split(cell, MAX_PRINTED_NAMES)[1] for row in printed for cell in row if isinstance(cell, list)
    )
    notes = []
    if left_out:
        notes.append(f"Ce tableau omet {format_count(left_out, 'ligne')}, comprises dans les totaux.")
    if left_out or is_shortened:
        notes.append("La liste complète est sur la page de l’organisation auprès du réseau.")
    return {
        "heading": section.heading,
        "sentences": section.sentences,
        "headings": section.headings,
        "rows": [[_format_cell(cell) for cell in row] for row in printed],
        "notes": [*notes, *section.coverage],
    }


def _format_cell(cell: Cell) -> str:
    if isinstance(cell, str):
        return cell
    names, left_out = _split(cell, MAX_PRINTED_NAMES)
    text = ", ".join(names)
    return f"{text} et {left_out} autres" if left_out else text


def _split[Item](items: list[Item], limit: int) -> tuple[list[Item], int]:
    """Return the items to print, and the number of the others. A single one is never left out."""
    if len(items) <= limit + 1:
        return items, 0
    return items[:limit], len(items) - limit
