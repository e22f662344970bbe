"""The audit log actions of the catalogue."""

from cms.core import audit

audit.register(
    {
        "catalogue.cancel_session": "Session annulée",
        "catalogue.copy_session": "Session dupliquée",
        "catalogue.follow_team": "Nom d’un ancien intervenant retiré du programme",
        "catalogue.replace_speaker": "Intervenant retiré ou remplacé",
        "catalogue.settle_need": "Suite donnée à un besoin",
    },
    fields={"slots": "créneaux", "team": "intervenants"},
)
