"""Audit log actions of the registration app."""

from cms.core import audit
from training.registration.rules.lifecycle import RegistrationTransition

audit.register(
    {"registration.ask": "Inscription", "registration.sign": "Présences signées"}
    | {
        "registration.add_place": "Place ajoutée pour une personne en attente",
        "registration.walk_in": "Participation sans inscription",
        "registration.offer_to_all": "Place libre proposée à toute la liste d’attente",
        "registration.say": "Besoins particuliers modifiés",
        "registration.change_choices": "Choix modifiés",
        "registration.move_order": "Adresse de qui a commandé remplacée",
        "registration.correct_name": "Nom corrigé",
        "registration.change_employer": "Employeur changé",
        "registration.keep_employer": "Place laissée au titre de l’ancien employeur",
        "registration.claim": "Place commandée pour une personne déjà inscrite",
        "registration.join_order": "Place mise sur une commande",
        "registration.close_claim": "Ligne retirée de la commande",
        "registration.invite": "Invitation à s’inscrire",
        "registration.told": "Personne prévenue",
        "registration.write": "E-mail envoyé",
        "registration.note_by_link": "Présence ou absence enregistrée",
        "registration.correct": "Présence corrigée",
        "registration.keep_paper": "Document signé joint",
        "registration.remove_paper": "Document signé retiré",
        "registration.name_place": "Participant ajouté sur une place réservée hors du site",
        "registration.close_attendance": "Présences clôturées",
        "registration.share_materials": "Supports modifiés",
        "registration.keep_page": "Page conservée après l’événement",
        "registration.drop_page": "Page non conservée après l’événement",
        "registration.share_replay": "Lien du replay modifié",
        "registration.certify": "Certificat délivré",
        "registration.revoke_certificate": "Certificat retiré",
    }
    | {f"registration.{transition}": transition.label for transition in RegistrationTransition}
)
