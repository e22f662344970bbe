"""The kinds of e-mail that the quality app sends."""

from cms.mail import kinds

kinds.register(
    "quality.complaint_answer",
    "Réponse à une réclamation sur une formation",
    resend_advice="La réponse est sur la fiche de la réclamation.",
    permission="quality.view_complaint",
)
kinds.register(
    "quality.partner_opinion",
    "Avis demandé à un intervenant ou à un employeur",
    resend_advice="Utilisez « Relancer » dans l’onglet « Preuves » de la session.",
)
kinds.register(
    "quality.improvement_due",
    "Rappel d’une action d’amélioration",
    resend_advice="L’action est dans la liste des améliorations.",
)
kinds.register(
    "registration.needs_answer",
    "Réponse à une demande d’aménagement",
    resend_advice="La personne retrouve la réponse sur la page de son inscription.",
    permission="registration.view_registration",
)
