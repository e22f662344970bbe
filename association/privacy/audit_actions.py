"""Audit log actions for requests for access and erasure, retention periods and purges."""

from cms.core import audit

audit.register(
    {
        "privacy.disclose": "Données lues pour une demande d’accès",
        "privacy.ask_erasure": "Effacement demandé",
        "privacy.withdraw_request": "Demande retirée",
        "privacy.refuse_request": "Demande refusée",
        "privacy.erase": "Effacement fait",
        "privacy.clear_histories": "Nom effacé des historiques",
        "privacy.dismiss_mentions": "Mentions restantes classées",
        "privacy.delete_files": "Pièces jointes supprimées",
        "privacy.change_period": "Durée de conservation changée",
        "privacy.keep": "Conservation prolongée",
        "privacy.purge": "Purge",
    },
    view_permissions={"privacy.disclose": "privacy.view_erasurerequest"},
)
