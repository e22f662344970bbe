"""Audit logging of every edit to organisations, partnerships and reference lists."""

from cms.core import audit

audit.register(
    {
        "organisations.set_closure_dates": "Dates de fermeture ou de suspension modifiées",
    }
)
