"""Audit log actions for replacing and restoring a document's file."""

from cms.core import audit

audit.register(
    {
        "knowledge.replacement": "Fichier remplacé",
        "knowledge.restoration": "Version restaurée",
    }
)
