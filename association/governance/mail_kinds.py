"""The kinds of e-mails about governance meetings, proxies and seats."""

from cms.mail import kinds

MAIL_KIND_LABELS = {
    "convocation": "Convocation à une instance",
    "reminder": "Relance pour une séance d’instance",
    "meeting_changed": "Changement d’une séance d’instance",
    "new_link": "Nouveau lien pour une séance d’instance",
    "cancelled": "Séance d’instance annulée",
    "copy_notice": "Changement d’une séance, pour qui avait sa convocation en copie",
    "deputy_expected": "Suppléant attendu à une séance",
    "delegate": "Délégué attendu ou libéré pour une séance",
    "proxy_received": "Pouvoir reçu pour une séance",
    "deputy_released": "Suppléant libéré d’une séance",
    "deputy_away": "Suppléant empêché pour une séance",
    "proxy_taken_back": "Pouvoir retiré pour une séance",
    "proxy_refused": "Pouvoir refusé pour une séance",
    "text_changed": "Texte modifié après un vote par correspondance",
}
#: One of these e-mails may be a member's only warning that nobody will cast its vote.
WARNING_KINDS = ("meeting_changed", "deputy_away", "proxy_refused", "new_link", "text_changed")
RESEND_HINT = "Relancez la personne depuis la fiche de la séance."
REWRITE_HINT = "Écrivez de nouveau à cette personne, avec « Reprendre un message »."

for name, label in MAIL_KIND_LABELS.items():
    kinds.register(
        f"governance.{name}", label, resend_advice=RESEND_HINT, is_security_warning=name in WARNING_KINDS
    )
kinds.register(
    "governance.acted_for_you", "Pouvoir ou présence enregistrés par un tiers", is_security_warning=True
)
kinds.register(
    "governance.voting_link",
    "Lien de vote pour une séance",
    resend_advice="Remettez un code de vote à cette personne, depuis la console de la séance.",
)
kinds.register("governance.body_message", "Message à une instance", resend_advice=REWRITE_HINT)
kinds.register("governance.mandate_message", "Message à des membres d’instances", resend_advice=REWRITE_HINT)
kinds.register("governance.meeting_message", "Message au sujet d’une séance", resend_advice=REWRITE_HINT)
kinds.register("governance.seat_changed", "Changement des mandats d’un siège", is_security_warning=True)
kinds.register("governance.mandate_started", "Élection ou nomination dans une instance")
kinds.register("governance.mandate_ended", "Fin d’un mandat dans une instance", is_security_warning=True)
kinds.register("governance.candidate_withdrawn", "Candidature retirée", is_security_warning=True)
kinds.register("governance.consultation", "Consultation écrite d’une instance")
kinds.register("governance.consultation_result", "Résultat d’une consultation écrite")
kinds.register("governance.invitation_withdrawn", "Invitation à une séance d’instance retirée")
kinds.register("governance.documents_added", "Documents ajoutés à une séance d’instance")
kinds.register("governance.officer_details", "Informations demandées à un dirigeant pour la préfecture")
kinds.register("governance.minutes", "Procès-verbal d’une séance d’instance")
kinds.register("governance.approval_request", "Ordre du jour à valider ou procès-verbal à signer")
kinds.register("governance.approval_answer", "Réponse de la présidence")
kinds.register("governance.convocation_copy", "Convocation envoyée en test")
