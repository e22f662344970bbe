"""The audit log actions of the directories."""

from cms.core import audit

audit.register(
    {
        "care.open": "Fiche d’annuaire créée",
        "care.propose": "Modification demandée",
        "care.check": "Modifications vérifiées par le réseau",
        "care.correct_centre": "3C corrigé pour l’activité passée",
        "care.move_session": "Séance déplacée",
        "care.add_session": "Séance ajoutée",
        "care.cancel_sessions": "Séances annulées",
        "care.restore_session": "Séance rétablie",
        "care.follow": "RCP ajoutée à son agenda",
        "care.unfollow": "RCP retirée de son agenda",
        "care.review": "Bilan annuel transmis",
        "care.make_batch": "Nouveau lot",
        "care.send_batch": "Envoi du lot à l’autorité",
        "care.answer_batch": "Réponse de l’autorité",
        "care.withdraw_batch": "Retrait du lot",
        "care.ask_confirmation": "Confirmation demandée",
        "care.agree": "Accord de publication donné",
        "care.withdraw": "Retrait de l’annuaire",
        "care.publish_in_crisis": "Publiée en urgence",
        "care.send_needs": "Envoyé à l’autorité",
        "care.answer_need": "Suivi de la demande",
        "care.pass_on": "Transmis à l’INCa",
        "care.answer_report": "Signalement traité",
        "care.switch_register": "Lecture du registre des essais",
        "care.read_trial": "Lecture du registre",
        "care.publish_trial": "Essai publié",
        "care.hide_trial": "Essai retiré du site",
        "care.update_sites": "Centres vérifiés",
        "care.match_site": "Établissement d’un centre choisi",
    },
    fields={"session": "séance", "sites": "centres"},
)
