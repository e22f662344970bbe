"""Audit logging of messages, letters and notes."""

from association.correspondence.access import ORGANISATIONS
from cms.core import audit

FILING_ACTIONS = {
    "correspondence.add_note": "Note ajoutée",
    "correspondence.correct_note": "Note corrigée",
    "correspondence.delete_note": "Note supprimée",
    "correspondence.file_letter": "Courrier classé",
    "correspondence.delete_letter": "Courrier supprimé",
}

audit.register(
    {
        "correspondence.send": "Envoi d’un message",
        "correspondence.print": "Impression d’un courrier",
        "correspondence.delete_printed": "Courrier imprimé supprimé",
        **FILING_ACTIONS,
    },
    # Whoever may add an organisation reads its log, which would tell them of its confidential notes.
    view_permissions=dict.fromkeys(FILING_ACTIONS, ORGANISATIONS.change),
)
