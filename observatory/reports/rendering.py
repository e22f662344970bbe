"""Rendering of an edition as a PDF or as spreadsheet rows, and of a member's summary as a PDF."""

from __future__ import annotations

from typing import TYPE_CHECKING

from cms.documents import pdf
from cms.mail.services import AttachmentFile

if TYPE_CHECKING:
    from observatory.reports.models import EditionDelivery


COLUMN_HEADINGS = [
    "Code",
    "Indicateur",
    "Année",
    "Valeur",
    "Unité",
    "Année précédente",
    "Évolution",
    "Cible",
    "Provisoire",
    "Source",
    "Définition",
    "Version",
    "Numérateur et dénominateur",
    "Valeurs comparées",
]


def get_figures_by_code(content: dict) -> dict[str, dict]:
    """Return the figures in an edition's content, by indicator code."""
    return {figure["code"]: figure for chapter in content["chapters"] for figure in chapter["figures"]}


def render_edition_pdf(content: dict, reference: str) -> bytes:
    """Render an edition's content as a PDF.

    Args:
        reference: The version label to print, such as "Édition 2" or "Brouillon".
    """
    return pdf.compile(
        "activity_report",
        content | {"reference": reference, "definitions": list(get_figures_by_code(content).values())},
    )


def get_figure_rows(content: dict) -> list[list]:
    """Return one spreadsheet row per figure, in the column order of COLUMN_HEADINGS."""
    return [
        [
            figure["code"],
            figure["label"],
            content["year"],
            figure["number"],
            figure["unit"],
            figure["before"],
            figure["change"],
        ]
        + [figure["target"], figure["provisional"], figure["source"], figure["definition"], figure["version"]]
        + [
            figure.get("terms", ""),
            figure.get("compared", ""),
        ]  # Older editions were frozen without these two keys.
        for figure in get_figures_by_code(content).values()
    ]


def render_member_summary_pdf(delivery: EditionDelivery) -> AttachmentFile:
    year = delivery.edition.year
    parts = [
        {
            "heading": table["title"],
            "text": "" if table["rows"] else table["empty"],
            "headings": table["headings"],
            "rows": table["rows"],
        }
        for table in delivery.page
    ]
    data = {
        "title": f"Votre année {year} dans le réseau : {delivery.organisation}",
        "about": str(delivery.edition),
        "parts": parts,
    }
    return AttachmentFile(f"votre-annee-{year}.pdf", "application/pdf", pdf.compile("tables", data))
