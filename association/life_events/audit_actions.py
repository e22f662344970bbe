"""Audit log actions of life events."""

from cms.core import audit

audit.register(
    {
        "life_events.record": "Changement de situation enregistré",
        "life_events.decide": "Changement de situation : décision prise",
        "life_events.apply": "Changement de situation appliqué à sa date",
        "life_events.cancel": "Changement de situation annulé",
    }
)
