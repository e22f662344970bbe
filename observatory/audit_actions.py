"""Audit log actions for the observatory."""

from cms.core import audit

audit.register(
    {
        "observatory.deposit": "Activité des RCP transmise",
        "observatory.withdraw": "Import annulé",
        "observatory.explain": "Alerte expliquée",
        "observatory.forward": "Transmission à une autorité",
        "observatory.open_cycle": "Sentinelles interrogées",
        "observatory.answer": "Réponse d’une sentinelle",
        "observatory.end_sentinel": "Fin du rôle de sentinelle",
        "observatory.publish_synthesis": "Synthèse publiée",
        "observatory.withdraw_synthesis": "Synthèse retirée",
        "observatory.define": "Nouvelle définition",
        "observatory.target": "Cible fixée",
        "observatory.open_collection": "Collecte ouverte",
        "observatory.close_collection": "Collecte close",
        "observatory.submit": "Données transmises",
        "observatory.save_return": "Brouillon enregistré",
        "observatory.take_back_return": "Données reprises pour correction",
        "observatory.validate": "Données validées",
        "observatory.send_back": "Données renvoyées pour correction",
        "observatory.send_return": "Lien envoyé à une autre adresse",
        "observatory.write": "Chapitre écrit",
        "observatory.attach": "Annexe jointe",
        "observatory.detach": "Annexe retirée",
        "observatory.freeze": "Version définitive validée",
        "observatory.approve": "Délibération associée",
        "observatory.publish_edition": "Version publiée",
        "observatory.withdraw_edition": "Version retirée du site",
        "observatory.send_edition": "Version envoyée",
    },
    fields={"target": "cible", "text": "texte"},
)
