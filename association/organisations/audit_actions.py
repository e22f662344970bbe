"""Audit logging of every edit to organisations, partnerships and reference lists."""

from cms.core import audit

audit.register({"organisations.add_note": "Note ajoutée", "organisations.delete_note": "Note supprimée"})
