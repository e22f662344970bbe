"""The file that the préfecture receives: the declaration, the list of officers and the minutes' extracts."""

from collections.abc import Sequence
from dataclasses import asdict
from itertools import groupby

from association.governance.bodies.signatories import get_office_holder
from association.governance.models import Seat
from association.governance.prefecture.changes import (
    Change,
    describe_subject,
    get_supporting_decisions,
    summarise_changes,
)
from association.governance.prefecture.officer_list import DETAIL_FIELDS, get_officers
from association.governance.votes.decision_documents import format_extract_title, get_extract_blocks
from cms.core.dated import today
from cms.core.french import french_date
from cms.documents import pdf
from cms.documents.blocks import Block, BlockDocument
from cms.site.pages.models import NetworkSettings

#: What is missing is written by hand.
BLANK = "…" * 20


def get_declaration_data(changes: Sequence[Change]) -> dict:
    """Return the declaration of some changes, followed by one extract for each meeting that made them.

    It holds what article 5 of the law of 1 July 1901 and form Cerfa 13971 ask for.
    """
    opening = [*_get_change_blocks(changes), *_get_officer_blocks()]
    closing = [_get_signature_block()]
    decisions = get_supporting_decisions(changes)
    for meeting, resolutions in groupby(decisions, key=lambda resolution: resolution.item.meeting):
        closing.append(Block("page_break"))
        closing.append(Block("heading", format_extract_title(meeting)))
        closing.extend(get_extract_blocks(list(resolutions)))
    return {
        "reference": describe_subject(changes) if changes else "Liste des dirigeants",
        "opening": [asdict(block) for block in opening],
        "closing": [asdict(block) for block in closing],
    }


def render_declaration_pdf(data: dict) -> bytes:
    """Render the result of `get_declaration_data()`, with today's date under the list of officers."""
    document = asdict(BlockDocument("Déclaration au greffe des associations", data["reference"], []))
    dated = asdict(Block("text", f"Liste à jour au {french_date(today())}."))
    document["blocks"] = [*data["opening"], dated, *data["closing"]]
    return pdf.compile("cms/documents/blocks.typ", data | document)


def _get_change_blocks(changes: Sequence[Change]) -> list[Block]:
    network = NetworkSettings.objects.first() or NetworkSettings()
    blocks = [
        Block("text", network.name, lead="Association :"),
        Block("text", network.rna or BLANK, lead="Numéro RNA :"),
        Block("text", ", ".join(network.address.splitlines()) or BLANK, lead="Siège social :"),
    ]
    if summary := summarise_changes(changes):
        introduction = (
            "Conformément à l’article 5 de la loi du 1er juillet 1901, l’association déclare les "
            "changements suivants."
        )
        blocks.append(Block("text", introduction))
        blocks.append(Block("facts", rows=summary))
    return blocks


def _get_officer_blocks() -> list[Block]:
    headings = ["Nom et prénom", "Fonction", "Profession", "Nationalité", "Domicile"]
    rows = [
        [
            f"{officer.person.last_name.upper()} {officer.person.first_name}",
            officer.function,
            *(getattr(officer.details, name) for name in DETAIL_FIELDS),
        ]
        for officer in get_officers()
    ]
    blocks = [Block("heading", "Liste des personnes chargées de l’administration")]
    if rows:
        blocks.append(Block("table", rows=[headings, *rows]))
    return blocks


def _get_signature_block() -> Block:
    president = get_office_holder(Seat.Office.PRESIDENT)
    signer = ("Pour l’association", "", "Nom, fonction, date et signature")
    if president:
        signer = ("Pour l’association, la présidence", president.formal_name, "Date et signature")
    return Block("signatures", rows=[signer])
