"""Audit log actions of the quality app."""

from cms.core import audit

audit.register(
    {
        "quality.answer_complaint": "Réponse à une réclamation",
        "quality.finish_improvement": "Action d’amélioration réalisée",
        "quality.reopen_improvement": "Action d’amélioration rouverte",
        "quality.answer_needs": "Réponse à une demande d’aménagement",
        "quality.set_status": "Statut pour le bilan pédagogique",
        "quality.set_dpc_number": "N° de session de DPC",
    }
)
