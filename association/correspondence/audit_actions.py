"""Audit logging of written messages."""

from cms.core import audit

audit.register(
    {
        "correspondence.send": "Envoi d’un message",
        "correspondence.file_letter": "Courrier classé",
        "correspondence.delete_letter": "Courrier supprimé",
    }
)
