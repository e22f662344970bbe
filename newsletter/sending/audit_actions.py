"""Audit log actions for campaigns."""

from cms.core import audit
from newsletter.sending.rules import CampaignAction

audit.register(
    {
        "sending.prepare": "Envoi préparé",
        "sending.open": "Envoi étendu à tous les destinataires",
        "sending.hold": "Envoi suspendu automatiquement",
        "sending.resolve": "E-mails à vérifier traités",
    }
    | {f"sending.{action}": action.label for action in CampaignAction}
)
