"""The kinds of e-mail that the directories send."""

from cms.mail import kinds

kinds.register("care.contact_welcome", "Accès aux RCP d’un 3C ou d’un établissement")
kinds.register("care.refused", "Modifications d’annuaire refusées")
kinds.register("care.published", "Fiches d’annuaire publiées")
kinds.register("care.reminder", "Fiches d’annuaire à confirmer")
kinds.register("care.confirm", "Demande de vérification d’une fiche d’annuaire")
kinds.register("care.link", "Lien de mise à jour d’une fiche d’annuaire")
kinds.register("care.join", "Demande d’un professionnel de ville à confirmer")
kinds.register("care.needs", "Besoins envoyés à l’autorité ou à l’INCa")
kinds.register("care.need_answered", "Réponse à la demande d’un membre")
kinds.register("care.week_53", "Dates des RCP après une année de 53 semaines")
kinds.register("care.sessions_changed", "Séance de RCP déplacée, annulée ou ajoutée")
kinds.register("care.handed_over", "Dossiers redirigés vers une RCP")
kinds.register("care.taken_back", "Annulation d’une redirection de dossiers")
kinds.register(
    "care.batch",
    "Demande de validation à l’autorité",
    resend_advice="Renvoyez le lien depuis la fiche du lot.",
)
kinds.register("care.error_answered", "Suite donnée à une erreur signalée", has_unverified_recipient=True)
