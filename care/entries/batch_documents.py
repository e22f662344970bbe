"""The lines and totals of a validation batch, for its pages and for its spreadsheet and PDF exports."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.http import HttpResponseBase

from care.entries.services.batches import get_closed_facility_condition
from cms.backoffice.private_files import generated_file_response
from cms.core.french import format_count, french_date
from cms.documents import exports, pdf

if TYPE_CHECKING:
    from care.models import Change, ValidationBatch


COLUMN_HEADINGS = ["Fiche", "Objet", "Avant", "Après", "Décision"]
FILE_FORMATS = ("xlsx", "pdf")


def get_batch_lines(batch: ValidationBatch) -> list[Change]:
    """List the lines of a batch by facility. Until it is answered, each may have a French `warning`."""
    lines = batch.lines.select_related("entry__organisation")
    lines = list(lines.order_by("entry__organisation__search_text", "entry__title", "entry", "pk"))
    if not batch.answered_on:
        on_hold = set(batch.lines.filter(get_closed_facility_condition()).values_list("pk", flat=True))
        for line in lines:
            if line.pk in on_hold:
                line.warning = "L’établissement a cessé cette activité : la fiche ne sera pas publiée."
            elif any(facility.is_suspended for facility in line.entry.facilities):
                line.warning = "L’activité de l’établissement est suspendue."
    return lines


def format_totals(count: int, refused: int) -> str:
    """Format the totals of an answer, such as « 300 acceptées + 12 refusées = 312 lignes »."""
    return (
        f"{format_count(count - refused, 'acceptée')} + "
        f"{format_count(refused, 'refusée')} = {format_count(count, 'ligne')}"
    )


def format_summary(batch: ValidationBatch, lines: list[Change]) -> str:
    """Describe a batch in French: its totals and, once it is answered, the date and the signatory."""
    if not batch.answered_on:
        return f"{format_count(len(lines), 'ligne')} en attente de validation."
    totals_text = format_totals(len(lines), sum(bool(line.reason) for line in lines))
    return f"{totals_text}. Réponse du {french_date(batch.answered_on)}, signée par {batch.signatory}."


def get_table_rows(batch: ValidationBatch, lines: list[Change]) -> list[list[str]]:
    default_decision = "Acceptée" if batch.answered_on else ""
    rows = []
    for line in lines:
        entry = f"{line.entry}. {line.warning}" if line.warning else str(line.entry)
        decision = f"Refusée : {line.reason}" if line.reason else default_decision
        rows.append([entry, line.label, line.before, line.after, decision])
    return rows


def make_download_response(batch: ValidationBatch, file_format: str) -> HttpResponseBase:
    """Return a response that downloads the batch in one of FILE_FORMATS."""
    lines = get_batch_lines(batch)
    name = f"Offre de soins, lot du {batch.asked_on:%Y-%m-%d}"
    rows = get_table_rows(batch, lines)
    summary_text = format_summary(batch, lines)
    if file_format == "xlsx":
        return exports.spreadsheet_response(file_format, name, COLUMN_HEADINGS, [*rows, [summary_text]])
    part = {"heading": "Modifications", "text": summary_text, "headings": COLUMN_HEADINGS, "rows": rows}
    content = {
        "title": "Offre de soins : validation par l’autorité de tutelle",
        "about": str(batch),
        "parts": [part],
    }
    return generated_file_response(pdf.compile("cms/documents/tables.typ", content), f"{name}.pdf")
