"""The audit log actions for people."""

from cms.core import audit

audit.register(
    {
        "people.begin_affiliation": "Poste ajouté",
        "people.end_affiliation": "Poste terminé",
        "people.change_affiliation": "Poste modifié",
        "people.correct_affiliation": "Poste corrigé",
        "people.main_affiliation": "Poste principal choisi",
        "people.confirm_profile": "Fiche confirmée par la personne",
        "people.add_email": "Adresse ajoutée",
        "people.prove_email": "Adresse confirmée par la personne",
        "people.prefer_email": "Adresse préférée changée",
        "people.remove_email": "Adresse retirée",
        "people.replace_email": "Adresse remplacée",
        "people.resend": "E-mail renvoyé",
        "people.revoke_calendar": "Adresse de l’agenda révoquée",
        "people.consent": "Réponse à une demande de consentement",
        "people.read_interests": "Déclaration d’intérêts consultée",
        "people.ask_interests": "Déclaration d’intérêts demandée",
        "people.declare_interests": "Déclaration d’intérêts",
        "people.publish_profile": "Fiche publique modifiée",
        "people.rename": "Changement de nom",
        "people.gone": "Décès ou départ",
        "people.not_gone": "Décès ou départ annulé",
        "people.recognise": "Identité confirmée",
        "people.edit_own_profile": "Fiche modifiée par la personne",
    },
    fields={"preferred": "adresse préférée", "emails": "adresses"},
    view_permissions={
        "people.read_interests": "people.read_interestdeclaration",
        "people.declare_interests": "people.view_interestdeclaration",
    },
)
