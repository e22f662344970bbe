"""Audit logging of every edit to organisations, partnerships and reference lists."""

from cms.core import audit

audit.register(
    {
        "organisations.add_note": "Note ajoutée",
        "organisations.delete_note": "Note supprimée",
        "organisations.set_closure_dates": "Dates de fermeture ou de suspension modifiées",
    }
)
