"""Audit log actions for campaigns."""

from cms.core import audit
from newsletter.sending.rules import CampaignAction

audit.register(
    {
        "sending.prepare": "Envoi préparé",
        "sending.open": "Envoi ouvert à tous",
        "sending.hold": "Envoi arrêté de lui-même",
        "sending.resolve": "Messages incertains réglés",
    }
    | {f"sending.{action}": action.label for action in CampaignAction}
)
