"""What the audit log may say of the observatory."""

from cms.backoffice import audit

audit.register(
    {
        "observatory.deposit": "Comptes déposés",
        "observatory.withdraw": "Dépôt annulé",
        "observatory.explain": "Alerte expliquée",
        "observatory.forward": "Transmission à une autorité",
        "observatory.open_cycle": "Sentinelles interrogées",
        "observatory.answer": "Réponse d’une sentinelle",
        "observatory.end_sentinel": "Fin du rôle de sentinelle",
        "observatory.publish_synthesis": "Synthèse publiée",
        "observatory.withdraw_synthesis": "Synthèse retirée",
    }
)
