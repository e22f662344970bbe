"""The audit log actions for people."""

from cms.core import audit

audit.register(
    {
        "people.begin_affiliation": "Affiliation ajoutée",
        "people.end_affiliation": "Affiliation terminée",
        "people.change_affiliation": "Affiliation changée",
        "people.correct_affiliation": "Affiliation corrigée",
        "people.main_affiliation": "Affiliation principale choisie",
        "people.confirm_profile": "Fiche confirmée par la personne",
        "people.add_email": "Adresse ajoutée",
        "people.prove_email": "Adresse confirmée par la personne",
        "people.prefer_email": "Adresse préférée changée",
        "people.remove_email": "Adresse retirée",
        "people.consent": "Réponse à une demande de consentement",
        "people.read_interests": "Déclaration d’intérêts consultée",
        "people.ask_interests": "Déclaration d’intérêts demandée",
        "people.declare_interests": "Déclaration d’intérêts",
        "people.publish_profile": "Fiche publique modifiée",
        "people.gone": "Décès ou départ",
        "people.not_gone": "Décès ou départ annulé",
        "people.recognise": "Identité confirmée",
        "people.load_rpps": "Fichier RPPS chargé",
        "people.edit_own_profile": "Fiche modifiée par la personne",
    },
    fields={"preferred": "adresse préférée", "emails": "adresses"},
    view_permissions={
        "people.read_interests": "people.read_interestdeclaration",
        "people.declare_interests": "people.view_interestdeclaration",
    },
)
