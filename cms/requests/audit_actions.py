"""The audit log actions of requests. Each is logged on the campaign."""

from cms.core import audit

audit.register(
    {
        "requests.ask": "Demande envoyée",
        "requests.remind": "Relance",
        "requests.answer": "Réponse enregistrée",
        "requests.change_recipient": "Destinataire changé",
        "requests.move_deadline": "Date limite déplacée",
        "requests.withdraw": "Demande retirée à un destinataire",
        "requests.close": "Demande close",
        "requests.reopen": "Demande rouverte",
    },
    fields={"due_on": "date limite"},
)
