"""The kinds of e-mail sent to members and applicants."""

from cms.mail import kinds

kinds.register("membership.welcome", "Bienvenue à un nouvel adhérent")
kinds.register(
    "membership.message",
    "Message aux adhérents",
    permission="membership.view_membership",
    resend_advice="Écrivez de nouveau à cet adhérent, avec « Reprendre un message ».",
)
kinds.register(
    "membership.copy",
    "Copie pour un contact d’un adhérent",
    resend_advice="Renvoyez l’e-mail d’origine, ou écrivez à ce contact.",
)
kinds.register(
    "membership.page_link",
    "Lien vers la page d’un adhérent",
    resend_advice="Envoyez un nouveau lien depuis la fiche de l’adhérent.",
)
kinds.register(
    "membership.year_statement",
    "Votre année avec le réseau",
    permission="membership.view_membership",
    resend_advice="Envoyez le lien de sa page depuis la fiche de l’adhérent : le relevé s’y télécharge.",
)
kinds.register("membership.proposal_answer", "Réponse à une proposition de modification")
kinds.register(
    "membership.confirmation",
    "Confirmation annuelle",
    resend_advice="Relancez l’organisation depuis la confirmation annuelle.",
)
kinds.register(
    "membership.application_link",
    "Candidature : lien de confirmation et de suivi",
    resend_advice="L’organisation doit déposer une autre demande.",
)
kinds.register("membership.application_correction", "Candidature : correction demandée")
kinds.register("membership.application_refused", "Candidature : refus")
kinds.register(
    "membership.signing_link",
    "Lien de signature des textes fondateurs",
    resend_advice="Envoyez un nouveau lien depuis l’adhésion.",
)
kinds.register(
    "membership.resignature",
    "Nouvelle version d’un texte à signer",
    resend_advice="Relancez la campagne pour envoyer un nouvel e-mail.",
)
kinds.register("membership.representative_invitation", "Invitation d’un représentant à créer son compte")
kinds.register(
    "membership.representatives_changed",
    "Changement des représentants d’un adhérent",
    is_security_warning=True,
)
kinds.register("membership.suspended", "Suspension d’une adhésion", is_security_warning=True)
