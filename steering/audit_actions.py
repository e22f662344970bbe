"""The audit log actions of the steering app."""

from cms.core import audit

audit.register_app("steering")
audit.register(
    {
        "steering.write_line": "Ligne ajoutée ou corrigée",
        "steering.remove_line": "Ligne retirée",
        "steering.renew": "Renouvellement",
        "steering.end": "Fin sans renouvellement",
        "steering.ask": "Lecture demandée",
        "steering.read": "Lecture confirmée",
        "steering.close": "Demande close",
        "steering.make_news": "Reprise dans une actualité",
    }
)
