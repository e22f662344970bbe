"""Audit logging of messages, letters and notes."""

from cms.core import audit

audit.register(
    {
        "correspondence.send": "Envoi d’un message",
        "correspondence.add_note": "Note ajoutée",
        "correspondence.correct_note": "Note corrigée",
        "correspondence.delete_note": "Note supprimée",
        "correspondence.file_letter": "Courrier classé",
        "correspondence.delete_letter": "Courrier supprimé",
    }
)
