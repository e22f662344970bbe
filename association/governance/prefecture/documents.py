"""The file that the préfecture receives: the declaration, the list of officers and the minutes' extracts."""

from collections.abc import Sequence
from itertools import groupby

from association.governance.bodies.signatories import get_office_holder
from association.governance.models import Seat
from association.governance.prefecture.changes import (
    Change,
    describe_subject,
    get_pending_changes,
    get_supporting_decisions,
    summarise_changes,
)
from association.governance.prefecture.officer_list import DETAIL_FIELDS, get_officers
from association.governance.votes.decision_documents import format_extract_title, get_extract_blocks
from cms.core.dated import today
from cms.core.french import french_date
from cms.documents.blocks import Block, BlockDocument, render_pdf
from cms.site.pages.models import NetworkSettings

#: What is missing is written by hand.
BLANK = "…" * 20


def render_declaration_pdf() -> bytes:
    """Render the declaration of the pending changes, followed by one extract for each meeting that made them.

    It holds what article 5 of the law of 1 July 1901 and form Cerfa 13971 ask for.
    """
    changes = get_pending_changes()
    blocks = [*_get_change_blocks(changes), *_get_officer_blocks()]
    decisions = get_supporting_decisions(changes)
    for meeting, resolutions in groupby(decisions, key=lambda resolution: resolution.item.meeting):
        blocks.append(Block("page_break"))
        blocks.append(Block("heading", format_extract_title(meeting)))
        blocks.extend(get_extract_blocks(list(resolutions)))
    reference = describe_subject(changes) if changes else "Liste des dirigeants"
    return render_pdf(BlockDocument("Déclaration au greffe des associations", reference, blocks))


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
    president = get_office_holder(Seat.Office.PRESIDENT)
    signer = ("Pour l’association", "", "Nom, fonction, date et signature")
    if president:
        signer = ("Pour l’association, la présidence", president.formal_name, "Date et signature")
    blocks = [Block("heading", "Liste des personnes chargées de l’administration")]
    if rows:
        blocks.append(Block("table", rows=[headings, *rows]))
    blocks.append(Block("text", f"Liste à jour au {french_date(today())}."))
    blocks.append(Block("signatures", rows=[signer]))
    return blocks
