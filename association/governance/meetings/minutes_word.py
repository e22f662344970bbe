"""The minutes of a meeting as a Word document, which secretaries can correct.

It has the same content, in the same order, as the PDF (templates/documents/governance_minutes.typ).
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from association.governance.meetings.minutes_document import get_minutes_data
from cms.documents.pdf import to_template_value
from cms.documents.word import WordDocument

if TYPE_CHECKING:
    from association.governance.models import Meeting


def render_minutes_docx(meeting: Meeting) -> bytes:
    """Render the minutes of a closed meeting, or its record of non-quorum, as a Word document."""
    data = to_template_value(get_minutes_data(meeting))
    document = WordDocument(f"{data['body']}, {data['day']}")
    _write_header(document, data)
    _write_quorum(document, data)
    if not data["without_quorum"]:
        _write_items(document, data)
    if data["closed"]:
        document.add_text(f"La séance est levée à {data['closed']}.")
    if data["approved"]:
        document.add_text(f"Procès-verbal approuvé le {data['approved']}.")
    if data["signatures"]:
        document.add_signatures(data["signatures"])
    _write_attendance(document, data)
    document.add_text(f"{data['rules']}.")
    return document.to_bytes()


def _write_header(document: WordDocument, data: dict) -> None:
    document.add_text(data["reference"])
    document.add_labelled_values(data["facts"])
    if data["without_quorum"]:
        document.add_heading("Carence")
        document.add_text(
            "Le quorum n’est pas atteint : l’instance n’a pas pu délibérer, et aucune décision n’a été "
            "prise. Une seconde séance peut être convoquée sur le même ordre du jour."
        )


def _write_quorum(document: WordDocument, data: dict) -> None:
    document.add_heading("Présence et quorum")
    document.add_text(
        "Les arrivées et les départs ont été enregistrés. Le tableau compte tous les participants ; le "
        "quorum ne compte que les présents à l’heure indiquée."
    )
    if data["colleges"]:
        document.add_table(
            ["Collège", "Membres ayant voix délibérative", "Présents", "Représentés"], data["colleges"]
        )
    for sentence in data["stamps"]:
        document.add_bullet(sentence)


def _write_items(document: WordDocument, data: dict) -> None:
    document.add_heading("Délibérations")
    for heading, items in data["items"]:
        if heading:
            document.add_heading(heading, 2)
        for number, item in enumerate(items, start=1):
            _write_item(document, number, item, level=3 if heading else 2)


def _write_item(document: WordDocument, number: int, item: dict, level: int) -> None:
    kind = item["kind"] and f" – {item['kind'].lower()}"
    hour = item["hour"] and f", à {item['hour']}"
    document.add_heading(f"{number}. {item['title']}{kind}{hour}", level)
    if item["confidential"]:
        document.add_text("Point confidentiel : les débats ne sont pas reproduits dans ce procès-verbal.")
    elif item["said"] or not item["votes"]:
        document.add_text(item["said"] or "Rien à consigner.")
    if item["unannounced"]:
        document.add_text(item["unannounced"])
    for member in item["withdrawn"]:
        document.add_text(f"Se retire de ce point en raison d’un lien d’intérêts : {member}.")
    if item["quorum"]:
        document.add_text(item["quorum"])
    for vote in item["votes"]:
        document.add_text(vote["text"], style="Quote")
        document.add_text("", bold=vote["state"])
        for ballot in vote["ballots"]:
            document.add_bullet(ballot)


def _write_attendance(document: WordDocument, data: dict) -> None:
    document.add_heading("Annexe : feuille de présence")
    if not data["present"]:
        document.add_text("Personne n’a émargé.")
    for college, (headings, *rows) in data["present"]:
        document.add_heading(f"{college} ({len(rows)})", 2)
        document.add_table(headings, rows)
    _write_names(document, "Invité", data["guests"], suffix=", sans droit de vote")
    if proxies := data["proxies"]:
        document.add_heading(f"Pouvoir{_get_plural_suffix(proxies)} ({len(proxies)})", 2)
        document.add_table(["Mandant", "Mandataire"], proxies)
    _write_names(document, "Excusé", data["excused"])
    _write_names(document, "Absent", data["absent"])


def _write_names(document: WordDocument, heading: str, names: list[str], suffix: str = "") -> None:
    if names:
        document.add_heading(f"{heading}{_get_plural_suffix(names)}{suffix} ({len(names)})", 2)
        document.add_text(f"{', '.join(names)}.")


def _get_plural_suffix(rows: list) -> str:
    return "s" if len(rows) > 1 else ""
