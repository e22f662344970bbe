"""The kinds of e-mail that the registration app sends."""

from cms.mail import kinds

MAIL_KIND_LABELS = {
    "pending": "Demande d’inscription à une formation, reçue",
    "confirmed": "Inscription à une formation",
    "day": "Autre date d’une formation, pour l’agenda",
    "waiting": "Liste d’attente d’une formation",
    "offered": "Place proposée dans une formation",
    "called": "Place libre dans une formation, proposée à toute la liste d’attente",
    "moved": "Changement d’une formation",
    "changed": "Inscription à une formation, modifiée",
    "reminder": "Rappel avant une formation",
    "programme": "Changement du programme ou des financeurs d’une formation",
    "corrected": "Certificat d’une formation corrigé",
    "letter": "E-mail aux inscrits d’une formation",
    "before": "Questionnaire avant une formation",
    "thanks": "Certificat d’une formation, et questionnaire",
    "afterwards": "Questionnaire trois mois après une formation",
    "replay": "Supports ou replay d’une formation ou d’un événement",
    "refused": "Inscription à une formation, non retenue",
    "cancelled": "Inscription à une formation, annulée",
    "speaker_left": "Place d’un ancien intervenant, annulée",
    "claimed": "Commande d’une place pour une personne déjà inscrite",
    "put_on_order": "Place mise sur une commande par le réseau",
    "order_summary": "Récapitulatif d’une commande, ou annulation hors délai",
    "order_proof": "Justificatifs d’une commande ou d’une facture, prêts à télécharger",
    "order_changed": "Changement ou annulation, annoncé à qui a commandé",
}

for name, label in MAIL_KIND_LABELS.items():
    kinds.register(
        f"registration.{name}",
        label,
        resend_advice="La personne retrouve sa page dans Mon espace.",
        permission="registration.view_registration",
    )
for name, label in {
    "invitation": "Invitation à une formation ou à un événement",
    "invitation_changed": "Changement ou annulation, annoncé après une invitation",
}.items():
    kinds.register(
        f"registration.{name}",
        label,
        resend_advice="Corrigez l’adresse, puis invitez de nouveau depuis la liste, ou utilisez « Écrire ».",
        permission="registration.view_registration",
    )
kinds.register(
    "registration.speaker",
    "Changement ou annulation, annoncé à un intervenant",
    permission="catalogue.view_coursesession",
)
kinds.register(
    "registration.sheet",
    "Feuille de présence d’une formation",
    resend_advice="Renvoyez-la depuis la fiche de la session.",
)
kinds.register(
    "registration.confirm_address",
    "Inscription sans compte, à confirmer",
    is_secret=True,
    resend_advice="La personne peut remplir de nouveau le formulaire.",
)
