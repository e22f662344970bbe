"""Audit logging of every edit to organisations, partnerships and reference lists."""

from cms.core import audit

audit.register(
    {
        "organisations.change_contact": "Adresse e-mail d’un contact modifiée",
        "organisations.remove_contact": "Contact retiré",
        "organisations.set_closure_dates": "Dates de fermeture ou de suspension modifiées",
    }
)
