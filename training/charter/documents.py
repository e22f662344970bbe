"""The PDF of a signed charter, built from its frozen content only, and the formatters that it uses."""

from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from cms.core.french import euros, format_percent, french_date
from cms.documents import pdf


def charter_pdf(content: dict, checksum: str) -> bytes:
    """Render a signed charter as a PDF/UA-1 document.

    Args:
        content: The content built by services/content.py, including the signature.
    """
    signatory, capacity, signed_on = content["signature"]
    commitments = [sentence for sentence, _ in content["commitments"]]
    budget_changes = [format_budget_change(change) for change in content["budget_changes"]]
    reviewed_on = _format_day(content["reviewed_on"]) if content["reviewed_on"] else ""
    return pdf.compile(
        "training/charter/documents/funding_charter.typ",
        {
            "title": content["title"],
            "reference": f"Dossier de financement {content['year']}, version {content['version']}",
            "provider": content["provider"],
            "because": content["because"],
            "text": content["text"],
            "commitments": commitments,
            "budget": format_amount(content["budget"]),
            "budget_changes": budget_changes,
            "nothing_received": content["nothing_received"],
            "share": format_percent(content["industry_share"]),
            "funding": [_build_funding_row(line) for line in content["funding"]],
            "team": [_describe_member(member) for member in content["team"]],
            "reviewed_on": reviewed_on,
            "signatory": signatory,
            "capacity": capacity,
            "signed_on": _format_day(signed_on),
            "valid_until": _format_day(content["valid_until"]),
            "checksum": checksum,
        },
    )


def format_line_amount(line: dict) -> str:
    """Format the amount of a funding line, as it appears in a charter's content.

    For example: « 1 000,00 € » or « 1 000,00 €, retiré, montant retenu : 1 000,00 € ».
    """
    parts = [format_amount(line["amount"])]
    if line["withdrawn"]:
        parts.append("retiré")
    expected = Decimal(0) if line["withdrawn"] else Decimal(line["amount"])
    if Decimal(line["counted"]) != expected:
        parts.append(f"montant retenu : {format_amount(line['counted'])}")
    return ", ".join(parts)


def format_budget_change(change: Sequence[str]) -> str:
    """Format a budget change, as in « 12 000,00 € jusqu’au 3 mars 2027 : salle plus grande »."""
    before, _, reason, day = change
    return f"{format_amount(before)} jusqu’au {_format_day(day)} : {reason}"


def _build_funding_row(line: dict) -> list[str]:
    in_kind = " (en nature)" if line["in_kind"] else ""
    return [
        f"{line['payer']} ({line['kind'].lower()})",
        f"{line['category']}{in_kind} : {line['purpose']}",
        line["agreement"],
        format_line_amount(line),
    ]


def _describe_member(member: dict) -> dict:
    return {
        "name": member["name"],
        "titles": member["titles"],
        "role": member["role"],
        "has_declared": bool(member["declared_on"]),
        "interests": [format_interest(link) for link in member["interests"]],
        "mitigation": member["mitigation"],
    }


def format_interest(link: dict) -> str:
    """Format a declared interest, as in « Laboratoire X, conférence, formation, article (depuis 2024) »."""
    since = link["since"]
    until = link["until"]
    if until is None:
        years = f"depuis {since}"
    elif since == until:
        years = str(since)
    else:
        years = f"{since}–{until}"
    return f"{link['company']}, {link['nature'][:1].lower()}{link['nature'][1:]} ({years})"


def format_amount(value: Decimal | int | str) -> str:
    """Format a number or a numeric string in euros, as in « 1 250,00 € »."""
    return euros(Decimal(value))


def _format_day(iso: str) -> str:
    return french_date(date.fromisoformat(iso))
