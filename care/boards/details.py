"""The details of a tumour board as shown to the public, to its contacts and in the yearly confirmation."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.utils.text import capfirst

from cms.core.french import format_count, french_date

if TYPE_CHECKING:
    from care.boards.models import TumorBoard


def format_cutoff(hours: int) -> str:
    """Describe the registration deadline in French, such as « Jusqu’à 48 heures avant la séance »."""
    if not hours:
        return "Jusqu’au début de la séance"
    delay = (
        format_count(hours // 24, "jour") if hours > 72 and not hours % 24 else format_count(hours, "heure")
    )
    return f"Jusqu’à {delay} avant la séance"


def get_board_details(board: TumorBoard, *, professional: bool) -> list[tuple[str, str, str]]:
    """Return the non-empty details of a board as (label, text, kind), where kind is "" for plain text.

    The other kinds are "phone", "email" and "video".

    Args:
        professional: Whether to include the contact details reserved for professionals. This flag is their
            only protection on the board's page.
    """
    coordinator = board.public_coordinator
    signed = board.charter_signed_on
    version = f", version {board.charter_version}" if board.charter_version else ""
    postal_address = (
        "" if board.modality == board.Modality.REMOTE else ", ".join(board.organisation.address_lines)
    )
    details = [
        ("Rythme", capfirst(board.schedule), ""),
        ("Lieu", "\n".join(filter(None, (board.get_modality_display(), board.place, postal_address))), ""),
        ("Visioconférence", board.video_url if professional else "", "video"),
        ("Inscription", "\n".join(filter(None, (format_cutoff(board.cutoff_hours), board.access))), ""),
        ("Pièces à joindre", board.required_documents, ""),
        ("Coût", board.cost, ""),
        ("Secrétariat", board.secretariat, ""),
        ("Téléphone", board.phone, "phone"),
        ("E-mail", board.email, "email"),
        ("Ligne des professionnels", board.professional_phone if professional else "", "phone"),
        ("E-mail des professionnels", board.professional_email if professional else "", "email"),
        ("Coordination", coordinator.formal_name if coordinator else "", ""),
        ("Localisations", ", ".join(map(str, board.sites.all())), ""),
        ("Quorum", capfirst(board.quorum_display), ""),
        ("Dossier communicant (DCC)", "Oui" if board.uses_dcc else "Non", ""),
        ("Charte", f"Signée le {french_date(signed)}{version}" if signed else "", ""),
        ("Code officiel", str(board.code or ""), ""),
    ]
    return [detail for detail in details if detail[1]]
